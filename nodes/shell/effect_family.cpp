// The commands about effects and workflows.
#include "actors/runtime/entities/entity.hpp"
#include "messages/runtime/effects.hpp"
#include "messages/runtime/payload.hpp"
#include "messages/runtime/text.hpp"
#include "messages/runtime/workflows.hpp"
#include "nodes/access/gateway_views.hpp"
#include "nodes/records/flow_text.hpp"
#include "nodes/records/message_json.hpp"
#include "nodes/reports/workflow_reports.hpp"
#include "nodes/security/password.hpp"
#include "nodes/shell/command_families.hpp"
#include "nodes/shell/session.hpp"
#include "text/counted.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace touchline::shell {

namespace {

using effects_outcome = tl::expected<report, std::string>;

/// Sends a command and notes it in the audit log. Returns the reply's bytes.
template <class Message>
tl::expected<std::string, std::string> send_audited(session& with, std::string what,
                                                    const invocation& how, Message message) {
  constexpr size_t id_bytes = 16;
  if (!how.argument(0).empty())
    what += ' ' + how.argument(0);
  const auto reply = with.send_audited(what, nodes::random_hex(id_bytes),
                                       std::make_shared<const Message>(std::move(message)),
                                       *catalogue_data::find(number_of<Message>));
  if (!reply.ok())
    return tl::unexpected{with.explain(refusal{reply.code, reply.text})};
  return reply.body;
}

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
      {x.id(), x.effect(), x.state(), nodes::time_text(x.called_ms()), std::to_string(x.attempts()),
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
    report out{nlohmann::json::parse(nodes::message_json(all))};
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

effects_outcome retry_effects(session& with, const invocation& how) {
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
      out.after = missing_calls_text(all);
      for (const auto& x : all.effects())
        if (x.paused() && x.pending() > 0)
          out.after += x.effect() + " is paused, so its calls wait for `effects resume`.\n";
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

// -- workflows ------------------------------------------------------------------------------------

effects_outcome list_workflows(session& with, const invocation& how) {
  const auto limit
    = std::clamp<uint64_t>(how.number("--limit", reports::default_rows), 1, max_page_rows);
  const auto views = nodes::read_views_through(with.access(), with.questions().credential());
  return with.explained(reports::workflows_report(*views, how.argument(0), how.value("--after"),
                                                  static_cast<uint32_t>(limit)));
}

std::string ask_to_cancel_workflow(const invocation& how) {
  return "Cancel the workflow " + how.argument(0) + " and run its compensations?";
}

effects_outcome cancel_workflow(session& with, const invocation& how) {
  const auto& address = how.argument(0);
  const auto* kind = actors::installed_kinds().find(kind_of(address));
  if (!kind || !kind->workflow || kind->name.size() + 1 >= address.size())
    return tl::unexpected{'"' + excerpt(address)
                          + "\" is not the address of a workflow. Write it as KIND/KEY; "
                            "`workflows` lists the open ones."};
  return send_audited(with, "cancel", how, addressed_to<WorkflowCancel>(address))
    .map([&address](const std::string&) {
      return sentence(
        fmt::format("Asked {0} to cancel. Its open calls finish first: `effects` lists those that "
                    "are retried, and `inspect {0}` shows its progress.",
                    address));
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
     {{"EFFECT|CALL", word_kind::text, false}},
     {},
     "Retry pending calls without waiting for their delay",
     "Without an argument, it retries all calls. It also releases held calls.",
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
    {"workflows",
     {{"PREFIX", word_kind::address, false}},
     {{"--after", "NEXT", word_kind::text, "continue from where the previous page ended"},
      {"--limit", "N", word_kind::number, "maximum number of workflows, up to 1000"}},
     "List open workflows and what they are waiting for",
     "PREFIX is the start of an address, such as KIND/. `inspect ADDRESS` shows all steps of one\n"
     "workflow.",
     "workflows --limit 20",
     nullptr,
     list_workflows},
    {"cancel",
     {{"ADDRESS", word_kind::address}},
     {},
     "Cancel a workflow",
     "The workflow runs its compensations, unless it has passed its point of no return.",
     "cancel KIND/KEY",
     ask_to_cancel_workflow,
     cancel_workflow},
  };
}

} // namespace touchline::shell
