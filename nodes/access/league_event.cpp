#include "nodes/access/league_event.hpp"

#include "actors/runtime/entities/entity.hpp"
#include "actors/runtime/entities/tenant_loader.hpp"
#include "actors/runtime/subscriptions/replacements.hpp"
#include "messages/runtime/calls.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/record.pb.h"

#include <nlohmann/json.hpp>

#include <algorithm>

namespace touchline::nodes {

namespace {

using nlohmann::json;

/// Longer texts are no keys.
constexpr size_t max_named_bytes = 64;

void add_text(const std::string& text, std::set<std::string, std::less<>>& out) {
  if (!text.empty() && text.size() <= max_named_bytes)
    out.insert(text);
}

void add_texts(const json& from, std::set<std::string, std::less<>>& out) {
  if (from.is_string())
    add_text(from.get_ref<const std::string&>(), out);
  if (!from.is_structured())
    return;
  for (auto& part : from)
    add_texts(part, out);
}

/// The parts of an address after its kind.
void add_keys(std::string_view address, std::set<std::string, std::less<>>& out) {
  for (auto slash = address.find('/'); slash != std::string_view::npos; slash = address.find('/')) {
    address.remove_prefix(slash + 1);
    add_text(std::string{address.substr(0, address.find('/'))}, out);
  }
}

/// The message that an entity handles and that is also the reply to all its calls, if any. Replies
/// are reported under its name, so that filters still match after calls have replaced the message.
const message_info* message_replaced_by_replies(std::string_view address) {
  const auto* kind = actors::installed_kinds().find(kind_of(address));
  if (!kind || kind->calls.empty())
    return nullptr;
  for (const auto number : kind->handles) {
    const auto* handled = catalogue_data::find(number);
    const auto is_reply_to = [handled](uint32_t call) {
      return catalogue_data::find(call)->reply_descriptor == handled->descriptor;
    };
    if (std::ranges::all_of(kind->calls, is_reply_to))
      return handled;
  }
  return nullptr;
}

} // namespace

std::optional<league_event> event_of(const cluster::TailRecord& x, size_t max_facts,
                                     const fact_filter& filter, deletions ends,
                                     loaded_records loaded) {
  Record record;
  if (!record.ParseFromString(x.record())
      || (loaded == loaded_records::ignored && record.node() == actors::loaded_record_node))
    return std::nullopt;
  const bool is_deletion = ends == deletions::reported && record.ends_entity();
  if (record.event().empty() && !is_deletion)
    return std::nullopt;
  auto all = record_json(x.address(), record, filter);
  if (is_deletion)
    all.emplace("facts", json::array());
  auto facts = all.find("facts");
  if (facts == all.end())
    return std::nullopt;
  league_event out;
  out.message = all["message"].get<std::string>();
  if (record.cause().message() == number_of<EntityReply>)
    if (const auto* replaced = message_replaced_by_replies(x.address()))
      out.message = replaced->name;
  out.address = x.address();
  out.handled_ms = record.handled_ms();
  add_keys(x.address(), out.named);
  for (auto& sent : record.outgoing())
    add_keys(sent.to(), out.named);
  add_texts(*facts, out.named);
  // Ids of commands and flows are their senders' own, and say how to get their answers.
  json data{{"address", x.address()},
            {"position", x.position()},
            {"message", out.message},
            {"handled_ms", record.handled_ms()}};
  if (is_deletion)
    data["deleted"] = true;
  auto text = facts->dump(-1, ' ', false, json::error_handler_t::replace);
  if (text.size() <= max_facts)
    data["facts"] = std::move(*facts);
  else
    data["facts_left_out_bytes"] = text.size();
  out.data = data.dump(-1, ' ', false, json::error_handler_t::replace);
  return out;
}

bool is_replacement(std::string_view address) {
  return kind_of(address) == actors::replacements::kind;
}

std::optional<league_event> replacement_event_of(const cluster::TailRecord& x) {
  Record record;
  Replacement change;
  if (!record.ParseFromString(x.record()) || record.event().empty()
      || !change.ParseFromString(record.event(0)) || change.is_silent())
    return std::nullopt;
  league_event out;
  out.message = catalogue_data::find(number_of<TenantReplaced>)->name;
  out.address = x.address();
  out.handled_ms = record.handled_ms();
  out.data = json{{"address", x.address()},
                  {"position", x.position()},
                  {"message", out.message},
                  {"handled_ms", record.handled_ms()},
                  {"tenant", actors::tenant_of_replacements(x.address())},
                  {"facts", json::array()}}
               .dump(-1, ' ', false, json::error_handler_t::replace);
  return out;
}

std::string ruling_address(const std::string& address) {
  if (!is_replacement(address))
    return address;
  return std::string{actors::replacements::kind} + '/' + actors::tenant_of_replacements(address);
}

bool event_filter::wants_entity(std::string_view address) const {
  return entity.empty() || entity == address || entity == kind_of(address);
}

bool event_filter::wants(const league_event& x) const {
  return wants_entity(x.address)
         && std::ranges::all_of(mentions, [&x](const auto& key) { return x.named.contains(key); })
         && (names.empty() || names.contains(x.message));
}

std::string event_text(const league_event& x, const std::string& id, bool is_named) {
  return "id: " + id + (is_named ? "\nevent: " + x.message : "") + "\ndata: " + x.data + "\n\n";
}

} // namespace touchline::nodes
