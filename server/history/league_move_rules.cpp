#include "server/history/league_move_rules.hpp"

#include "actors/mail_manager/mail_manager.pb.h"
#include "actors/pyramid/league_description.hpp"
#include "messages/league_deletion.hpp"
#include "messages/pyramid.hpp"
#include "nodes/records/stored_state.hpp"
#include "nodes/tenants/tenant_locks.hpp"
#include "nodes/tenants/tenant_rules.hpp"

#include <algorithm>
#include <array>

namespace touchline {

namespace {

/// The string fields that hold the key of a league or a division, besides those whose names end in
/// "_league".
constexpr auto league_key_fields = std::to_array<std::string_view>(
  {"league", "leagues", "pyramid", "former_keys", "joined", "joined_to", "joining", "lower",
   "removed_from", "successor", "cups", "divisions"});

bool holds_league_key(const std::string& field) {
  return field.ends_with("_league") || std::ranges::count(league_key_fields, field) > 0;
}

/// The description is empty for a key without one.
tl::expected<League, refusal> stored_description(const storage::store& from,
                                                 const std::string& key) {
  const auto address = "pyramid/" + key;
  const auto last = from.last_position(address);
  if (!last)
    return refuse(UNAVAILABLE, last.error().text);
  if (*last == 0)
    return League{};
  const auto state = nodes::read_state_of<actors::PyramidState>(from, address);
  if (!state)
    return refuse(UNAVAILABLE, state.error());
  return actors::league_of(*state, key);
}

class league_move_rules final : public nodes::tenant_rules {
public:
  /// Two leagues are joined only if both say so. One that is not in the store is listed, so that
  /// the caller fetches it.
  tl::expected<std::vector<std::string>, refusal> joined_tenants(
    const storage::store& from, const std::string& tenant) const override {
    const auto own = stored_description(from, tenant);
    if (!own)
      return tl::unexpected{own.error()};
    const auto main_key = own->joined_to().empty() ? tenant : own->joined_to();
    const auto main = stored_description(from, main_key);
    if (!main)
      return tl::unexpected{main.error()};
    if (main_key != tenant && main->pyramid().empty())
      return std::vector{main_key, tenant};
    std::vector keys{main_key};
    for (const auto& key : actors::member_pyramids(*main)) {
      const auto member = stored_description(from, key);
      if (!member)
        return tl::unexpected{member.error()};
      if (member->pyramid().empty() || member->joined_to() == main_key)
        keys.push_back(key);
    }
    return std::ranges::count(keys, tenant) > 0 ? keys : std::vector{tenant};
  }

  std::optional<std::string> foreign_tenant(const google::protobuf::Message& content,
                                            const std::vector<std::string>& own) const override {
    using google::protobuf::FieldDescriptor;
    const auto& reflection = *content.GetReflection();
    std::vector<const FieldDescriptor*> fields;
    reflection.ListFields(content, &fields);
    for (const auto* field : fields) {
      const auto is_list = field->is_repeated();
      for (int i = 0; i < (is_list ? reflection.FieldSize(content, field) : 1); ++i) {
        if (field->type() == FieldDescriptor::TYPE_MESSAGE) {
          if (auto found = foreign_tenant(is_list ? reflection.GetRepeatedMessage(content, field, i)
                                                  : reflection.GetMessage(content, field),
                                          own))
            return found;
        } else if (field->type() == FieldDescriptor::TYPE_STRING
                   && holds_league_key(field->name())) {
          const auto value = is_list ? reflection.GetRepeatedString(content, field, i)
                                     : reflection.GetString(content, field);
          const auto key = pyramid_of(value);
          if (!key.empty() && std::ranges::count(own, key) == 0)
            return std::string{key};
        }
      }
    }
    return std::nullopt;
  }

  /// Queued emails may have been sent since. They become failed ones, which can be resent.
  std::vector<std::string> arrival_events(const google::protobuf::Message& state,
                                          int64_t now_ms) const override {
    const auto* mail = dynamic_cast<const actors::MailManagerState*>(&state);
    if (!mail)
      return {};
    std::vector<std::string> events;
    for (const auto& x : mail->waiting()) {
      actors::MailManagerEvent event;
      event.mutable_failed()->set_letter(x.letter().letter());
      event.mutable_failed()->set_reason("The email was still queued when the league's data was "
                                         "saved, so it may have been sent already.");
      events.push_back(event.SerializeAsString());
    }
    if (std::ranges::any_of(mail->scheduled(),
                            [now_ms](const auto& x) { return x.queue_ms() <= now_ms; })) {
      actors::MailManagerEvent event;
      event.set_released_ms(now_ms);
      events.push_back(event.SerializeAsString());
    }
    return events;
  }

  bool guards_privacy(std::string_view kind) const override {
    return kind == "team-manager" || kind == "site";
  }

  /// A request to delete the league that this one replaces must not delete the loaded one.
  tl::expected<void, refusal> prepare_load(actors::client& client,
                                           const std::string& tenant) const override {
    DeletionGet question;
    question.set_pyramid(tenant);
    auto reply = client.ask(nodes::load_command_id(), question);
    if (LeagueDeletion deletion;
        reply.ok() && deletion.ParseFromString(reply.body) && deletion.stage() != NO_DELETION) {
      DeletionCancel cancel;
      cancel.set_pyramid(tenant);
      reply = client.ask(nodes::load_command_id(), cancel);
    }
    if (!reply.ok())
      return refuse(reply.code, reply.text);
    return {};
  }
};

} // namespace

void add_move_rules(application& app) {
  app.extend<nodes::tenant_rules>(std::make_shared<league_move_rules>());
}

} // namespace touchline
