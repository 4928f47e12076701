// history, flows, flow, dead-letters.
#include "actors/runtime/time/clock.hpp"
#include "messages/runtime/catalogue.hpp"
#include "nodes/records/flow_json.hpp"
#include "nodes/records/flow_text.hpp"
#include "nodes/records/record_json.hpp"
#include "nodes/records/state_replay.hpp"
#include "nodes/shell/command_families.hpp"
#include "nodes/shell/flow_drawing.hpp"
#include "nodes/shell/session.hpp"
#include "nodes/shell/shell_extension.hpp"

#include <algorithm>
#include <limits>

namespace touchline::shell {

namespace {

using nlohmann::json;
using result = tl::expected<report, std::string>;

/// Records and flows that a command shows when nothing else is said, and at most.
constexpr uint64_t usual_records = 100;
constexpr uint64_t max_records = 100'000;

// -- history --------------------------------------------------------------------------------------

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

// -- flows ----------------------------------------------------------------------------------------

std::string waits_for(const nodes::flow_summary& x) {
  std::string out;
  for (auto& step : x.open)
    out += (out.empty() ? "" : ", ") + std::string{step.is_unanswered ? "the answer to " : ""}
           + step.message + " to " + step.to + (step.dead_letter.empty() ? "" : " (dead letter)");
  for (auto& step : x.lost)
    out += (out.empty() ? "" : ", ") + std::string{"lost "} + step.message + " to " + step.to;
  return out;
}

std::string counts_text(const nodes::flow_counts& counts) {
  uint64_t completed = 0;
  uint64_t running = 0;
  uint64_t overdue = 0;
  uint64_t lost = 0;
  for (auto& [name, x] : counts) {
    completed += x.by_state[0];
    running += x.by_state[1];
    overdue += x.by_state[2];
    lost += x.lost;
  }
  return std::to_string(completed) + " completed, " + std::to_string(running) + " running, "
         + std::to_string(overdue) + " overdue, " + std::to_string(lost)
         + " lost a step. `flow ID` shows one in detail.\n";
}

result show_flows(session& with, const invocation& how) {
  auto now_ms = actors::system_clock().now_ms();
  auto state = how.value("--state");
  if (how.has("--overdue"))
    state = "overdue";
  if (!state.empty() && state != "completed" && state != "running" && state != "overdue"
      && state != "lost")
    return tl::unexpected{std::string{"--state must be completed, running, overdue or lost."}};
  const auto after = how.value("--after");
  const nodes::flow_request what{
    state, std::clamp<uint64_t>(how.number("--limit", usual_records), 1, max_records),
    nodes::flow_cursor::parse(after)};
  if (!after.empty() && !what.after)
    return tl::unexpected{std::string{nodes::invalid_flow_cursor}};
  const auto page = nodes::list_flows(with.store(), what, now_ms);
  if (!page)
    return tl::unexpected{with.explain(page.error())};
  report out{nodes::flows_json(*page, now_ms),
             text_table{{{"State"},
                         {"Started (UTC)", false, 12, "began-(utc)"},
                         {"Flow", false, 10},
                         {"ID"},
                         {"Waiting for", false, 12, "waits-for"}},
                        {}}};
  std::vector<std::string> ids;
  for (const auto& x : page->flows) {
    ids.push_back(x.id);
    out.table->rows.push_back({std::string{name_of(x.state_at(now_ms))},
                               nodes::time_text(x.began_ms), nodes::flow_name(x.message), x.id,
                               waits_for(x)});
  }
  with.remember(word_kind::flow, std::move(ids));
  out.after = counts_text(page->counts) + nodes::next_page_text(*page);
  return out;
}

result show_flow(session& with, const invocation& how) {
  const auto& id = how.argument(0);
  auto story = nodes::read_flow(with.store(), id);
  if (!story)
    return tl::unexpected{with.explain(story.error())};
  if (story->steps.empty())
    return tl::unexpected{
      nodes::no_such_flow(id)
      + " `flows` lists unfinished flows, and `flows --state completed` lists the rest."};
  auto now_ms = actors::system_clock().now_ms();
  report out{nodes::flow_json(*story, now_ms)};
  out.before = draw_flow(*story, now_ms, with.options().style);
  return out;
}

// -- dead letters ---------------------------------------------------------------------------------

tl::expected<DeadLetter, std::string> find_letter(session& with, const std::string& id) {
  auto bytes = with.store().read_dead_letter(id);
  if (!bytes)
    return tl::unexpected{with.explain(bytes.error())};
  DeadLetter letter;
  if (!*bytes)
    return tl::unexpected{"There is no dead letter \"" + id + "\". List them with `dead-letters`."};
  if (!letter.ParseFromString(**bytes))
    return tl::unexpected{"The dead letter " + id + " is unreadable."};
  return letter;
}

result list_letters(session& with, const invocation& how) {
  constexpr size_t page = 64;
  auto limit = std::clamp<uint64_t>(how.number("--limit", usual_records), 1, max_records);
  report out{json::array(), text_table{{{"ID"},
                                        {"Message"},
                                        {"From", false, 10},
                                        {"Flow", false, 8},
                                        {"Attempts", true},
                                        {"Error", false, 16}},
                                       {}}};
  std::vector<std::string> ids;
  for (bool more = true; more && ids.size() < limit;) {
    auto letters = with.store().dead_letters(ids.empty() ? std::string{} : ids.back(), page);
    if (!letters)
      return tl::unexpected{with.explain(letters.error())};
    more = letters->size() == page;
    for (auto& x : *letters) {
      DeadLetter letter;
      if (ids.size() == limit)
        break;
      if (!letter.ParseFromString(x.bytes))
        return tl::unexpected{"The dead letter " + x.id + " is unreadable."};
      auto data = nodes::dead_letter_json(letter);
      auto from = cell_text(data["from"]);
      out.table->rows.push_back({x.id, cell_text(data["message"]), from.empty() ? "outside" : from,
                                 cell_text(data["flow"]), data["attempts"].dump(),
                                 cell_text(data["error"])});
      out.data.push_back(std::move(data));
      ids.push_back(x.id);
    }
  }
  if (ids.empty())
    out.after = "There are no dead letters.\n";
  else
    out.after
      = "Use `dead-letters show ID` for details, or `dead-letters retry ID` to resend one.\n";
  return out;
}

result show_letter(session& with, const invocation& how) {
  auto letter = find_letter(with, how.argument(0));
  if (!letter)
    return tl::unexpected{letter.error()};
  report out{nodes::dead_letter_details(*letter)};
  constexpr int indent = 2;
  out.before = out.data.dump(indent) + '\n';
  return out;
}

result retry_letter(session& with, const invocation& how) {
  auto letter = find_letter(with, how.argument(0));
  if (!letter)
    return tl::unexpected{letter.error()};
  auto what = "dead-letters retry " + how.argument(0);
  with.questions().note(what, "begun");
  auto reply = with.retry(*letter);
  with.questions().note(what, reply.ok() ? "handled" : std::string{error_name(reply.code)});
  if (!reply.ok())
    return tl::unexpected{with.explain({reply.code, reply.text})};
  return sentence("The message was handled, and the dead letter has been removed.",
                  {{"id", how.argument(0)}, {"handled", true}});
}

result drop_letter(session& with, const invocation& how) {
  if (auto letter = find_letter(with, how.argument(0)); !letter)
    return tl::unexpected{letter.error()};
  auto done = with.questions().drop_dead_letter(how.argument(0));
  if (!done)
    return tl::unexpected{with.explain(done.error())};
  return sentence("Dropped the dead letter. Its flow is now marked as lost.",
                  {{"id", how.argument(0)}, {"dropped", true}});
}

std::string ask_drop(const invocation& how) {
  return "Permanently delete the message in " + how.argument(0) + "?";
}

} // namespace

result show_history(session& with, const invocation& how) {
  const auto& address = how.argument(0);
  auto last = with.store().last_position(address);
  if (!last)
    return tl::unexpected{with.explain(last.error())};
  const auto tombstone = with.store().read_tombstone(address);
  if (!tombstone)
    return tl::unexpected{with.explain(tombstone.error())};
  const auto first = tombstone->value_or(storage::tombstone{}).position + 1;
  if (*last == 0 && first > 1)
    return tl::unexpected{nodes::no_entity_text(with.store(), address)};
  if (*last == 0)
    return tl::unexpected{"There is no entity " + address + ". Use `actors " + address
                          + "*` to look for similar addresses."};
  auto limit = std::clamp<uint64_t>(how.number("--limit", usual_records), 1, max_records);
  auto to = std::min(how.number("--to", *last), *last);
  // Without a beginning the newest records are shown.
  auto from = std::max<uint64_t>(how.number("--from", to >= limit ? to - limit + 1 : 1), first);
  auto is_audit = address.starts_with(audit_kind);
  report out{json::array(), is_audit ? audit_table() : history_table()};
  for (auto next = from; next <= to && out.data.size() < limit;) {
    auto progress = with.store().read_stream(
      address, next, {.max_records = limit - out.data.size()},
      [&](uint64_t position, std::string_view bytes) {
        Record record;
        if (position > to || out.data.size() >= limit)
          return false;
        if (record.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()))) {
          out.data.push_back(nodes::record_json(address, record));
          const auto& line = out.data.back();
          out.table->rows.push_back(is_audit ? audit_row(line) : history_row(line));
        }
        next = position + 1;
        return true;
      });
    if (!progress)
      return tl::unexpected{with.explain(progress.error())};
    if (progress->at_end)
      break;
    next = progress->next_position;
  }
  add_history_column("Timers (UTC)", timers_text, out.data, *out.table);
  add_history_column("Calls", calls_text, out.data, *out.table);
  auto shown_to = from + out.data.size();
  if (from > first || shown_to <= *last)
    out.after = "Records " + std::to_string(from) + " to " + std::to_string(shown_to - 1) + " of "
                + std::to_string(*last) + ". Use --from N, --to N or --limit N to see others.\n";
  return out;
}

std::vector<command> record_family() {
  const option limit{"--limit", "N", word_kind::number, "maximum number of rows"};
  const auto example = application_shell().example_kind() + "/KEY";
  const parameter letter{"ID", word_kind::dead_letter};
  return {
    {"history",
     {{"ADDRESS", word_kind::address}},
     {{"--from", "N", word_kind::number, "start at this record"},
      {"--to", "N", word_kind::number, "end at this record"},
      limit},
     "Show the messages that an entity handled and sent",
     "Shows the newest 100 records by default. `at ADDRESS N` shows the state after record N, and\n"
     "`flow ID` the other records of the same flow.",
     "history " + example,
     nullptr,
     show_history},
    {"flows",
     {},
     {{"--overdue", "", word_kind::text, "list only overdue flows"},
      {"--state", "STATE", word_kind::text, "list only completed, running, overdue or lost flows"},
      {"--after", "NEXT", word_kind::text, "continue from where the previous page ended"},
      limit},
     "List unfinished flows and what they are waiting for",
     "A flow is all the messages that one command causes. It is overdue if one of them is still\n"
     "waiting after the deadline. Run `flow ID` to see what a stuck flow is waiting for. For a\n"
     "dead letter, `dead-letters show ID` shows the error. For an entity, check\n"
     "`inspect ADDRESS` and `partitions`.",
     "flows --overdue",
     nullptr,
     show_flows},
    {"flow",
     {{"ID", word_kind::flow}},
     {},
     "Draw a flow as a sequence diagram",
     "Each line shows one message: when and on which node it was handled, and an arrow from\n"
     "sender to receiver. An arrow ends in ? if the message is still waiting, and in x if it\n"
     "became a dead letter.",
     "flow t2",
     nullptr,
     show_flow},
    {"dead-letters",
     {},
     {limit},
     "List messages that could not be handled",
     "A message becomes a dead letter if its handler fails three times in a row, or if another\n"
     "entity sent it and it is rejected. Fix the cause and run `dead-letters retry ID`, or\n"
     "discard the message with `dead-letters drop ID`.",
     "dead-letters",
     nullptr,
     list_letters},
    {"dead-letters show",
     {letter},
     {},
     "Show a dead letter, including its message",
     "",
     "dead-letters show " + example + "@7",
     nullptr,
     show_letter},
    {"dead-letters retry",
     {letter},
     {},
     "Resend a dead letter to its receiver",
     "The dead letter is removed if the message is handled, and kept if it fails again.",
     "dead-letters retry " + example + "@7",
     nullptr,
     retry_letter},
    {"dead-letters drop",
     {letter},
     {},
     "Delete a dead letter permanently",
     "Its flow is marked as lost, and appears in `flows --state lost`.",
     "dead-letters drop " + example + "@7",
     ask_drop,
     drop_letter},
  };
}

} // namespace touchline::shell
