// history, flows, flow, dead-letters.
#include "nodes/access/gateway_views.hpp"
#include "nodes/reports/dead_letter_reports.hpp"
#include "nodes/reports/flow_reports.hpp"
#include "nodes/reports/history_report.hpp"
#include "nodes/shell/batches/batch.hpp"
#include "nodes/shell/command_families.hpp"
#include "nodes/shell/flow_drawing.hpp"
#include "nodes/shell/session.hpp"
#include "nodes/shell/shell_extension.hpp"

#include <algorithm>
#include <utility>

namespace touchline::shell {

namespace {

using nlohmann::json;
using result = tl::expected<report, std::string>;

uint64_t row_limit(const invocation& how) {
  constexpr uint64_t max_records = 100'000;
  return std::clamp<uint64_t>(how.number("--limit", reports::default_rows), 1, max_records);
}

/// The shell's JSON for these lists is the array alone.
result as_array(const char* member, result found) {
  if (found)
    found->data = json(std::move(found->data[member]));
  return found;
}

// -- flows ----------------------------------------------------------------------------------------

result show_flows(session& with, const invocation& how) {
  auto now_ms = with.now_ms();
  auto state = how.value("--state");
  if (how.has("--overdue"))
    state = "overdue";
  if (!state.empty() && state != "completed" && state != "running" && state != "overdue"
      && state != "lost")
    return tl::unexpected{std::string{"--state must be completed, running, overdue or lost."}};
  const auto what = reports::flow_request_of(state, row_limit(how), how.value("--after"));
  if (!what)
    return tl::unexpected{std::string{reports::invalid_flow_cursor}};
  const auto views = nodes::read_views_through(with.access(), with.questions().credential());
  auto out = with.explained(reports::flows_report({with.store()}, *what, now_ms, views.get()));
  if (out) {
    std::vector<std::string> ids;
    for (const auto& x : out->data["flows"])
      ids.push_back(x["id"]);
    with.remember(word_kind::flow, std::move(ids));
  }
  return out;
}

result show_flow(session& with, const invocation& how) {
  const auto now_ms = with.now_ms();
  const auto draw
    = [&](const auto& story) { return draw_flow(story, now_ms, with.options().style); };
  return with.explained(reports::flow_report({with.store()}, how.argument(0), now_ms, draw));
}

// -- dead letters ---------------------------------------------------------------------------------

tl::expected<DeadLetter, std::string> find_letter(session& with, const std::string& id) {
  return with.explained(reports::find_dead_letter({with.store()}, id));
}

result list_letters(session& with, const invocation& how) {
  auto page = reports::dead_letters_report({with.store()}, how.value("--after"), row_limit(how));
  return as_array("dead_letters", with.explained(std::move(page)));
}

result show_letter(session& with, const invocation& how) {
  return with.explained(reports::dead_letter_report({with.store()}, how.argument(0)));
}

/// The receiver's address and the position in its stream.
std::pair<std::string, uint64_t> place_of_letter(const std::string& id) {
  const auto mark = id.rfind('@');
  return {id.substr(0, mark), to_number(id.substr(mark + 1)).value_or(0)};
}

/// Each receiver's letters are in the order in which they arrived.
tl::expected<batch_targets, std::string> find_letters(session& with, const target_pattern& target) {
  constexpr size_t letters_per_page = 1'000;
  const auto prefix = target.prefix();
  batch_targets out;
  // Without its last byte, the prefix sorts before every ID that begins with it.
  auto after = prefix.substr(0, prefix.empty() ? 0 : prefix.size() - 1);
  for (auto has_more = true; has_more && !out.has_too_many();) {
    auto page
      = with.explained(reports::dead_letters_report({with.store()}, after, letters_per_page));
    if (!page)
      return tl::unexpected{page.error()};
    out.table.columns = page->table->columns;
    for (auto& row : page->table->rows)
      if (after = row.front(); target.fits(after))
        out.table.rows.push_back(std::move(row));
    has_more = !page->data["next"].is_null() && after.compare(0, prefix.size(), prefix) <= 0;
  }
  std::ranges::sort(out.table.rows, {}, [](const auto& row) { return place_of_letter(row[0]); });
  return out;
}

/// One at a time, because a handler that fails again restarts its entity at each attempt.
void retry_each_letter(session& with, batch_run& run) {
  restart_pacer pacer{with};
  for (size_t i = 0; i < run.size() && !run.is_over(); ++i) {
    const auto receiver = place_of_letter(run.name(i)).first;
    if (!pacer.wait_for(receiver))
      return;
    const auto outcome = reports::find_dead_letter({with.store()}, run.name(i))
                           .map([&with](const DeadLetter& letter) { return with.retry(letter); });
    if (outcome && outcome->code == HANDLER_FAILED)
      pacer.note(receiver, with.config().runtime.handler_attempts);
    run.finish(i, outcome ? refusal{outcome->code, outcome->text} : outcome.error());
  }
}

result retry_many_letters(session& with, const invocation& how, const target_pattern& target) {
  const auto found = find_letters(with, target);
  if (!found)
    return tl::unexpected{found.error()};
  return run_batch(with, how, *found,
                   {.command = "dead-letters retry",
                    .verb = "Resend",
                    .past = "Delivered",
                    .noun = "dead letter",
                    .plural = "dead letters",
                    .act = [&with](batch_run& run) { retry_each_letter(with, run); }});
}

result retry_letter(session& with, const invocation& how) {
  const auto target = read_target(with, how.argument(0), '@');
  if (!target)
    return tl::unexpected{target.error()};
  if (wants_batch(how, *target))
    return retry_many_letters(with, how, *target);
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
  reports::history_request what{
    how.argument(0), {}, how.number("--to", UINT64_MAX), row_limit(how)};
  if (how.has("--from"))
    what.from = how.number("--from", 1);
  auto page = reports::history_report({with.store()}, what);
  if (!page && page.error().code == NOT_FOUND)
    return tl::unexpected{with.explain(page.error()) + " Use `actors " + what.address
                          + "*` to look for similar addresses."};
  return as_array("records", with.explained(std::move(page)));
}

std::vector<command> record_family() {
  const option limit{"--limit", "N", word_kind::number, "maximum number of rows"};
  const option after{"--after", "NEXT", word_kind::text,
                     "continue from where the previous page ended"};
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
      after,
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
     {after, limit},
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
     {{"ID|PATTERN", word_kind::dead_letter}},
     with_batch_options(),
     "Resend one dead letter, or all that match",
     "A dead letter is removed if its message is handled, and kept if it fails again. With a\n"
     "pattern, such as KIND/*, the command shows the matches and asks for confirmation. In a "
     "script,\n"
     "add --yes.",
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
