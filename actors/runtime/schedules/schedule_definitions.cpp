#include "actors/runtime/schedules/schedule_definitions.hpp"

#include "actors/runtime/entities/command_check.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/payload.hpp"
#include "messages/runtime/text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <vector>

namespace touchline::actors {

namespace {

using run_placeholders = std::map<std::string_view, std::string>;

CronUpdate& schedules_of_process() {
  static CronUpdate installed;
  return installed;
}

std::string filled_in(std::string text, const run_placeholders& values) {
  for (const auto& [name, value] : values)
    for (auto at = text.find(name); at != std::string::npos; at = text.find(name, at))
      text.replace(at, name.size(), value);
  return text;
}

void fill_string_fields(google::protobuf::Message& message, const run_placeholders& values) {
  using google::protobuf::FieldDescriptor;
  std::vector<const FieldDescriptor*> fields;
  for (std::vector open{&message}; !open.empty();) {
    auto* part = open.back();
    open.pop_back();
    const auto& access = *part->GetReflection();
    access.ListFields(*part, &fields);
    for (const auto* field : fields) {
      const auto is_text = field->type() == FieldDescriptor::TYPE_STRING;
      if (!field->is_repeated() && is_text)
        access.SetString(part, field, filled_in(access.GetString(*part, field), values));
      else if (!field->is_repeated() && field->message_type())
        open.push_back(access.MutableMessage(part, field));
      for (int i = 0; field->is_repeated() && i < access.FieldSize(*part, field); ++i)
        if (is_text)
          access.SetRepeatedString(part, field, i,
                                   filled_in(access.GetRepeatedString(*part, field, i), values));
        else if (field->message_type())
          open.push_back(access.MutableRepeatedMessage(part, field, i));
    }
  }
}

std::optional<std::string> check_schedule(const detail::schedule_definition& x) {
  constexpr int64_t sample_run_ms = 1'800'000'000'000;
  if (auto wrong = check_key("Its name", x.name))
    return wrong;
  const auto when = cron_expression::parse(x.cron, x.time_zone);
  if (!when)
    return when.error();
  if (auto wrong = check_text_fields(*x.message.body))
    return wrong;
  if (x.message.body->ByteSizeLong() > max_scheduled_message_bytes)
    return fmt::format("Its message is too large. Shorten it to {} bytes.",
                       max_scheduled_message_bytes);
  const auto run
    = message_of_run(message_payload(x.message.number, *x.message.body), *when, sample_run_ms);
  return run ? std::nullopt : std::optional{run.error()};
}

} // namespace

std::optional<std::string> check_schedules(std::span<const detail::schedule_definition> all) {
  if (all.size() > max_schedules)
    return fmt::format("An application can have at most {} schedules. Use timers for the others.",
                       max_schedules);
  for (const auto& x : all) {
    if (auto wrong = check_schedule(x))
      return fmt::format(R"(The schedule "{}" is not valid. {})", excerpt(x.name), *wrong);
    if (std::ranges::count(all, x.name, &detail::schedule_definition::name) > 1)
      return fmt::format(R"(Two schedules have the name "{}". Rename one.)", x.name);
  }
  return std::nullopt;
}

CronUpdate schedule_update(std::span<const detail::schedule_definition> all) {
  CronUpdate update;
  for (const auto& x : all) {
    auto& stored = *update.add_definitions();
    stored.set_name(x.name);
    stored.set_cron(x.cron);
    stored.set_time_zone(x.time_zone);
    stored.set_skips_missed(x.missed == missed_runs::skip);
    stored.mutable_message()->set_number(x.message.number);
    stored.mutable_message()->set_body(stable_bytes(*x.message.body));
  }
  return update;
}

void install_schedules(std::span<const detail::schedule_definition> all) {
  schedules_of_process() = schedule_update(all);
}

const CronUpdate& installed_schedules() {
  return schedules_of_process();
}

tl::expected<outgoing_message, std::string> message_of_run(const Payload& stored,
                                                           const cron_expression& when,
                                                           int64_t run_ms) {
  using failure = tl::unexpected<std::string>;
  auto body = parse_payload(stored);
  if (!body)
    return failure{"Its message is not in the application's catalogue. Add its file to "
                   "touchline_catalogue()."};
  const auto& info = *catalogue_data::find(stored.number());
  if (info.mode == message_mode::read)
    return failure{info.name + " is a read. Schedule a command or an effect."};
  const auto local = when.local_text(run_ms);
  const auto space = local.find(' ');
  fill_string_fields(*body, {{"{date}", local.substr(0, space)},
                             {"{time}", local.substr(space + 1)},
                             {"{timestamp}", std::to_string(run_ms / 1'000)}});
  const auto addresses = catalogue_data::addresses_of(info, *body);
  if (addresses.empty() && !info.receivers.empty())
    return failure{fmt::format("{} reaches no receiver. Fill in the fields of the key {}.",
                               info.name, info.receivers.front().key_template)};
  for (const auto& to : addresses)
    if (const auto wrong = check_address(to, installed_kinds()))
      return failure{wrong->text.text()};
  return outgoing_message{stored.number(), std::move(body)};
}

} // namespace touchline::actors
