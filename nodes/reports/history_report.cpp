#include "nodes/reports/history_report.hpp"

#include "messages/runtime/gateway_address.hpp"
#include "nodes/records/flow_text.hpp"
#include "nodes/records/record_json.hpp"
#include "nodes/records/state_replay.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <deque>

namespace touchline::reports {

using nlohmann::json;

namespace {

std::vector<std::string> history_row(const json& x) {
  std::string sent;
  if (x.contains("sent"))
    for (auto& message : x["sent"])
      sent += (sent.empty() ? "" : ", ") + cell_text(message["message"]) + " to "
              + cell_text(message["to"]);
  auto from = cell_text(x["from"]);
  if (from.empty() && x["message"] == "entity.reply")
    from = "runtime";
  return {x["position"].dump(),
          nodes::time_text(x["handled_ms"].get<int64_t>()),
          cell_text(x["node"]),
          cell_text(x["message"]) + (x.contains("dead_letter") ? " (dead letter)" : ""),
          from.empty() ? "outside" : from,
          cell_text(x["correlation"]),
          std::to_string(x["events"].get<int>()),
          sent};
}

/// What a record did to the timers of its entity.
std::string timers_text(const json& record) {
  std::string out;
  for (const auto& x : record.value("timers", json::array()))
    out.append(out.empty() ? "" : ", ")
      .append(cell_text(x["name"]))
      .append(x.contains("due_ms") ? " at " + nodes::time_text(x["due_ms"].get<int64_t>())
                                   : " removed");
  return out;
}

/// The call that a record ended, and those that it made.
std::string calls_text(const json& record) {
  std::string out;
  if (const auto ended = record.find("ended_call"); ended != record.end())
    out = '#' + cell_text(ended->at("call")) + " ended: " + cell_text(ended->at("result"));
  for (const auto& x : record.value("calls", json::array()))
    out.append(out.empty() ? "#" : ", #")
      .append(cell_text(x["call"]))
      .append(" ")
      .append(cell_text(x["message"]));
  return out;
}

/// Adds a column unless it would be empty.
void add_history_column(const char* title, std::string (*text_of)(const json&), const json& records,
                        text_table& table) {
  if (std::ranges::all_of(records, [text_of](const json& x) { return text_of(x).empty(); }))
    return;
  table.columns.push_back({title, false, 12});
  for (size_t i = 0; i < records.size(); ++i)
    table.rows[i].push_back(text_of(records[i]));
}

text_table history_table() {
  return {{{"Position", true},
           {"Handled (UTC)", false, 12},
           {"Node"},
           {"Message", false, 12},
           {"From", false, 10},
           {"Flow", false, 10},
           {"Events", true},
           {"Sent", false, 10}},
          {}};
}

/// The audit is read by people who look for who did what.
constexpr std::string_view audit_kind = "audit/";

text_table audit_table() {
  return {{{"Position", true},
           {"When (UTC)", false, 12},
           {"Who", false, 8},
           {"Role"},
           {"From", false, 10},
           {"What", false, 12},
           {"Result", false, 8}},
          {}};
}

std::vector<std::string> audit_row(const json& x) {
  auto acted
    = x.contains("facts") ? x["facts"].front().value("acted", json::object()) : json::object();
  return {x["position"].dump(),
          nodes::time_text(x["handled_ms"].get<int64_t>()),
          acted.value("who", "anonymous"),
          acted.value("role", ""),
          acted.value("from", ""),
          acted.value("what", cell_text(x["message"])),
          acted.value("result", "")};
}

tl::expected<history_bounds, refusal> bounds_of_history(const storage::store& store,
                                                        const std::string& address) {
  if (is_gateway_address(address))
    return refuse(INVALID_ARGUMENT, gateway_has_no_records(address));
  const auto last = store.last_position(address);
  if (!last)
    return read_failure(last.error());
  if (*last == 0)
    return refuse(NOT_FOUND, nodes::no_entity_text(store, address));
  const auto tombstone = store.read_tombstone(address);
  if (!tombstone)
    return read_failure(tombstone.error());
  return history_bounds{tombstone->value_or(storage::tombstone{}).position + 1, *last};
}

} // namespace

tl::expected<history_bounds, refusal> read_history(const record_source& from,
                                                   const history_request& what,
                                                   const history_visitor& visit) {
  auto bounds = bounds_of_history(from.store, what.address);
  if (!bounds)
    return bounds;
  const auto to = std::min(what.to, bounds->last);
  auto next = std::max(what.from.value_or(to - std::min(to, what.limit) + 1), bounds->first);
  for (auto left = what.limit; left > 0 && next <= to;) {
    const auto progress = from.store.read_stream(
      what.address, next, {.max_records = std::min(left, storage::read_limits{}.max_records)},
      [&](uint64_t position, std::string_view bytes) {
        if (position > to)
          left = 0;
        else if (Record record; record.ParseFromArray(bytes.data(), static_cast<int>(bytes.size())))
          left = visit(nodes::record_json(what.address, record), bytes.size()) ? left - 1 : 0;
        return left > 0;
      });
    if (!progress)
      return read_failure(progress.error());
    if (progress->at_end)
      break;
    next = progress->next_position;
  }
  return bounds;
}

report_result history_report(const record_source& from, const history_request& what) {
  std::deque<std::pair<json, size_t>> page;
  size_t page_bytes = 0;
  const auto bounds = read_history(from, what, [&](json record, size_t bytes) {
    // A full page keeps the end that was asked for.
    for (page_bytes += bytes; page_bytes > what.max_bytes && !page.empty(); page.pop_front()) {
      if (what.from)
        return false;
      page_bytes -= page.front().second;
    }
    page.emplace_back(std::move(record), bytes);
    return true;
  });
  if (!bounds)
    return tl::unexpected{bounds.error()};
  const auto is_audit = what.address.starts_with(audit_kind);
  report out{{{"records", json::array()}, {"first", bounds->first}, {"last", bounds->last}},
             is_audit ? audit_table() : history_table()};
  auto& records = out.data["records"];
  for (auto& [record, bytes] : page) {
    out.table->rows.push_back(is_audit ? audit_row(record) : history_row(record));
    records.push_back(std::move(record));
  }
  add_history_column("Timers (UTC)", timers_text, records, *out.table);
  add_history_column("Calls", calls_text, records, *out.table);
  if (records.empty())
    out.after
      = fmt::format("The records are numbered from {} to {}.\n", bounds->first, bounds->last);
  else if (records.size() <= bounds->last - bounds->first)
    out.after = fmt::format(
      "Records {} to {} of {}. Use --from N, --to N or --limit N to see others.\n",
      records.front()["position"].dump(), records.back()["position"].dump(), bounds->last);
  return out;
}

} // namespace touchline::reports
