// The commands about effects.
#include "messages/runtime/effects.hpp"
#include "messages/runtime/message_json.hpp"
#include "messages/runtime/payload.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/records/flow_text.hpp"
#include "nodes/shell/batches/audited_message.hpp"
#include "nodes/shell/batches/batch.hpp"
#include "nodes/shell/batches/workflow_commands.hpp"
#include "nodes/shell/command_families.hpp"
#include "nodes/shell/session.hpp"
#include "text/counted.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

namespace touchline::shell {

namespace {

using effects_outcome = tl::expected<report, std::string>;

/// Half of the questions about effects that a node takes at once.
constexpr size_t max_parallel_retries = 8;

// -- the list -------------------------------------------------------------------------------------

text_table effect_summaries(const EffectsReport& all) {
  text_table out{{{"Effect"},
                  {"State"},
                  {"Pending", true},
                  {"Running", true},
                  {"Failing", true},
                  {"Held", true}},
                 {}};
  for (const auto& x : all.effects()) {
    const auto* paused = x.paused_by_restore() ? "paused by a restore" : "paused";
    out.rows.push_back({x.effect(), x.paused() ? paused : "active", std::to_string(x.pending()),
                        std::to_string(x.running()), std::to_string(x.failing()),
                        std::to_string(x.held())});
  }
  return out;
}

text_table pending_calls(const EffectsReport& all) {
  text_table out{{{"Call"},
                  {"Effect", false, 10},
                  {"State"},
                  {"Called (UTC)", false, 10},
                  {"Attempts", true},
                  {"Retry in", true},
                  {"Last error", false, 16}},
                 {}};
  for (const auto& x : all.calls()) {
    out.rows.push_back(
      {x.id(), x.effect(), x.waits_for_rate() ? "waiting for rate" : x.state(),
       nodes::time_text(x.called_ms()), std::to_string(x.attempts()),
       x.retry_in_ms() > 0 ? fmt::format("{} s", (x.retry_in_ms() + 999) / 1'000) : "-",
       reports::single_line(x.error())});
  }
  return out;
}

std::string missing_calls_text(const EffectsReport& all) {
  if (all.missing_partitions().empty())
    return {};
  return fmt::format("Calls may be missing, because these partitions are not ready: {}. Check "
                     "`partitions` and try again.\n",
                     fmt::join(all.missing_partitions(), ", "));
}

std::string effects_advice(const EffectsReport& all) {
  auto out = missing_calls_text(all);
  if (all.calls().empty() && out.empty())
    out = "There are no pending calls.\n";
  out += reports::next_page_text("calls", all.next());
  const auto& each = all.effects();
  for (const auto& x : each)
    if (x.waiting_for_rate() > 0 && !x.paused())
      out += fmt::format("Waiting for the rate of {}: {}.\n", x.effect(),
                         counted(x.waiting_for_rate(), "call"));
  if (std::any_of(each.begin(), each.end(), [](const auto& x) { return x.paused_by_restore(); }))
    out += "The old cluster may have run calls before the restore. Use `effects fail CALL` for any "
           "that must not run again, then `effects resume`.\n";
  if (std::any_of(each.begin(), each.end(), [](const auto& x) { return x.held() > 0; }))
    out += "Held calls came with a loaded tenant and may already have run. Use `effects retry` or "
           "`effects fail`.\n";
  return out;
}

effects_outcome list_effects(session& with, const invocation& how) {
  EffectsList page;
  page.set_effect(how.argument(0));
  page.set_after(how.value("--after"));
  page.set_limit(static_cast<uint32_t>(std::min<uint64_t>(how.number("--limit", 0), UINT32_MAX)));
  return with.read<EffectsReport>(std::move(page)).map([&with](const EffectsReport& all) {
    report out{nlohmann::json::parse(message_json(all))};
    auto calls = pending_calls(all);
    out.csv = to_csv(calls);
    if (all.effects().empty()) {
      out.before = "This application has no effects.\n";
      return out;
    }
    out.before = to_text(effect_summaries(all), with.options().style) + '\n';
    if (!calls.rows.empty())
      out.table = std::move(calls);
    out.after = effects_advice(all);
    return out;
  });
}

// -- actions --------------------------------------------------------------------------------------

std::string chosen_effects(const invocation& how) {
  return how.argument(0).empty() ? "all effects" : how.argument(0);
}

effects_outcome pause_effects(session& with, const invocation& how) {
  EffectsPause order;
  order.set_effect(how.argument(0));
  return send_audited(with, "effects pause", how, std::move(order)).map([&how](const std::string&) {
    return sentence("Paused " + chosen_effects(how)
                    + ". Nodes stop starting attempts within a second, and running ones continue.");
  });
}

effects_outcome resume_effects(session& with, const invocation& how) {
  EffectsResume order;
  order.set_effect(how.argument(0));
  return send_audited(with, "effects resume", how, std::move(order))
    .map([&how](const std::string&) { return sentence("Resumed " + chosen_effects(how) + '.'); });
}

std::string paused_effects_text(const EffectsReport& all) {
  std::string out;
  for (const auto& x : all.effects())
    if (x.paused() && x.pending() > 0)
      out += x.effect() + " is paused, so its calls wait for `effects resume`.\n";
  return out;
}

/// The waiting and held calls whose id or effect fits. It stops once there are too many.
tl::expected<EffectsReport, std::string> find_waiting_calls(session& with,
                                                            const target_pattern& target) {
  constexpr uint32_t calls_per_page = 1'000;
  EffectsList page;
  page.set_limit(calls_per_page);
  EffectsReport out;
  for (auto has_more = true;
       has_more && std::cmp_less_equal(out.calls_size(), max_batch_targets);) {
    const auto found = with.read<EffectsReport>(page);
    if (!found)
      return tl::unexpected{found.error()};
    for (const auto& x : found->calls())
      if ((x.state() == "waiting" || x.state() == "held")
          && (target.text.empty() || target.fits(x.id()) || target.fits(x.effect())))
        *out.add_calls() = x;
    *out.mutable_effects() = found->effects();
    if (!found->missing_partitions().empty())
      *out.mutable_missing_partitions() = found->missing_partitions();
    page.set_after(found->next());
    has_more = !found->next().empty();
  }
  return out;
}

/// A node reports no error if the call's partition did not answer.
answer checked_retry(answer reply) {
  if (EffectsReport all; reply.ok() && all.ParseFromString(reply.body) && all.retried() == 0) {
    reply.code = UNAVAILABLE;
    reply.text = "The call's partition may not be ready.";
  }
  return reply;
}

effects_outcome retry_many_calls(session& with, const invocation& how,
                                 const target_pattern& target) {
  const auto found = find_waiting_calls(with, target);
  if (!found)
    return tl::unexpected{found.error()};
  const auto act = [&](batch_run& run) {
    run.in_parallel(max_parallel_retries, [&](size_t i, actors::answer_callback done) {
      EffectsRetry order;
      order.set_effect(found->calls(static_cast<int>(i)).effect());
      order.set_id(run.name(i));
      post_command(with, std::move(order),
                   [done = std::move(done)](const answer& x) { done(checked_retry(x)); });
    });
  };
  return run_batch(with, how, {pending_calls(*found), missing_calls_text(*found)},
                   {.command = "effects retry",
                    .verb = "Retry",
                    .past = "Retrying",
                    .noun = "waiting call",
                    .plural = "waiting calls",
                    .act = act,
                    .skips_missing = true,
                    .advice = paused_effects_text(*found)});
}

effects_outcome retry_effects(session& with, const invocation& how) {
  const auto target = read_target(with, how.argument(0), '#');
  if (!target)
    return tl::unexpected{target.error()};
  if (wants_batch(how, *target))
    return retry_many_calls(with, how, *target);
  EffectsRetry order;
  if (const auto& chosen = how.argument(0); chosen.find('/') == std::string::npos)
    order.set_effect(chosen);
  else
    order.set_id(chosen);
  return send_audited(with, "effects retry", how, std::move(order))
    .map([](const std::string& bytes) {
      EffectsReport all;
      all.ParseFromString(bytes);
      auto out = sentence("Retrying " + counted(all.retried(), "call") + '.',
                          {{"retried", all.retried()}});
      out.after = missing_calls_text(all) + paused_effects_text(all);
      return out;
    });
}

std::string ask_to_fail_call(const invocation& how) {
  return "Fail the call " + how.argument(0)
         + "? Its caller gets a refusal, even if an attempt has taken effect.";
}

effects_outcome fail_call(session& with, const invocation& how) {
  const auto& id = how.argument(0);
  const auto mark = id.rfind('#');
  const auto call = mark == std::string::npos ? std::nullopt : to_number(id.substr(mark + 1));
  if (!call || id.find('/') > mark)
    return tl::unexpected{'"' + excerpt(id)
                          + "\" is not a call. Write it as ADDRESS#NUMBER, as `effects` lists it."};
  if (*call == 0)
    return tl::unexpected{id
                          + " cannot be failed, because its entity would ask for it again. Use "
                            "`effects pause` to stop its attempts."};
  auto order = addressed_to<EffectsFail>(id.substr(0, mark));
  order.set_call(*call);
  order.set_reason(how.value("--reason"));
  return send_audited(with, "effects fail", how, std::move(order)).map([&id](const std::string&) {
    return sentence("Ended the call " + id + " with a refusal.");
  });
}

} // namespace

std::vector<command> effect_family() {
  const parameter effect{"EFFECT", word_kind::text, false};
  return {
    {"effects",
     {effect},
     {{"--after", "CALL", word_kind::text, "continue from where the previous page ended"},
      {"--limit", "N", word_kind::number, "maximum number of calls, up to 1000"}},
     "List effects and their pending calls",
     "An effect is work outside the cluster, such as a payment or an email. JSON output also has\n"
     "each call's idempotency key, flow and node.",
     "effects --limit 20",
     nullptr,
     list_effects},
    {"effects pause",
     {effect},
     {},
     "Pause one effect, or all, on every node",
     "Calls wait until `effects resume`. The pause survives restarts.",
     "effects pause",
     nullptr,
     pause_effects},
    {"effects resume",
     {effect},
     {},
     "Resume one effect, or all, after a pause or a restore",
     "Pending calls run with their original idempotency keys.",
     "effects resume",
     nullptr,
     resume_effects},
    {"effects retry",
     {{"EFFECT|CALL|PATTERN", word_kind::text, false}},
     with_batch_options(),
     "Retry pending calls without waiting for their delay",
     "Without an argument, it retries all calls. It also releases held calls. A pattern, such as\n"
     "KIND/*, matches calls by their ID or effect. The command then shows the matches and asks "
     "for\n"
     "confirmation. In a script, add --yes.",
     "effects retry",
     nullptr,
     retry_effects},
    {"effects fail",
     {{"CALL"}},
     {{"--reason", "TEXT", word_kind::text, "added to the refusal"}},
     "End a pending call with a refusal",
     "This does not undo what an attempt has already done.",
     "effects fail KIND/KEY#2",
     ask_to_fail_call,
     fail_call},
    workflows_command(),
    cancel_command(),
  };
}

} // namespace touchline::shell
