#include "nodes/application/application_check.hpp"

#include "actors/runtime/effects/effect_executor.hpp"
#include "actors/runtime/effects/effect_key.hpp"
#include "actors/runtime/effects/rate_limits.hpp"
#include "actors/runtime/entities/entity.hpp"
#include "actors/runtime/partitions/placement.hpp"
#include "actors/runtime/schedules/schedule_definitions.hpp"
#include "actors/runtime/workflows/workflow_check.hpp"
#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/catalogue_check.hpp"
#include "messages/runtime/queries.hpp"
#include "messages/runtime/revision.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/application/installed_queries.hpp"
#include "nodes/application/installed_views.hpp"
#include "nodes/application/route_check.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <regex>
#include <set>

namespace touchline::nodes {

namespace {

using google::protobuf::Descriptor;
using mistake = std::optional<std::string>;

mistake check_version(const std::string& version) {
  static const std::regex format{R"(\d{1,9}\.\d{1,9}\.\d{1,9}([-+][!-~]{1,30})?)"};
  if (std::regex_match(version, format))
    return std::nullopt;
  return fmt::format(R"("{}" is not a valid version. Write it as 1.4.2.)", version);
}

mistake check_revisions(const detail::application_parts& app) {
  uint32_t expected = first_revision;
  for (const auto& x : app.revisions) {
    if (x.number != expected++)
      return fmt::format("Revision {} is out of sequence. Number revisions 2, 3, 4 and so on.",
                         x.number);
    if (auto wrong = check_version(x.first_version))
      return wrong;
    if (revision_of_version(x.first_version) != x.number)
      return fmt::format("Each revision needs a higher version than the one before it. Check "
                         "revision {} ({}).",
                         x.number, x.first_version);
  }
  if (auto wrong = check_version(app.version))
    return wrong;
  if (revision_of_version(app.version) != current_revision())
    return fmt::format("The version {} is older than the last revision, which began with {}.",
                       app.version, app.revisions.back().first_version);
  if (const auto declared = declared_revisions(current_revision()).runtime;
      declared > current_runtime_revision)
    return fmt::format("A revision names the runtime revision {}, but this Touchline release has "
                       "only {}. Leave out the third argument of .revision().",
                       declared, current_runtime_revision);
  return std::nullopt;
}

/// The highest revision that anything in a type declares, at any depth.
uint32_t newest_in(const Descriptor& root) {
  uint32_t newest = first_revision;
  std::set<const Descriptor*> seen{&root};
  for (std::vector<const Descriptor*> open{&root}; !open.empty();) {
    const auto& type = *open.back();
    open.pop_back();
    newest = std::max(newest, added_in(type).application);
    for (int i = 0; i < type.field_count(); ++i) {
      const auto& field = *type.field(i);
      newest = std::max(newest, added_in(field).application);
      for (int k = 0; field.enum_type() && k < field.enum_type()->value_count(); ++k)
        newest = std::max(newest, added_in(*field.enum_type()->value(k)).application);
      if (field.message_type() && seen.insert(field.message_type()).second)
        open.push_back(field.message_type());
    }
  }
  return newest;
}

mistake check_since(const Descriptor& type) {
  const auto newest = newest_in(type);
  if (newest <= current_revision())
    return std::nullopt;
  return fmt::format("{0} uses `since: {1}`, but the application has no revision {1}. Declare it "
                     "with .revision({1}, VERSION).",
                     type.full_name(), newest);
}

mistake check_receiver(const message_info& info, const message_receiver& receiver) {
  if (info.goes_to_any_kind() || is_query(info))
    return std::nullopt;
  const auto* kind = actors::installed_kinds().find(receiver.kind);
  if (!kind)
    return fmt::format(R"({} goes to entities of the kind "{}", but there is no such entity type. )"
                       "Register it with .entity<...>(), or correct the receiver.",
                       info.name, receiver.kind);
  if (!kind->can_handle(info.number))
    return fmt::format(R"({} goes to entities of the kind "{}", which do not handle it. Add {} to )"
                       "their `messages`, with a `decide` for it.",
                       info.name, receiver.kind, info.descriptor->name());
  for (const auto& name :
       placeholders_of(receiver.key_template).value_or(std::vector<std::string>{}))
    if (auto colon = name.find(':');
        colon != std::string::npos && !policy().key_part(name.substr(colon + 1), "x"))
      return fmt::format("{} has {{{}}} in a key, but the application defines no such function.",
                         info.name, name);
  return std::nullopt;
}

mistake check_rate_and_keys(const detail::effect_definition& effect, const message_info& info) {
  const auto& rate = effect.options.rate;
  if (rate.period.count() <= 0 || rate.period > actors::max_rate_period)
    return fmt::format("The effect {} needs a `rate` whose period is above zero and at most 366 "
                       "days, such as {{5, 1s}}.",
                       info.name);
  if (rate.attempts == 0 && !effect.rate_key.empty())
    return fmt::format("The `rate` of the effect {} has a key, but no attempts. Write it as "
                       R"({{5, 1s, "{}"}}.)",
                       info.name, effect.rate_key);
  for (const auto& [option, key] : {std::pair{"key", effect.key}, {"rate.key", effect.rate_key}})
    if (const auto wrong
        = key.empty() ? std::nullopt : actors::find_key_mistake(*info.descriptor, key))
      return fmt::format("The `{}` of the effect {} {}", option, info.name, *wrong);
  return std::nullopt;
}

mistake check_effect(const detail::effect_definition& effect) {
  constexpr uint32_t max_concurrency = 1'024;
  const auto* info = catalogue_data::find(effect.number);
  if (!info)
    return fmt::format("The effect for message {} is not in the application's catalogue. Add its "
                       "file to touchline_catalogue().",
                       effect.number);
  if (!info->is_effect)
    return fmt::format("{} is registered as an effect. Give it `mode: EFFECT`.", info->name);
  if (actors::find_effect(effect.number) != &effect)
    return fmt::format("The effect {} is registered twice. Remove one.", info->name);
  const auto& x = effect.options;
  if (x.concurrency == 0 || x.concurrency > max_concurrency)
    return fmt::format("The effect {} needs a `concurrency` from 1 to {}.", info->name,
                       max_concurrency);
  if (x.max_pending == 0 || x.timeout.count() <= 0)
    return fmt::format("The effect {} needs a `timeout` and a `max_pending` above zero.",
                       info->name);
  if (x.first_delay.count() <= 0 || x.first_delay > x.longest_delay
      || x.longest_delay > std::chrono::years{1})
    return fmt::format("The effect {} needs a `first_delay` above zero, and a `longest_delay` "
                       "between that and a year.",
                       info->name);
  return check_rate_and_keys(effect, *info);
}

mistake check_settings(const std::vector<detail::setting_definition>& settings) {
  std::set<std::string> names;
  for (const auto& setting : settings) {
    static const std::regex format{"[a-z][a-z0-9-]{0,63}"};
    if (!std::regex_match(setting.name, format))
      return fmt::format(R"("{}" is not a valid name for a setting. Use up to 64 lower-case )"
                         "letters, digits and hyphens, starting with a letter.",
                         setting.name);
    if (setting.name.ends_with("-file"))
      return fmt::format("The setting {} ends in -file, which operators add to read a value from a "
                         "file. Remove that ending, or use -path.",
                         setting.name);
    if (!names.insert(setting.name).second)
      return fmt::format("The setting {} is declared twice. Remove one.", setting.name);
  }
  return std::nullopt;
}

mistake check_message(const message_info& info) {
  if (info.is_effect && !actors::find_effect(info.number))
    return fmt::format("{} is an effect, but has no function. Register one with .effect<{}>(...).",
                       info.name, info.descriptor->name());
  for (const auto& receiver : info.receivers)
    if (auto wrong = check_receiver(info, receiver))
      return wrong;
  if (!is_for_built_in(info))
    for (const auto& x : info.descriptor->options().GetExtension(catalogue).allow())
      if (!policy().find_role(x.role()) || policy().words_for(x.about()).short_form.empty())
        return fmt::format("{} is allowed to {} about {}, which this application does not offer. "
                           "Use MEMBER, VIEWER or OPERATOR, about ANYONE or OWN_ACCOUNT.",
                           info.name, Role_Name(x.role()), About_Name(x.about()));
  return check_since(*info.descriptor);
}

mistake check_kind(const actors::entity_kind& kind) {
  if (auto wrong = check_key("The kind of an entity type", kind.name))
    return wrong;
  if (kind.name + '/' == actors::cluster_prefix)
    return R"(The kind "cluster" is reserved for the runtime. Choose another one.)";
  if (actors::installed_kinds().find(kind.name) != &kind)
    return fmt::format(R"(Two entity types have the kind "{}". Rename one.)", kind.name);
  for (auto number : kind.handles) {
    const auto* info = catalogue_data::find(number);
    if (!info)
      return fmt::format(R"(The entity type "{}" handles message {}, which is not in the )"
                         "application's catalogue. Add its file to touchline_catalogue().",
                         kind.name, number);
    if (!info->goes_to_any_kind()
        && std::ranges::count(info->receivers, kind.name, &message_receiver::kind) == 0)
      return fmt::format(
        R"(The entity type "{}" handles {}, but is not among its receivers. Add a )"
        "`receiver` to the message.",
        kind.name, info->name);
  }
  if (auto wrong = kind.workflow ? actors::check_workflow(kind) : std::nullopt)
    return wrong;
  const auto entity = kind.create();
  auto wrong = check_since(*entity->state_message().GetDescriptor());
  return wrong ? wrong : check_since(*entity->event_message("")->GetDescriptor());
}

} // namespace

std::optional<std::string> check_application(const detail::application_parts& app) {
  if (auto wrong = check_key("The application's name", app.name))
    return wrong;
  if (auto wrong = check_revisions(app))
    return wrong;
  if (auto wrong = check_settings(app.settings))
    return wrong;
  for (const auto& effect : actors::installed_effects())
    if (auto wrong = check_effect(effect))
      return wrong;
  for (const auto& info : catalogue_data::messages())
    if (auto wrong = check_message(info))
      return wrong;
  for (const auto& kind : actors::installed_kinds().all())
    if (auto wrong = check_kind(kind))
      return wrong;
  if (auto wrong = check_views())
    return wrong;
  if (auto wrong = check_queries(app))
    return wrong;
  for (const auto& route : app.routes)
    if (auto wrong = check_route(*route))
      return wrong;
  return actors::check_schedules(app.schedules);
}

} // namespace touchline::nodes
