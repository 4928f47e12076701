#include "nodes/front/operations/flow_resource.hpp"

#include "messages/runtime/text.hpp"
#include "nodes/front/http/common_phrases.hpp"
#include "nodes/front/http/problem.hpp"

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
  for (auto& step : x.open)
    out["waits_for"].push_back(
      {{"message", step.message}, {"to", step.to}, {"dead_letter", step.dead_letter}});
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

http_response flow_resource::get(const std::string& id, std::chrono::steady_clock::time_point asked,
                                 int64_t now_ms,
                                 const std::function<bool(const std::string&)>& is_shown) {
  problem why;
  auto* known = known_.find(id);
  if (!known || now_ms - known->read_ms >= flow_memory_ms
      || (!known->is_found() && asked >= known->begun)) {
    auto begun = std::chrono::steady_clock::now();
    auto story = nodes::read_flow(store_, id);
    if (!story) {
      why.code = UNAVAILABLE;
      why.detail = records_unavailable();
      return response_of(why);
    }
    known = &known_.put(id, {std::move(*story), now_ms, begun});
  }
  auto story = shown(known->story, is_shown);
  if (story.steps.empty() && story.summary.open.empty() && story.summary.lost.empty()) {
    why.code = NOT_FOUND;
    why.detail = "There is no flow with the ID \"" + excerpt(id) + "\".";
    return response_of(why);
  }
  http_response out;
  out.body = to_json(story, now_ms).dump(-1, ' ', false, json::error_handler_t::replace);
  out.set("Content-Type", "application/json");
  out.set("Cache-Control", "no-store");
  return out;
}

} // namespace touchline::front
