#include "nodes/tenants/tenant_check.hpp"

#include "actors/runtime/entities/tenant_loader.hpp"
#include "actors/runtime/identity/identity.hpp"
#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/codec.hpp"
#include "messages/runtime/deletion.hpp"
#include "messages/runtime/operations.hpp"
#include "messages/runtime/payload.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/backup/restore/entity_rebuild.hpp"
#include "nodes/backup/restore/tenant_rules.hpp"
#include "storage/limits.hpp"

#include <algorithm>
#include <exception>
#include <set>

namespace touchline::nodes {

namespace {

/// A record's messages are numbered with 16 bits.
constexpr int max_record_messages = 65'535;

/// The size of a state is measured after this many bytes of records.
constexpr size_t state_check_bytes = size_t{1} << 20;

/// How deeply messages may be stored inside each other's payloads.
constexpr int max_payload_depth = 4;

using message_marks = std::map<std::string, uint64_t>;

class file_checker {
public:
  file_checker(const tenant_file& file, file_source source) : file_{file}, source_{source} {}

  tl::expected<checked_entities, refusal> run() {
    for (const auto& [address, entity] : file_.entities())
      if (auto done = check_entity(address, entity); !done)
        return tl::unexpected{std::move(done.error())};
    for (const auto& [address, entity] : file_.entities())
      if (auto done = check_undelivered(address, entity); !done)
        return tl::unexpected{std::move(done.error())};
    return std::move(checked_);
  }

private:
  tenant_outcome check_entity(const std::string& address, const tenant_file::entity& entity) {
    auto rebuilt = entity_rebuild::begin(address);
    if (!rebuilt)
      return invalid_tenant_file(rebuilt.error());
    auto& found = checked_[address];
    std::set<std::string> letters;
    size_t unmeasured_bytes = 0;
    auto done = tenant_file::read(entity, [&](Record& record) -> tenant_outcome {
      detach_foreign_cause(file_, *record.mutable_cause());
      if (auto valid
          = check_record(address, record, found).and_then([&] { return apply(record, *rebuilt); });
          !valid)
        return valid;
      found.has_data = found.has_data || !actors::is_placeholder(record);
      if (!record.dead_letter().empty())
        letters.insert(record.dead_letter());
      unmeasured_bytes += record.ByteSizeLong();
      if (unmeasured_bytes < state_check_bytes && record.position() < entity.head->last())
        return {};
      unmeasured_bytes = 0;
      return check_size(*rebuilt, letters.size());
    });
    if (!done)
      return done;
    if (source_ == file_source::anybody && !has_only_own_calls(rebuilt->calls()))
      return invalid_tenant_file(address
                                 + " has a call that is waiting or leads outside the file. "
                                   "Download it again when that call has ended.");
    links_ += rebuilt->handled().size() + rebuilt->sent().size();
    handled_[address] = rebuilt->handled();
    sent_[address] = rebuilt->sent();
    if (const auto* account = dynamic_cast<const actors::IdentityState*>(&rebuilt->state()))
      found.email = account->rights().mail();
    return check_letters(*entity.head, letters).and_then([&] {
      return check_references(address, rebuilt->state());
    });
  }

  /// An effect would run with this server's credentials, a waiting call would send a request that
  /// has not been checked, and a reply or an invitation would reach another tenant.
  bool has_only_own_calls(const actors::call_table& calls) const {
    const auto is_own = [this](const IncomingCall& x) { return file_.covers(x.from()); };
    return !calls.has_effects()
           && std::ranges::none_of(std::views::values(calls.open()), actors::has_waited)
           && std::ranges::all_of(std::views::values(calls.deferred()), is_own)
           && std::ranges::all_of(calls.waiting_list(), is_own);
  }

  tenant_outcome check_record(const std::string& address, const Record& record,
                              checked_entity& found) {
    const auto invalid = [&](const char* problem) {
      return invalid_tenant_file("Record " + std::to_string(record.position()) + " of " + address
                                 + problem);
    };
    const auto& cause = record.cause();
    if (record.ends_entity())
      return invalid(" deletes its entity.");
    if (cause.id().size() > max_command_id_bytes || record.outgoing_size() > max_record_messages
        || (!record.dead_letter().empty() && !is_letter_of(address, record)))
      return invalid(" is not valid.");
    if (!cause.from().empty()) {
      const auto sender = file_.entities().find(cause.from());
      if (sender == file_.entities().end()
          || sending_position(cause.sequence()) > sender->second.head->last())
        return invalid(" handles a message that was never sent.");
    }
    for (int i = 0; i < record.outgoing_size(); ++i)
      if (!file_.covers(record.outgoing(i).to())) {
        found.dropped_messages.push_back(sequence_of(record.position(), i));
        ++links_;
      }
    return {};
  }

  /// A record sets its own message aside, or fails again to handle an earlier one.
  static bool is_letter_of(const std::string& address, const Record& record) {
    return record.dead_letter() == address + '@' + std::to_string(record.position())
           || record.dead_letter() == actors::letter_of_retry(address, record.cause().id());
  }

  static tenant_outcome apply(const Record& record, entity_rebuild& to) {
    storage::write_batch commands;
    try {
      if (const auto added = to.add(record, commands); !added)
        return invalid_tenant_file(added.error());
    } catch (const std::exception& failure) {
      return invalid_tenant_file("An event of " + to.address()
                                 + " cannot be applied: " + excerpt(failure.what()) + '.');
    }
    if (commands.error())
      return invalid_tenant_file("A command id of " + to.address() + " is not valid.");
    // After every record, because a restore can bring back any earlier state.
    const auto* account = dynamic_cast<const actors::IdentityState*>(&to.state());
    if (account && account->rights().role() == OPERATOR)
      return invalid_tenant_file("The account " + to.address() + " is an operator.");
    if (account && account->has_password()
        && actors::check_password_parameters(account->password().parameters()))
      return invalid_tenant_file("The password of " + to.address() + " is not valid.");
    return {};
  }

  tenant_outcome check_size(const entity_rebuild& entity, size_t letters) const {
    if (source_ == file_source::anybody
        && links_ + letters + entity.handled().size() + entity.sent().size() > max_file_links)
      return tenant_too_large();
    if (entity.state().ByteSizeLong() > storage::max_value_bytes)
      return invalid_tenant_file("The state of " + entity.address() + " is too large.");
    return {};
  }

  /// An operator's retry delivers a dead letter, so it is checked like any undelivered message.
  tenant_outcome check_letters(const TenantFileHead::Entity& entity,
                               const std::set<std::string>& ids) const {
    for (const auto& bytes : entity.dead_letter()) {
      DeadLetter letter;
      if (bytes.size() > storage::max_value_bytes || !letter.ParseFromString(bytes)
          || letter.to() != entity.address() || !ids.contains(letter.id()))
        return invalid_tenant_file("A dead letter of " + entity.address() + " is not valid.");
      if (auto done = check_message(letter.to(), letter.cause().message(), letter.body()); !done)
        return done;
    }
    return {};
  }

  /// The outbox delivers everything from its mark on, and receivers skip what they have handled.
  tenant_outcome check_undelivered(const std::string& address, const tenant_file::entity& entity) {
    const auto is_undelivered = [&](const std::string& to, uint64_t sequence) {
      const auto marks = handled_.find(to);
      if (marks == handled_.end())
        return file_.covers(to);
      const auto mark = marks->second.find(address);
      return mark == marks->second.end() || mark->second < sequence;
    };
    if (std::ranges::none_of(sent_[address],
                             [&](const auto& x) { return is_undelivered(x.first, x.second); }))
      return {};
    auto& first = checked_[address].first_undelivered;
    return tenant_file::read(entity, [&](Record& record) -> tenant_outcome {
      for (int i = 0; i < record.outgoing_size(); ++i) {
        const auto& x = record.outgoing(i);
        if (!is_undelivered(x.to(), sequence_of(record.position(), i)))
          continue;
        first = first == 0 ? record.position() : first;
        if (auto done = check_message(x.to(), x.message(), x.body()); !done)
          return done;
      }
      undelivered_ += first == 0 ? 0 : static_cast<size_t>(record.outgoing_size());
      if (undelivered_ > max_undelivered_file_messages)
        return invalid_tenant_file("It has too many undelivered messages. Download it again when "
                                   "the server is less busy.");
      return {};
    });
  }

  tenant_outcome check_message(const std::string& to, uint32_t number,
                               const std::string& bytes) const {
    const auto* info = catalogue_data::find(number);
    const auto body = info ? parse_message(number, bytes) : nullptr;
    // deadline.passed names no receiver in its fields.
    const auto is_addressed = [&] {
      return std::ranges::count(catalogue_data::addresses_of(*info, *body), to) > 0
             || number == number_of<DeadlinePassed>;
    };
    if (!body || to.size() > max_address_bytes || !is_addressed()
        || number == number_of<EntityDelete>)
      return invalid_tenant_file("An undelivered message to " + excerpt(to) + " is not valid.");
    if (const auto* reply = dynamic_cast<const EntityReply*>(body.get());
        reply && reply->has_overload() && source_ == file_source::anybody)
      return invalid_tenant_file(excerpt(to) + " has a call that waits for an overloaded receiver. "
                                 + "Download it again when that call has ended.");
    return check_references(to, *body);
  }

  tenant_outcome check_references(const std::string& address,
                                  const google::protobuf::Message& content, int depth = 0) const {
    if (source_ == file_source::own_backup)
      return {};
    if (const auto other = extension<tenant_rules>().foreign_tenant(content, file_.tenants()))
      return invalid_tenant_file(address + " refers to \"" + excerpt(*other)
                                 + "\", which is not part of the file.");
    return check_payloads(address, content, depth);
  }

  /// Replies and workflows' journals hold messages as bytes.
  tenant_outcome check_payloads(const std::string& address,
                                const google::protobuf::Message& content, int depth) const {
    const auto& reflection = *content.GetReflection();
    std::vector<const google::protobuf::FieldDescriptor*> fields;
    reflection.ListFields(content, &fields);
    std::erase_if(fields, [](const auto* field) { return !field->message_type(); });
    tenant_outcome done;
    for (const auto* field : fields) {
      const auto is_list = field->is_repeated();
      const auto count = is_list ? reflection.FieldSize(content, field) : 1;
      for (int i = 0; done && i < count; ++i) {
        const auto& part = is_list ? reflection.GetRepeatedMessage(content, field, i)
                                   : reflection.GetMessage(content, field);
        const auto* payload = dynamic_cast<const Payload*>(&part);
        done = payload ? check_payload(address, *payload, std::string{field->name()}, depth)
                       : check_payloads(address, part, depth);
      }
    }
    return done;
  }

  /// The runtime takes a payload as a request or a reply according to its field, not its flag.
  tenant_outcome check_payload(const std::string& address, const Payload& payload,
                               const std::string& field, int depth) const {
    if (payload.body().empty())
      return {};
    const auto body = depth < max_payload_depth ? parse_payload(payload) : nullptr;
    const auto holds_reply = field == "reply" || field == "status" || field == "answer";
    if (!body || payload.is_reply() != holds_reply)
      return invalid_tenant_file("A message stored by " + address + " is not valid.");
    return check_references(address, *body, depth + 1);
  }

  const tenant_file& file_;
  const file_source source_;
  checked_entities checked_;
  /// By entity, the last message that it handled of each sender, and sent to each receiver.
  std::map<std::string, message_marks> handled_;
  std::map<std::string, message_marks> sent_;
  size_t links_ = 0;
  size_t undelivered_ = 0;
};

} // namespace

tl::expected<checked_entities, refusal> check_tenant_file(const tenant_file& file,
                                                          file_source source) {
  return file_checker{file, source}.run();
}

void detach_foreign_cause(const tenant_file& file, Cause& cause) {
  if (cause.from().empty())
    return;
  const auto sender = file.entities().find(cause.from());
  const auto is_foreign = sender == file.entities().end()
                            ? !file.covers(cause.from())
                            : sending_position(cause.sequence()) < sender->second.head->first();
  if (!is_foreign)
    return;
  cause.clear_from();
  cause.clear_sequence();
  cause.clear_id();
}

} // namespace touchline::nodes
