#include "nodes/records/flow_json.hpp"

#include <nlohmann/json.hpp>

namespace touchline::nodes {

using nlohmann::json;

namespace {

json to_json(const open_step& x) {
  json out{{"message", x.message}, {"from", x.from},           {"to", x.to},
           {"id", x.id},           {"causation", x.causation}, {"deadline_ms", x.deadline_ms}};
  if (!x.dead_letter.empty())
    out["dead_letter"] = x.dead_letter;
  if (x.is_unanswered)
    out["unanswered"] = true;
  if (x.is_workflow)
    out["workflow"] = true;
  return out;
}

json to_json(const lost_step& x) {
  return {{"message", x.message}, {"to", x.to}, {"dead_letter", x.dead_letter}};
}

json to_json(const flow_summary& x, int64_t now_ms) {
  json out{{"id", x.id},
           {"flow", flow_name(x.message)},
           {"parts", x.parts},
           {"message", x.message},
           {"state", name_of(x.state_at(now_ms))},
           {"began_ms", x.began_ms},
           {"ended_ms", x.ended_ms},
           {"deadline_ms", x.deadline_ms},
           {"handled", x.handled},
           {"waits_for", json::array()},
           {"lost", json::array()}};
  for (auto& step : x.open)
    out["waits_for"].push_back(to_json(step));
  for (auto& step : x.lost)
    out["lost"].push_back(to_json(step));
  return out;
}

json to_json(const flow_counts& counts) {
  auto out = json::object();
  // An initializer list would build an array for each field, and there are hundreds of flows.
  for (auto& [name, x] : counts) {
    auto& count = out[name];
    count["completed"] = x.by_state[0];
    count["running"] = x.by_state[1];
    count["overdue"] = x.by_state[2];
    count["lost_a_step"] = x.lost;
  }
  return out;
}

} // namespace

json flow_json(const flow_story& story, int64_t now_ms) {
  auto out = to_json(story.summary, now_ms);
  out["steps"] = json::array();
  for (size_t i = 0; i < story.steps.size(); ++i) {
    const auto& x = story.steps[i];
    json step{{"step", i + 1},
              {"message", x.message},
              {"from", x.from},
              {"to", x.at},
              {"id", x.id},
              {"causation", x.causation},
              {"position", x.position},
              {"time_ms", x.handled_ms},
              {"node", x.node},
              {"depth", x.depth}};
    if (x.cause != i)
      step["caused_by"] = x.cause + 1;
    if (!x.dead_letter.empty())
      step["dead_letter"] = x.dead_letter;
    out["steps"].push_back(std::move(step));
  }
  return out;
}

json flows_json(const flow_page& page, int64_t now_ms) {
  json out{{"flows", json::array()}, {"next", nullptr}};
  out["counts"] = to_json(page.counts);
  if (!page.warning.empty())
    out["warning"] = page.warning;
  for (const auto& x : page.flows)
    out["flows"].push_back(to_json(x, now_ms));
  if (page.next)
    out["next"] = page.next->text();
  return out;
}

} // namespace touchline::nodes
