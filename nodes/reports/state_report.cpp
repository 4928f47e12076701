#include "nodes/reports/state_report.hpp"

#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/gateway_address.hpp"
#include "nodes/access/connect_access.hpp"
#include "nodes/access/node_request.hpp"
#include "nodes/records/flow_text.hpp"
#include "nodes/records/state_replay.hpp"
#include "nodes/reports/workflow_reports.hpp"

namespace touchline::reports {

using nlohmann::json;

namespace {

report timers_report(const std::vector<Timer>& timers) {
  report out{json::array(), text_table{{{"Timer", false, 12}, {"Due (UTC)"}}, {}}};
  for (const auto& x : timers) {
    out.data.push_back({{"name", x.name()}, {"due_ms", x.due_ms()}});
    out.table->rows.push_back({x.name(), nodes::time_text(x.due_ms())});
  }
  return out;
}

/// A node's answer has neither, so the entity is replayed here. All workflows have timers.
report_result with_steps_and_timers(const storage::store& store, const std::string& address,
                                    uint64_t position, const text_style& style, report out) {
  const auto* kind = actors::installed_kinds().find(kind_of(address));
  if (!kind || !kind->has_timers)
    return out;
  const auto replay = nodes::state_replay::begin(store, address, position);
  if (!replay)
    return tl::unexpected{replay.error()};
  if (const auto replayed = (*replay)->finish(); !replayed)
    return tl::unexpected{replayed.error()};
  const auto timers = (*replay)->timers();
  const auto add = [&out, &style](const char* name, report part) {
    out.data[name] = std::move(part.data);
    const auto text
      = part.table && !part.table->rows.empty() ? to_text(*part.table, style) : part.before;
    if (!text.empty())
      out.after.append(out.after.empty() ? "" : "\n").append(text);
  };
  if (const auto* state = dynamic_cast<const WorkflowState*>(&(*replay)->state().state_message())) {
    auto steps = steps_report(store, address, (*replay)->position(), *state, timers);
    add("workflow", stage_report(address, *state));
    // The state is worth showing even if older records are damaged.
    if (steps)
      add("steps", std::move(*steps));
    else
      add("steps_error", {steps.error().text.text(),
                          {},
                          "Its steps cannot be read. " + steps.error().text.text() + '\n'});
  }
  add("timers", timers_report(timers));
  return out;
}

} // namespace

report_result state_report(nodes::league_access& access, const cluster::Credential& who,
                           const std::string& address, uint64_t position, const text_style& style) {
  cluster::Request question;
  *question.mutable_who() = who;
  question.mutable_admin()->mutable_inspect()->set_address(address);
  question.mutable_admin()->mutable_inspect()->set_position(position);
  const auto reply = nodes::ask_node(access, question);
  if (!reply)
    return tl::unexpected{reply.error()};
  const auto& x = reply->admin().inspection();
  auto state = json::parse(x.state(), nullptr, false);
  report out{{{"address", address},
              {"position", x.position()},
              {"node", x.actor().node()},
              {"partition", x.actor().partition()},
              {"passive", x.actor().passive()},
              {"state", state.is_discarded() ? json(x.state()) : state}}};
  constexpr int indent = 2;
  out.before = address;
  if (!is_gateway_address(address))
    out.before += ", record " + std::to_string(x.position()) + ", partition "
                  + std::to_string(x.actor().partition());
  out.before += ", on node " + std::to_string(x.actor().node())
                + (x.actor().passive() ? ", not in memory" : "") + '\n'
                + (state.is_discarded() ? x.state() : state.dump(indent)) + '\n';
  return with_steps_and_timers(nodes::background_store_of(access), address, x.position(), style,
                               std::move(out));
}

} // namespace touchline::reports
