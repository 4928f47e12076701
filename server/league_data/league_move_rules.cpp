#include "server/league_data/league_move_rules.hpp"

#include "actors/league/league_deletion/league_deletion.hpp"
#include "actors/league/mail_manager/mail_manager.hpp"
#include "actors/league/push/push_queue.hpp"
#include "actors/league/pyramid/league_description.hpp"
#include "actors/league/sign_up/sign_up_register.hpp"
#include "actors/league/treasury/treasury_state.hpp"
#include "messages/league/administration/league_deletion.hpp"
#include "messages/league/administration/sign_up.hpp"
#include "messages/league/entries/entry_applications.hpp"
#include "messages/league/privacy/rules_lease.hpp"
#include "messages/league/pyramid.hpp"
#include "nodes/backup/restore/tenant_rules.hpp"
#include "nodes/records/flow_text.hpp"
#include "nodes/records/stored_state.hpp"
#include "nodes/tenants/tenant_locks.hpp"
#include "server/history/audit/audit.hpp"
#include "server/shared/reads/joined_tenants.hpp"
#include "text/counted.hpp"

#include <algorithm>
#include <array>
#include <utility>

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

/// Visits the address and state of each entity of a kind.
template <class State, class Visit>
tl::expected<void, std::string> visit_states(const storage::store& from, std::string_view kind,
                                             const Visit& visit) {
  const auto addresses = nodes::addresses_with(from, std::string{kind} + '/');
  if (!addresses)
    return tl::unexpected{addresses.error()};
  for (const auto& address : *addresses) {
    const auto state = nodes::read_state_of<State>(from, address);
    if (!state)
      return tl::unexpected{state.error()};
    visit(address, *state);
  }
  return {};
}

std::string deletion_cancelled_text(const std::string& key) {
  return "The request to delete the league " + key + " has been cancelled.";
}

/// The league may have cancelled its request after the backup, so it gets the time to do so again.
nodes::restore_amendment amend_deletion(const std::string& address, LeagueDeletion request,
                                        const nodes::restore_circumstances& how) {
  const auto key = address.substr(address.find('/') + 1);
  if (std::ranges::count(how.replaced, key) > 0
      || (request.only_if_unused() && request.stage() == GRACE_PERIOD))
    return {address, {LeagueDeletion{}.SerializeAsString()}, deletion_cancelled_text(key)};
  if (request.stage() != GRACE_PERIOD)
    return {address,
            {},
            "Warning: the league " + key
              + " was already being deleted, and its deletion will be completed. To keep it, "
                "restore it from an earlier time with --at."};
  request.set_due_ms(std::max(request.due_ms(), how.now_ms + actors::deletion_grace_ms));
  return {address,
          {request.SerializeAsString()},
          "Warning: the league " + key
            + " has a pending deletion. Its grace period starts again, and ends at "
            + nodes::time_text(request.due_ms())
            + " UTC. To keep the league, start the server and enter `send deletion.cancel pyramid="
            + key + "` in the shell."};
}

/// A league may have been used after the backup, so an earlier warning no longer counts.
std::vector<std::string> withdrawn_warnings(const actors::SignUpRegisterState& all) {
  std::vector<std::string> events;
  for (const auto& x : all.leagues()) {
    if (x.expires_ms() == 0)
      continue;
    actors::SignUpRegisterEvent event;
    *event.mutable_stored() = x;
    event.mutable_stored()->clear_expires_ms();
    events.push_back(event.SerializeAsString());
  }
  return events;
}

std::string held_mail_text(const std::string& address, const actors::MailManagerState& mail) {
  if (mail.waiting().empty())
    return {};
  return "Marked " + counted(static_cast<size_t>(mail.waiting_size()), "queued email") + " in "
         + address
         + " as failed, because they may have been sent since the backup. An administrator can "
           "resend them.";
}

/// Queued match alerts may have been sent since, and are out of date in any case.
std::vector<std::string> discarded_alerts(const actors::PushState& queue) {
  if (queue.gathered().empty() && queue.mailings().empty())
    return {};
  actors::PushEvent event;
  event.set_discarded(true);
  return {event.SerializeAsString()};
}

/// Makes the Money page ask the treasurer to check the next numbers.
std::string doubt_document_numbers() {
  actors::TreasuryEvent event;
  event.set_restored(true);
  return event.SerializeAsString();
}

constexpr const char* document_numbers_warning
  = "Warning: the numbers of any invoices and receipts that were issued after the backup will be "
    "used again. Each league's Money page asks its treasurer to set the next numbers.";

class league_move_rules final : public nodes::tenant_rules {
public:
  std::string name() const override { return "league"; }

  std::string restore_help() const override {
    return "Restore only this league, with all its divisions";
  }

  std::string tenant_of(std::string_view key) const override {
    return std::string{pyramid_of(key)};
  }

  tl::expected<std::vector<std::string>, std::string> problems(
    const storage::store& from) const override {
    return server::audit_store(from).map([](const auto& audit) {
      std::vector<std::string> out;
      for (const auto& pyramid : audit)
        for (const auto& problem : pyramid.problems)
          out.push_back(pyramid.pyramid + ": " + problem);
      return out;
    });
  }

  tl::expected<std::vector<std::string>, refusal> joined_tenants(
    const storage::store& from, const std::string& tenant) const override {
    return server::joined_tenants(from, tenant);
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
    if (const auto* queue = dynamic_cast<const actors::PushState*>(&state))
      return discarded_alerts(*queue);
    if (dynamic_cast<const actors::TreasuryState*>(&state))
      return {doubt_document_numbers()};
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

  /// The replaced accounts know the highest numbers on the league's documents.
  tl::expected<std::vector<nodes::restore_amendment>, std::string> surviving_events(
    const storage::store& present, const std::string& tenant) const override {
    const auto address = "treasury/" + tenant;
    return nodes::read_state_of<actors::TreasuryState>(present, address)
      .map([&address](const actors::TreasuryState& accounts) {
        std::vector<nodes::restore_amendment> out;
        const auto last = actors::last_numbers_of(accounts);
        if (last.ByteSizeLong() == 0)
          return out;
        actors::TreasuryEvent event;
        *event.mutable_numbers_continued() = last;
        out.push_back({address, {event.SerializeAsString()}});
        if (accounts.numbers_in_doubt())
          out.back().events.push_back(doubt_document_numbers());
        return out;
      });
  }

  tl::expected<std::vector<nodes::restore_amendment>, std::string> amendments(
    const storage::store& restored, const nodes::restore_circumstances& how) const override {
    std::vector<nodes::restore_amendment> out;
    auto done = visit_states<LeagueDeletion>(
      restored, actors::league_deletion::kind, [&](const auto& address, const auto& request) {
        if (request.stage() != NO_DELETION)
          out.push_back(amend_deletion(address, request, how));
      });
    if (done && how.is_from_backup)
      done = visit_states<actors::MailManagerState>(
        restored, actors::mail_manager::kind, [&](const auto& address, const auto& mail) {
          if (auto events = arrival_events(mail, how.now_ms); !events.empty())
            out.push_back({address, std::move(events), held_mail_text(address, mail)});
        });
    if (done && how.is_from_backup)
      done = visit_states<actors::PushState>(
        restored, actors::push_queue::kind, [&](const auto& address, const auto& queue) {
          if (auto events = discarded_alerts(queue); !events.empty())
            out.push_back({address, std::move(events), {}});
        });
    std::string warning = document_numbers_warning;
    if (done && how.is_from_backup)
      done = visit_states<actors::TreasuryState>(
        restored, "treasury", [&](const auto& address, const auto&) {
          out.push_back({address, {doubt_document_numbers()}, std::exchange(warning, {})});
        });
    if (done)
      done = visit_states<actors::SignUpRegisterState>(
        restored, actors::sign_up_register::kind, [&](const auto& address, const auto& all) {
          if (auto events = withdrawn_warnings(all); !events.empty())
            out.push_back({address, std::move(events),
                           "Unused leagues will be warned again before they are deleted."});
        });
    return done.map([&out] { return std::move(out); });
  }

  /// A pause would also stop the emails of new sign-ups and entries.
  bool holds_only_pending_calls(uint32_t effect) const override { return is_single_email(effect); }

  bool guards_privacy(std::string_view kind) const override {
    return kind == "team-manager" || kind == "site";
  }

  int64_t privacy_lease_ms() const override { return rules_lease_ms; }

  /// A request to delete the league that this one replaces must not delete the loaded one.
  tl::expected<void, refusal> prepare_load(
    actors::client& client, const std::string& tenant,
    const std::function<void(const std::string&)>& tell) const override {
    DeletionGet question;
    question.set_pyramid(tenant);
    auto reply = client.ask(nodes::load_command_id(), question);
    if (LeagueDeletion deletion;
        reply.ok() && deletion.ParseFromString(reply.body) && deletion.stage() != NO_DELETION) {
      DeletionCancel cancel;
      cancel.set_pyramid(tenant);
      reply = client.ask(nodes::load_command_id(), cancel);
      if (reply.ok())
        tell(deletion_cancelled_text(tenant));
    }
    if (!reply.ok())
      return refuse(reply.code, reply.text);
    return {};
  }
};

} // namespace

bool is_single_email(uint32_t effect) {
  return effect == number_of<SignUpMail> || effect == number_of<EntryMail>;
}

void add_move_rules(application& app) {
  app.extend<nodes::tenant_rules>(std::make_shared<league_move_rules>());
}

} // namespace touchline
