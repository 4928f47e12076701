#include "nodes/shell/batches/workflow_commands.hpp"

#include "actors/runtime/entities/entity.hpp"
#include "messages/runtime/payload.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/access/gateway_views.hpp"
#include "nodes/reports/workflow_reports.hpp"
#include "nodes/shell/batches/audited_message.hpp"
#include "nodes/shell/batches/batch.hpp"
#include "nodes/shell/confirmation.hpp"
#include "nodes/shell/duration_word.hpp"
#include "nodes/shell/session.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>

namespace touchline::shell {

namespace {

using workflow_outcome = tl::expected<report, std::string>;
using stage_names = std::vector<std::string>;

constexpr size_t max_parallel_cancellations = 64;
/// Each reads its workflow's records.
constexpr size_t max_parallel_reruns = 16;

// -- filters --------------------------------------------------------------------------------------

stage_names open_stage_names() {
  return {nodes::open_workflow_stages.begin(), nodes::open_workflow_stages.end()};
}

stage_names failed_stage_names() {
  return {nodes::failed_workflow_stages.begin(), nodes::failed_workflow_stages.end()};
}

stage_names listed_stage_names() {
  auto out = open_stage_names();
  out.append_range(failed_stage_names());
  return out;
}

/// "running, paused or finishing".
std::string stage_choice_text(const stage_names& stages) {
  return fmt::format("{} or {}", fmt::join(stages.begin(), std::prev(stages.end()), ", "),
                     stages.back());
}

std::vector<option> workflow_filter_options(const stage_names& stages) {
  std::vector<option> out{
    {"--stage", "STAGE", word_kind::text, stage_choice_text(stages), stages},
    {"--older-than", "AGE", word_kind::text, "only those older than this, such as 90min or 3d"},
    {"--newer-than", "AGE", word_kind::text, "only those newer than this"},
    {"--problem", "TEXT", word_kind::text, "only those whose problem contains this text"}};
  if (stages != failed_stage_names())
    out.push_back(
      {"--waiting-for", "PATTERN", word_kind::text,
       "only those waiting for this message or address, or any call, child, signal or sleep"});
  return out;
}

/// The time that lies the option's age in the past; nothing without the option.
tl::expected<std::optional<int64_t>, std::string> time_of_age(const session& with,
                                                              const invocation& how,
                                                              const std::string& option) {
  if (!how.has(option))
    return std::nullopt;
  const auto age_ms = to_duration_ms(how.value(option));
  if (!age_ms)
    return tl::unexpected{'"' + excerpt(how.value(option)) + "\" is not a valid age. " + option
                          + " needs a whole number and a unit, such as 30s, 90min, 12h or 3d."};
  return with.now_ms() - *age_ms;
}

/// An empty value is refused, because in a script it would widen what a command acts on.
tl::expected<reports::workflow_filter, std::string> read_workflow_filter(
  const session& with, const invocation& how, const stage_names& stages) {
  const auto& stage = how.value("--stage");
  if (how.has("--stage") && !std::ranges::contains(stages, stage))
    return tl::unexpected{"--stage must be " + stage_choice_text(stages) + '.'};
  if (how.has("--problem") && how.value("--problem").empty())
    return tl::unexpected{std::string{"--problem needs a part of the problem's text."}};
  if (how.has("--waiting-for") && how.value("--waiting-for").empty())
    return tl::unexpected{
      std::string{"--waiting-for needs a message, an address, call, child, signal or sleep."}};
  const auto latest = time_of_age(with, how, "--older-than");
  if (!latest)
    return tl::unexpected{latest.error()};
  const auto earliest = time_of_age(with, how, "--newer-than");
  if (!earliest)
    return tl::unexpected{earliest.error()};
  return reports::workflow_filter{.stage = stage,
                                  .before_ms = *latest,
                                  .after_ms = *earliest,
                                  .waiting_for = how.value("--waiting-for"),
                                  .problem = how.value("--problem")};
}

void filter_by_address(reports::workflow_filter& filter, const target_pattern& target) {
  filter.address = [target](std::string_view address) { return target.fits(address); };
}

reports::call_source pending_calls_of(session& with) {
  return [&with](const EffectsList& page) { return with.read<EffectsReport>(page); };
}

/// Of the prefixes that `workflows` takes, only KIND/ is safe: order/1 must not act on order/10.
void filter_targets(reports::workflow_filter& filter, const invocation& how,
                    const target_pattern& target) {
  const auto& text = target.text;
  const auto is_kind = !filter.is_empty() && !target.is_pattern && text.ends_with('/')
                       && text.find('/') + 1 == text.size();
  if (!how.arguments.empty() && !is_kind)
    filter_by_address(filter, target);
}

tl::expected<reports::found_workflows, std::string> find_target_workflows(
  session& with, const target_pattern& target, const reports::workflow_filter& filter) {
  const auto views = nodes::read_views_through(with.access(), with.questions().credential());
  return with.explained(reports::find_workflows(*views, target.prefix(), {}, max_batch_targets + 1,
                                                pending_calls_of(with), filter));
}

/// `listing` is the command that lists suitable workflows.
tl::expected<void, std::string> check_workflow_address(const std::string& address,
                                                       std::string_view listing) {
  const auto* kind = actors::installed_kinds().find(kind_of(address));
  if (kind && kind->workflow && kind->name.size() + 1 < address.size())
    return {};
  return tl::unexpected{
    fmt::format(R"("{}" is not the address of a workflow. Write it as KIND/KEY, )"
                "or KIND/* for many; `{}` lists them.",
                excerpt(address), listing)};
}

// -- workflows ------------------------------------------------------------------------------------

workflow_outcome list_workflows(session& with, const invocation& how) {
  auto filter = read_workflow_filter(with, how, listed_stage_names());
  if (!filter)
    return tl::unexpected{filter.error()};
  const auto target = read_target(with, how.argument(0));
  if (!target)
    return tl::unexpected{target.error()};
  if (target->is_pattern)
    filter_by_address(*filter, *target);
  const auto limit
    = std::clamp<uint64_t>(how.number("--limit", reports::default_rows), 1, max_page_rows);
  const auto views = nodes::read_views_through(with.access(), with.questions().credential());
  return with.explained(reports::workflows_report(*views, target->prefix(), how.value("--after"),
                                                  static_cast<uint32_t>(limit),
                                                  pending_calls_of(with), *filter));
}

// -- cancel ---------------------------------------------------------------------------------------

workflow_outcome cancel_one_workflow(session& with, const invocation& how) {
  const auto& address = how.argument(0);
  if (const auto checked = check_workflow_address(address, "workflows"); !checked)
    return tl::unexpected{checked.error()};
  const auto question
    = "Cancel the workflow " + address + " and any children, and run their compensations?";
  if (const auto agreed = confirm(with, how, "cancel", question); !agreed)
    return tl::unexpected{agreed.error()};
  return send_audited(with, "cancel", how, addressed_to<WorkflowCancel>(address))
    .map([&address](const std::string&) {
      return sentence(
        fmt::format("Asked {0} to cancel. It is listed as cancelling while it waits for open calls "
                    "and children. `inspect {0}` shows its progress.",
                    address));
    });
}

workflow_outcome cancel_many_workflows(session& with, const invocation& how,
                                       const target_pattern& target,
                                       const reports::workflow_filter& filter) {
  const auto found = find_target_workflows(with, target, filter);
  if (!found)
    return tl::unexpected{found.error()};
  const auto act = [&with](batch_run& run) {
    run.in_parallel(max_parallel_cancellations, [&](size_t i, actors::answer_callback done) {
      post_command(with, addressed_to<WorkflowCancel>(run.name(i)), std::move(done));
    });
  };
  return run_batch(
    with, how, {reports::workflows_table(found->rows, filter), reports::workflows_warning(*found)},
    {.command = "cancel",
     .verb = "Cancel",
     .past = "Cancelled",
     .noun = "open workflow",
     .plural = "open workflows",
     .act = act,
     .advice = "Each waits for its open calls and children, then runs its "
               "compensations. `workflows` shows their progress.\n"});
}

workflow_outcome cancel_workflows(session& with, const invocation& how) {
  auto filter = read_workflow_filter(with, how, open_stage_names());
  if (!filter)
    return tl::unexpected{filter.error()};
  const auto has_filters = !filter->is_empty();
  if (how.arguments.empty() && !has_filters)
    return tl::unexpected{std::string{"cancel needs an address, a pattern such as KIND/*, or a "
                                      "filter. See `help cancel`."}};
  const auto target = read_target(with, how.argument(0));
  if (!target)
    return tl::unexpected{target.error()};
  if (!has_filters && !wants_batch(how, *target))
    return cancel_one_workflow(with, how);
  filter_targets(*filter, how, *target);
  return cancel_many_workflows(with, how, *target, *filter);
}

// -- rerun ----------------------------------------------------------------------------------------

WorkflowRerun rerun_order(const invocation& how, const std::string& address) {
  auto order = addressed_to<WorkflowRerun>(address);
  order.set_step(static_cast<uint32_t>(how.number("--from-step", 0)));
  order.set_despite_compensations(how.has("--despite-compensations"));
  return order;
}

std::string rerun_origin_text(const invocation& how) {
  return how.has("--from-step") ? fmt::format("from step {}", how.number("--from-step", 0))
                                : "from the start";
}

std::string rerun_warning(const invocation& how) {
  std::string out
    = "Compensations are not undone. Calls and effects run again " + rerun_origin_text(how)
      + ", and signals are delivered again. Effects get new idempotency keys if they "
        "were refused or any compensation has run, unless the application chose them.";
  if (how.has("--despite-compensations"))
    out += " Earlier steps keep their results even if they have been compensated.";
  return out;
}

workflow_outcome rerun_one_workflow(session& with, const invocation& how) {
  const auto& address = how.argument(0);
  if (const auto checked = check_workflow_address(address, "workflows --stage failed"); !checked)
    return tl::unexpected{checked.error()};
  const auto question = rerun_warning(how) + " Rerun the workflow " + address + '?';
  if (const auto agreed = confirm(with, how, "rerun", question); !agreed)
    return tl::unexpected{agreed.error()};
  auto order = rerun_order(how, address);
  const auto reply = with.send_audited(audited_command_line("rerun", how), new_command_id(),
                                       std::make_shared<const WorkflowRerun>(std::move(order)),
                                       *catalogue_data::find(number_of<WorkflowRerun>));
  const auto* hint
    = reply.code == CONFLICT && how.has("--from-step") && !how.has("--despite-compensations")
        ? " `help rerun` explains --from-step and --despite-compensations."
        : "";
  if (!reply.ok())
    return tl::unexpected{with.explain({reply.code, reply.text}) + hint};
  return sentence(fmt::format("Started {0} again {1}. `inspect {0}` shows its progress.", address,
                              rerun_origin_text(how)));
}

/// A pattern matches cancelled workflows only on request, because they were stopped on purpose.
workflow_outcome rerun_many_workflows(session& with, const invocation& how,
                                      const target_pattern& target,
                                      reports::workflow_filter filter) {
  const auto has_stage = !filter.stage.empty();
  if (!has_stage)
    filter.stage = "failed";
  auto found = find_target_workflows(with, target, filter);
  if (found && found->rows.empty() && !has_stage && filter.address && !target.is_pattern) {
    filter.stage = "cancelled";
    found = find_target_workflows(with, target, filter);
    if (found && found->rows.empty())
      filter.stage = "failed";
  }
  if (!found)
    return tl::unexpected{found.error()};
  const auto& rows = found->rows;
  if (how.has("--from-step") && !rows.empty()
      && kind_of(rows.front().address()) != kind_of(rows.back().address()))
    return tl::unexpected{std::string{"Workflows of several kinds match, and their steps differ. "
                                      "With --from-step, use a pattern such as KIND/*."}};
  const auto act = [&](batch_run& run) {
    run.in_parallel(max_parallel_reruns, [&](size_t i, actors::answer_callback done) {
      post_command(with, rerun_order(how, run.name(i)), std::move(done));
    });
  };
  const auto* hint = has_stage ? "" : "Add --stage cancelled to find cancelled ones.\n";
  return run_batch(
    with, how, {reports::workflows_table(rows, filter), reports::workflows_warning(*found), hint},
    {.command = "rerun",
     .verb = "Rerun",
     .past = "Reran",
     .noun = filter.stage + " workflow",
     .plural = filter.stage + " workflows",
     .act = act,
     .advice = "`workflows` shows their progress, and `workflows --stage failed` any that fail "
               "again.\n",
     .warning = rerun_warning(how)});
}

workflow_outcome rerun_workflows(session& with, const invocation& how) {
  auto filter = read_workflow_filter(with, how, failed_stage_names());
  if (!filter)
    return tl::unexpected{filter.error()};
  const auto has_filters = !filter->is_empty();
  if (how.arguments.empty() && !has_filters)
    return tl::unexpected{std::string{"rerun needs an address, a pattern such as KIND/*, or a "
                                      "filter. See `help rerun`."}};
  if (const auto step = how.number("--from-step", 1); step == 0 || step > UINT32_MAX)
    return tl::unexpected{
      std::string{"--from-step must be the number of a step, as `inspect "
                  "ADDRESS` lists them. Leave it out to rerun from the start."}};
  const auto target = read_target(with, how.argument(0));
  if (!target)
    return tl::unexpected{target.error()};
  if (!has_filters && !wants_batch(how, *target))
    return rerun_one_workflow(with, how);
  filter_targets(*filter, how, *target);
  return rerun_many_workflows(with, how, *target, std::move(*filter));
}

} // namespace

command workflows_command() {
  auto options = workflow_filter_options(listed_stage_names());
  options.push_back(
    {"--after", "NEXT", word_kind::text, "continue from where the previous page ended"});
  options.push_back({"--limit", "N", word_kind::number, "maximum number of workflows, up to 1000"});
  return {"workflows",
          {{"PREFIX|PATTERN", word_kind::address, false}},
          std::move(options),
          "List open workflows and what they are waiting for, or failed ones",
          "PREFIX is the start of an address, such as KIND/. A PATTERN has * and ?. The column\n"
          "Problem shows a failing effect, or why the workflow is paused or compensating.\n"
          "Failed and cancelled workflows are listed only with --stage, and their age counts from\n"
          "their end. `inspect ADDRESS` shows all steps of one workflow.",
          "workflows --stage running --older-than 12h",
          nullptr,
          list_workflows};
}

command cancel_command() {
  return {
    "cancel",
    {{"ADDRESS|PATTERN", word_kind::address, false}},
    with_batch_options(workflow_filter_options(open_stage_names())),
    "Cancel one workflow, or all that match",
    "Unless it has passed its point of no return, a workflow cancels its attached children, waits\n"
    "for them and for open calls up to its cancel_timeout, and then runs its compensations. With\n"
    "a pattern or a filter, the command first shows the matches. It asks for confirmation. In a\n"
    "script, add --yes.",
    "cancel KIND/* --older-than 3d",
    nullptr,
    cancel_workflows};
}

command rerun_command() {
  std::vector<option> options{
    {"--from-step", "N", word_kind::number, "keep the results of the steps before this one"},
    {"--despite-compensations", "", word_kind::text, "keep them even if compensations have run"}};
  options.append_range(workflow_filter_options(failed_stage_names()));
  return {
    "rerun",
    {{"ADDRESS|PATTERN", word_kind::address, false}},
    with_batch_options(std::move(options)),
    "Run a failed or cancelled workflow again, or all that match",
    "Fix the cause first. A workflow runs again from its start, or from a step that `inspect`\n"
    "lists. It repeats its calls and effects, and gets its signals again. An effect keeps its\n"
    "default idempotency key, unless a compensation has run or the service refused it.\n"
    "Compensations are not undone, so after any of them a later step needs\n"
    "--despite-compensations. With a pattern or a filter, the command first shows the matches,\n"
    "which are failed workflows unless you add --stage cancelled. Their age counts from their\n"
    "end. It asks for confirmation. In a script, add --yes.",
    "rerun KIND/* --problem overloaded --newer-than 2h --dry-run",
    nullptr,
    rerun_workflows};
}

} // namespace touchline::shell
