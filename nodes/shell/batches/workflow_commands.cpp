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

#include <algorithm>
#include <array>

namespace touchline::shell {

namespace {

using workflow_outcome = tl::expected<report, std::string>;

constexpr std::array workflow_stages{"running", "compensating", "paused", "finishing"};
constexpr size_t max_parallel_cancellations = 64;

// -- filters --------------------------------------------------------------------------------------

std::vector<option> workflow_filter_options() {
  return {
    {"--stage", "STAGE", word_kind::text, "only running, compensating, paused or finishing ones"},
    {"--older-than", "AGE", word_kind::text, "only those older than this, such as 90min or 3d"},
    {"--newer-than", "AGE", word_kind::text, "only those newer than this"},
    {"--waiting-for", "PATTERN", word_kind::text,
     "only those waiting for this message, this address, or any call, signal or sleep"}};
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

/// An empty value is refused, because in a script it would widen what `cancel` acts on.
tl::expected<reports::workflow_filter, std::string> read_workflow_filter(const session& with,
                                                                         const invocation& how) {
  const auto& stage = how.value("--stage");
  if (how.has("--stage") && std::ranges::find(workflow_stages, stage) == workflow_stages.end())
    return tl::unexpected{
      std::string{"--stage must be running, compensating, paused or finishing."}};
  if (how.has("--waiting-for") && how.value("--waiting-for").empty())
    return tl::unexpected{
      std::string{"--waiting-for needs a message, an address, call, signal or sleep."}};
  const auto latest = time_of_age(with, how, "--older-than");
  if (!latest)
    return tl::unexpected{latest.error()};
  const auto earliest = time_of_age(with, how, "--newer-than");
  if (!earliest)
    return tl::unexpected{earliest.error()};
  return reports::workflow_filter{.stage = stage,
                                  .began_before_ms = *latest,
                                  .began_after_ms = *earliest,
                                  .waiting_for = how.value("--waiting-for")};
}

void filter_by_address(reports::workflow_filter& filter, const target_pattern& target) {
  filter.address = [target](std::string_view address) { return target.fits(address); };
}

reports::call_source pending_calls_of(session& with) {
  return [&with](const EffectsList& page) { return with.read<EffectsReport>(page); };
}

// -- workflows ------------------------------------------------------------------------------------

workflow_outcome list_workflows(session& with, const invocation& how) {
  auto filter = read_workflow_filter(with, how);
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
  const auto* kind = actors::installed_kinds().find(kind_of(address));
  if (!kind || !kind->workflow || kind->name.size() + 1 >= address.size())
    return tl::unexpected{'"' + excerpt(address)
                          + "\" is not the address of a workflow. Write it as KIND/KEY, or KIND/* "
                            "for many; `workflows` lists the open ones."};
  const auto question = "Cancel the workflow " + address + " and run its compensations?";
  if (const auto agreed = confirm(with, how, "cancel", question); !agreed)
    return tl::unexpected{agreed.error()};
  return send_audited(with, "cancel", how, addressed_to<WorkflowCancel>(address))
    .map([&address](const std::string&) {
      return sentence(
        fmt::format("Asked {0} to cancel. Its open calls finish first: `effects` lists those that "
                    "are retried, and `inspect {0}` shows its progress.",
                    address));
    });
}

workflow_outcome cancel_many_workflows(session& with, const invocation& how,
                                       const std::string& prefix,
                                       const reports::workflow_filter& filter) {
  const auto views = nodes::read_views_through(with.access(), with.questions().credential());
  const auto found = with.explained(reports::find_workflows(
    *views, prefix, {}, max_batch_targets + 1, pending_calls_of(with), filter));
  if (!found)
    return tl::unexpected{found.error()};
  const auto act = [&with](batch_run& run) {
    run.in_parallel(max_parallel_cancellations, [&](size_t i, actors::answer_callback done) {
      post_command(with, addressed_to<WorkflowCancel>(run.name(i)), std::move(done));
    });
  };
  return run_batch(with, how,
                   {reports::workflows_table(found->rows), reports::workflows_warning(*found)},
                   {.command = "cancel",
                    .verb = "Cancel",
                    .past = "Cancelled",
                    .noun = "open workflow",
                    .plural = "open workflows",
                    .act = act,
                    .advice = "Each stays open until its calls and compensations have finished. "
                              "`workflows` shows their progress.\n"});
}

workflow_outcome cancel_workflows(session& with, const invocation& how) {
  auto filter = read_workflow_filter(with, how);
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
  // Of the prefixes that `workflows` takes, only KIND/ is safe: order/1 must not cancel order/10.
  const auto& text = target->text;
  const auto is_kind = has_filters && !target->is_pattern && text.ends_with('/')
                       && text.find('/') + 1 == text.size();
  if (!how.arguments.empty() && !is_kind)
    filter_by_address(*filter, *target);
  return cancel_many_workflows(with, how, target->prefix(), *filter);
}

} // namespace

command workflows_command() {
  auto options = workflow_filter_options();
  options.push_back(
    {"--after", "NEXT", word_kind::text, "continue from where the previous page ended"});
  options.push_back({"--limit", "N", word_kind::number, "maximum number of workflows, up to 1000"});
  return {"workflows",
          {{"PREFIX|PATTERN", word_kind::address, false}},
          std::move(options),
          "List open workflows and what they are waiting for",
          "PREFIX is the start of an address, such as KIND/. A PATTERN has * and ?. The column\n"
          "Problem shows a failing effect, or why the workflow is paused or compensating.\n"
          "`inspect ADDRESS` shows all steps of one workflow.",
          "workflows --stage running --older-than 12h",
          nullptr,
          list_workflows};
}

command cancel_command() {
  return {
    "cancel",
    {{"ADDRESS|PATTERN", word_kind::address, false}},
    with_batch_options(workflow_filter_options()),
    "Cancel one workflow, or all that match",
    "A workflow runs its compensations, unless it has passed its point of no return. With a\n"
    "pattern or a filter, the command first shows the matches. It asks for confirmation. In a\n"
    "script, add --yes.",
    "cancel KIND/* --older-than 3d",
    nullptr,
    cancel_workflows};
}

} // namespace touchline::shell
