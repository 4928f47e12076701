#include "nodes/front/operations/flow_resource.hpp"

#include "nodes/front/http/common_phrases.hpp"
#include "nodes/front/http/json_response.hpp"
#include "nodes/front/http/problem.hpp"
#include "nodes/records/stored_flows.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <limits>
#include <vector>

namespace touchline::front {

namespace {

using nlohmann::json;

json to_json(const nodes::flow_story& story, int64_t now_ms) {
  const auto& x = story.summary;
  json out{{"id", x.id},
           {"message", x.message},
           {"state", std::string{nodes::name_of(x.state_at(now_ms))}},
           {"began_ms", x.began_ms},
           {"ended_ms", x.ended_ms},
           {"deadline_ms", x.deadline_ms},
           {"handled", x.handled},
           {"parts", x.parts},
           {"waits_for", json::array()},
           {"lost", json::array()},
           {"steps", json::array()}};
  for (auto& step : x.open) {
    out["waits_for"].push_back(
      {{"message", step.message}, {"to", step.to}, {"dead_letter", step.dead_letter}});
    if (step.is_workflow)
      out["waits_for"].back()["workflow"] = true;
  }
  for (auto& step : x.lost)
    out["lost"].push_back(
      {{"message", step.message}, {"to", step.to}, {"dead_letter", step.dead_letter}});
  for (auto& step : story.steps)
    out["steps"].push_back({{"message", step.message},
                            {"at", step.at},
                            {"from", step.from},
                            {"cause", step.cause},
                            {"handled_ms", step.handled_ms},
                            {"node", step.node},
                            {"dead_letter", step.dead_letter}});
  return out;
}

/// Without what its reader does not see. What a hidden step caused was caused by what caused that.
nodes::flow_story shown(const nodes::flow_story& whole,
                        const std::function<bool(const std::string&)>& is_shown) {
  constexpr auto nothing = std::numeric_limits<size_t>::max();
  nodes::flow_story out{whole.summary, {}};
  std::vector<size_t> places(whole.steps.size(), nothing);
  for (size_t i = 0; i < whole.steps.size(); ++i) {
    const auto& step = whole.steps[i];
    auto cause = step.cause < i ? places[step.cause] : nothing;
    if (!is_shown(step.at)) {
      places[i] = cause;
      continue;
    }
    places[i] = out.steps.size();
    auto& seen = out.steps.emplace_back(step);
    seen.cause = cause == nothing ? places[i] : cause;
    if (!seen.from.empty() && !is_shown(seen.from))
      seen.from.clear();
  }
  auto& x = out.summary;
  x.handled -= std::min<uint64_t>(x.handled, whole.steps.size() - out.steps.size());
  std::erase_if(x.open, [&](auto& step) { return !is_shown(step.to); });
  std::erase_if(x.lost, [&](auto& step) { return !is_shown(step.to); });
  return out;
}

} // namespace

http_response flow_response(nodes::league_access& access, const std::string& id, int64_t now_ms,
                            const std::function<bool(const std::string&)>& is_shown) {
  auto whole = nodes::read_flow(access.store(), id);
  // Steps may be acknowledged but not yet in the store. A completed flow has no further ones.
  if (whole && (whole->steps.empty() || !whole->summary.open.empty())) {
    if (const auto written = access.wait_for_all(); !written)
      return response_of(problem_of(written.error()));
    whole = nodes::read_flow(access.store(), id);
  }
  if (!whole && whole.error().code == storage::error_code::too_large)
    return response_of(wrong(INVALID_ARGUMENT, "This flow has more than "
                                                 + std::to_string(nodes::max_flow_steps)
                                                 + " steps, which is too many to show."));
  if (!whole)
    return response_of(wrong(UNAVAILABLE, records_unavailable()));
  const auto story = shown(*whole, is_shown);
  if (story.steps.empty() && story.summary.open.empty() && story.summary.lost.empty())
    return response_of(wrong(NOT_FOUND, nodes::no_such_flow(id)));
  return json_response(to_json(story, now_ms));
}

} // namespace touchline::front
