#include "nodes/shell/batches/batch.hpp"

#include "nodes/shell/confirmation.hpp"
#include "nodes/shell/session.hpp"
#include "nodes/shell/terminal.hpp"
#include "text/counted.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <iostream>
#include <tuple>

namespace touchline::shell {

namespace {

using batch_result = tl::expected<report, std::string>;

/// In the order of `target_state`: the name in JSON and CSV, and the words after a count.
struct target_state_words {
  const char* name;
  const char* text;
};

constexpr std::array<target_state_words, 5> target_states{{
  {"succeeded", "succeeded"},
  {"failed", "failed"},
  {"skipped", "no longer needed it"},
  {"unknown", "may or may not have taken effect"},
  {"not_attempted", "not attempted"},
}};

/// The count and the first `limit` targets.
std::string batch_preview(const session& with, const batch_targets& targets,
                          const batch_action& action, size_t limit) {
  const auto& rows = targets.table.rows;
  if (rows.empty())
    return "No " + action.noun + " matches.\n" + targets.warning + targets.hint;
  const auto shown = std::min(limit, rows.size());
  const text_table first{targets.table.columns,
                         {rows.begin(), rows.begin() + static_cast<std::ptrdiff_t>(shown)}};
  auto out = counted(rows.size(), action.noun + " matches", action.plural + " match") + ":\n"
             + to_text(first, with.options().style);
  if (shown < rows.size())
    out += fmt::format("... and {} more. Use --dry-run to list them all.\n", rows.size() - shown);
  return out + targets.warning;
}

/// Every target's outcome, for programs and spreadsheets.
report batch_data(const batch_run& run, const batch_targets& targets, bool is_dry_run) {
  report out{{{"matched", run.outcomes().size()},
              {"dry_run", is_dry_run},
              {"incomplete", !targets.warning.empty()},
              {"targets", nlohmann::json::array()}}};
  for (size_t i = 0; i < target_states.size(); ++i)
    out.data[target_states.at(i).name] = run.count(static_cast<target_state>(i));
  text_table all{{{"Target"}, {"Result"}, {"Error"}}, {}};
  for (const auto& x : run.outcomes()) {
    const auto* state = target_states.at(static_cast<size_t>(x.state)).name;
    out.data["targets"].push_back({{"target", x.name}, {"result", state}, {"error", x.error}});
    all.rows.push_back({x.name, state, reports::single_line(x.error)});
  }
  out.csv = to_csv(all);
  return out;
}

/// "Retried 7 of 9 calls; 2 failed."
std::string batch_summary(const batch_run& run, const batch_action& action) {
  auto out = fmt::format("{} {} of {}", action.past, run.count(target_state::succeeded),
                         counted(run.outcomes().size(), action.noun, action.plural));
  for (size_t i = 1; i < target_states.size(); ++i)
    if (const auto count = run.count(static_cast<target_state>(i)); count > 0)
      out += fmt::format("; {} {}", count, target_states.at(i).text);
  return out + '.';
}

std::string batch_failures(const batch_run& run) {
  std::string out;
  size_t count = 0;
  for (const auto& x : run.outcomes())
    if (x.state == target_state::failed && ++count <= max_listed_targets)
      out += "Failed: " + x.name + ": " + reports::single_line(x.error) + '\n';
  if (count > max_listed_targets)
    out += fmt::format("... and {} more. JSON and CSV output list every failure.\n",
                       count - max_listed_targets);
  return out;
}

/// The audit log gets one entry before the batch and one after it, even after Ctrl-C.
void run_audited_batch(session& with, const invocation& how, const batch_action& action,
                       batch_run& run) {
  const auto what = audited_command_line(action.command, how);
  with.questions().note(what, "begun");
  action.act(run);
  run.clear_progress();
  // A noted Ctrl-C would end the last request at once, so it is set aside until that is answered.
  const auto was_interrupted = interruption::noted();
  interruption::forget();
  with.questions().note(what, batch_summary(run, action));
  if (was_interrupted)
    std::ignore = std::raise(SIGINT);
}

batch_result batch_outcome(session& with, const batch_run& run, const batch_targets& targets,
                           const batch_action& action) {
  auto out = batch_data(run, targets, false);
  const auto summary = batch_summary(run, action);
  const auto succeeded = run.count(target_state::succeeded);
  out.data["message"] = summary;
  out.before = batch_failures(run);
  out.after = succeeded > 0 ? action.advice : "";
  if (succeeded + run.count(target_state::skipped) == run.outcomes().size()) {
    out.before += summary + '\n';
    return out;
  }
  with.show(out);
  if (with.stopped())
    return tl::unexpected{"Stopped. " + summary};
  if (run.count(target_state::not_attempted) > 0)
    return tl::unexpected{summary + " Fix the cause of the failures, then run the command again."};
  return tl::unexpected{summary};
}

} // namespace

std::vector<option> with_batch_options(std::vector<option> options) {
  options.push_back({"--dry-run", "", word_kind::text, "list all matches and change nothing"});
  options.push_back({"--yes", "", word_kind::text, "do not ask for confirmation"});
  return options;
}

std::string audited_command_line(std::string command, const invocation& how) {
  for (const auto& argument : how.arguments)
    command += ' ' + as_word(argument);
  for (const auto& [name, value] : how.options)
    if (name != "--yes")
      command += ' ' + name + (value.empty() ? "" : ' ' + as_word(value));
  return command;
}

bool wants_batch(const invocation& how, const target_pattern& target) {
  return target.is_pattern || how.has("--dry-run");
}

batch_result run_batch(session& with, const invocation& how, const batch_targets& targets,
                       const batch_action& action) {
  if (targets.has_too_many())
    return tl::unexpected{fmt::format("More than {} {} match, which is the limit for one command. "
                                      "Nothing was changed. Use a narrower pattern.",
                                      max_batch_targets, action.plural)};
  const auto count = targets.table.rows.size();
  batch_run run{with, targets.table, action.skips_missing};
  if (const auto is_dry_run = how.has("--dry-run"); is_dry_run || count == 0) {
    auto out = batch_data(run, targets, is_dry_run);
    out.before = batch_preview(with, targets, action, count) + "Nothing was changed.\n";
    return out;
  }
  if (with.options().interactive || with.options().format == output_format::text)
    std::cout << batch_preview(with, targets, action, max_listed_targets) << std::flush;
  const auto question = (action.warning.empty() ? "" : action.warning + ' ') + action.verb + ' '
                        + counted(count, action.noun, action.plural) + '?';
  if (const auto agreed = confirm(with, how, action.command, question); !agreed)
    return tl::unexpected{agreed.error()};
  run_audited_batch(with, how, action, run);
  return batch_outcome(with, run, targets, action);
}

} // namespace touchline::shell
