#include "server/routes/seasons/fixture_draft.hpp"

#include "league/timetable/draft_text.hpp"
#include "messages/league/values.hpp"
#include "nodes/front/http/json_response.hpp"
#include "nodes/records/message_json.hpp"
#include "server/seasons/league_grounds.hpp"
#include "server/seasons/planned_league.hpp"
#include "server/seasons/wished_list.hpp"

#include <algorithm>
#include <chrono>

#include <nlohmann/json.hpp>

#include <sys/resource.h>

namespace touchline::front {

namespace {

using nlohmann::json;

tl::unexpected<problem> wrong_draft(phrase detail, std::string field = {}) {
  return tl::unexpected{wrong(INVALID_ARGUMENT, std::move(detail), std::move(field))};
}

json wishes_json(const nodes::drafted_list& made, const std::vector<size_t>& numbers) {
  json out = json::array();
  for (auto number : numbers) {
    const auto& x = made.wishes.wishes[number];
    out.push_back({{"line", x.line}, {"wish", x.text}, {"must", x.must}});
  }
  return out;
}

json unmet_json(const nodes::drafted_list& made) {
  json out = json::array();
  for (auto& x : made.draft.unmet) {
    auto one = wishes_json(made, {x.wish}).front();
    one["matches"] = json::array();
    for (auto place : x.matches)
      one["matches"].push_back(made.numbers[place]);
    one["instead"] = wishes_json(made, x.instead);
    out.push_back(std::move(one));
  }
  return out;
}

} // namespace

void lower_search_priority() {
  constexpr int modest = 10;
  ::setpriority(PRIO_PROCESS, 0, modest);
}

tl::expected<draft_request, problem> read_draft_request(const http_request& request) {
  auto body = json::parse(request.body, nullptr, false);
  if (!body.is_object())
    return wrong_draft("The request body must be a JSON object, such as {\"wishes\": \"twelve "
                       "clubs, Saturdays at three, from 5 September\"}.");
  draft_request out;
  for (auto& [name, value] : body.items()) {
    if (name == "wishes" && value.is_string())
      out.wishes = value.get<std::string>();
    else if (name == "teams" && value.is_array()
             && std::ranges::all_of(value, [](auto& x) { return x.is_string(); }))
      out.teams = value.get<std::vector<std::string>>();
    else if (name == "seed" && value.is_number_unsigned())
      out.seed = value.get<uint64_t>();
    else if (name == "seconds" && value.is_number_unsigned() && value >= 1
             && value <= max_draft_seconds)
      out.seconds = value.get<uint64_t>();
    else
      return wrong_draft("A draft request needs \"wishes\" (text). It may also have \"teams\" (a "
                         "list of names), \"seed\" (a whole number) and \"seconds\" (1 to "
                           + std::to_string(max_draft_seconds) + ").",
                         name);
  }
  if (out.wishes.empty())
    return wrong_draft(phrase("route.no-scheduling-rules", "Enter at least one scheduling rule."),
                       "wishes");
  return out;
}

http_response run_draft(nodes::league_access& league, const std::string& key,
                        const std::string& season, const draft_request& asked) {
  lower_search_priority();
  auto about = nodes::read_wished_season(league, key, season);
  if (!about)
    return response_of(problem_of(about.error()));
  if (!asked.teams.empty())
    about->teams = asked.teams;
  timetable::draft_options how;
  how.seed = asked.seed;
  how.steps = asked.seconds * timetable::draft_steps_a_second;
  const auto today = nodes::today_in(about->time_zone);
  auto made = nodes::draft_list(asked.wishes, *about, today, how);
  if (!made)
    return response_of(wrong_draft(made.error(), "wishes").value());
  return json_response(json{{"list", nodes::to_json(made->list)},
                            {"playable", timetable::is_playable(made->wishes, made->draft)},
                            {"unmet", unmet_json(*made)},
                            {"contradiction", wishes_json(*made, made->draft.contradiction)},
                            {"report", timetable::report_text(made->wishes, made->draft)}});
}

} // namespace touchline::front
