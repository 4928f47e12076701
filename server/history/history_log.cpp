#include "server/history/history_log.hpp"

#include "nodes/front/http/percent_encoding.hpp"
#include "nodes/records/message_json.hpp"

#include <nlohmann/json.hpp>
#include <spdlog/fmt/fmt.h>

namespace touchline::nodes {

std::vector<std::string> history_log::addresses(const std::string& prefix) {
  auto found = from_.addresses(prefix, {}, max_entities_with_changes + 1);
  if (!found) {
    failure_ = found.error();
    return {};
  }
  if (found->size() > max_entities_with_changes) {
    found->pop_back();
    page_.is_complete = false;
  }
  return std::move(*found);
}

history_entry history_log::entry_for(const Record& record, const std::string& address,
                                     uint64_t serial, int64_t order_ms) {
  history_entry entry;
  entry.id = fmt::format("{:015}/{}/{:012}", order_ms, address, serial);
  entry.address = address;
  entry.position = record.position();
  entry.handled_ms = record.handled_ms();
  entry.cause = record.cause();
  return entry;
}

void history_log::add(history_entry entry) {
  if ((!query.before.empty() && entry.id >= query.before)
      || (query.is_wanted && !query.is_wanted(entry)))
    return;
  auto id = entry.id;
  kept_.insert_or_assign(std::move(id), std::move(entry));
  if (kept_.size() > query.limit) {
    kept_.erase(kept_.begin());
    page_.has_more = true;
  }
}

std::vector<history_entry*> history_log::entries_of(const std::string& address) {
  std::vector<history_entry*> out;
  for (auto& [id, entry] : kept_)
    if (entry.address == address)
      out.push_back(&entry);
  return out;
}

storage::result<history_page> history_log::finish() {
  if (failure_)
    return tl::unexpected{*failure_};
  for (auto newest = kept_.rbegin(); newest != kept_.rend(); ++newest)
    page_.entries.push_back(std::move(newest->second));
  return std::move(page_);
}

bool is_still_undoable(const undo_tracker& tracker, history_entry& entry) {
  if (!entry.mark)
    return false;
  if (tracker.is_current(*entry.mark))
    return true;
  entry.state = entry.mark->is_undone ? HistoryEntry::UNDONE : HistoryEntry::CHANGED_SINCE;
  return false;
}

void offer_undo(history_entry& entry, uint32_t number, const google::protobuf::Message& command) {
  const auto& info = *catalogue_data::find(number);
  const auto space = info.http.find(' ');
  auto path = info.http.substr(space + 1);
  // Fields with default values are written too: the server reads a missing one as "leave it".
  auto body = nlohmann::json::parse(message_json(command));
  for (auto open = path.find('{'); open != std::string::npos; open = path.find('{')) {
    const auto length = path.find('}', open) - open + 1;
    const auto name = path.substr(open + 1, length - 2);
    const auto& value = body[name];
    path.replace(open, length,
                 value.is_string() ? front::percent_encoded(value.get<std::string>())
                                   : value.dump());
    body.erase(name);
  }
  entry.state = HistoryEntry::UNDOABLE;
  entry.undo.set_message(info.name);
  entry.undo.set_method(info.http.substr(0, space));
  entry.undo.set_path(path);
  entry.undo.set_body(body.dump());
}

storage::result<history_page> read_history(const storage::store& from, const history_query& query) {
  history_log log{from, query};
  for (const auto& tenant : query.tenants)
    read_tenant_history(log, tenant);
  for (const auto& division : query.desks_of)
    read_desk_history(log, division);
  for (const auto& division : query.seasons_of)
    read_season_history(log, division);
  if (!query.pyramid.empty())
    read_structure_history(log);
  return log.finish();
}

} // namespace touchline::nodes
