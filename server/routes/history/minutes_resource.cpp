#include "server/routes/history/minutes_resource.hpp"

#include "messages/league/privacy/disclosure.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/front/http/common_phrases.hpp"
#include "nodes/front/http/percent_encoding.hpp"
#include "nodes/front/http/problem.hpp"
#include "server/history/known_seasons.hpp"
#include "server/history/minute_book.hpp"
#include "server/routes/history/history_services.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <charconv>

namespace touchline::front {

namespace {

using nlohmann::json;

template <class Number>
bool read_number(const std::string& text, Number& out) {
  const auto* end = text.data() + text.size();
  auto [stop, failed] = std::from_chars(text.data(), end, out);
  return failed == std::errc{} && stop == end && out > 0;
}

/// A place is written as POSITION-INDEX.
bool read_minute_place(const std::string& text, nodes::minute_place& out) {
  const auto dash = text.find('-');
  if (dash == std::string::npos || !read_number(text.substr(0, dash), out.position))
    return false;
  const auto index = text.substr(dash + 1);
  return index == "0" || read_number(index, out.index);
}

tl::expected<nodes::minute_filter, problem> read_filter(const http_request& request) {
  auto parameters = query_parameters(request.query);
  if (!parameters)
    return tl::unexpected{wrong(INVALID_ARGUMENT, "The URL's query string cannot be decoded.")};
  nodes::minute_filter out;
  for (auto& [name, value] : *parameters) {
    if (name == "after") {
      if (!read_minute_place(value, out.before))
        return tl::unexpected{
          wrong(INVALID_ARGUMENT,
                "The parameter after must be the value of next from the previous page.", name)};
      continue;
    }
    auto known = true;
    auto right = true;
    if (name == "team")
      out.team = value;
    else if (name == "match")
      right = read_number(value, out.match);
    else if (name == "before")
      right = read_number(value, out.before.position);
    else if (name == "limit")
      right = read_number(value, out.limit) && out.limit <= nodes::max_minutes;
    else
      known = false;
    if (!known)
      return tl::unexpected{wrong(INVALID_ARGUMENT,
                                  "Unknown parameter " + excerpt(name)
                                    + ". The parameters are match, team, after, before and limit.",
                                  excerpt(name))};
    if (!right)
      return tl::unexpected{
        wrong(INVALID_ARGUMENT,
              name == "limit"
                ? "The limit must be a number from 1 to " + std::to_string(nodes::max_minutes) + '.'
                : "The parameter " + name + " must be a positive number.",
              name)};
  }
  return out;
}

/// Filters an entry for a reader who is not one of the league's administrators.
void filter_minute(const Grant& who, std::string_view pyramid, const publication& rules,
                   nodes::minute& entry) {
  const bool is_own = std::ranges::any_of(
    entry.teams, [&](const std::string& team) { return acts_for(who, pyramid, team); });
  entry.by.Clear();
  entry.text = without_struck(entry.text, rules.people);
  entry.reason = entry.has_private_reason && !is_own ? std::string{}
                                                     : without_struck(entry.reason, rules.people);
}

} // namespace

http_response list_minutes(const http_request& request, const std::string& league,
                           const std::string& season, const Grant& holder, const publication& rules,
                           nodes::history_reader& reader) {
  auto wanted = read_filter(request);
  if (!wanted)
    return response_of(wanted.error());
  const auto address = "fixture-manager/" + league + '/' + season;
  auto exists = nodes::has_season(reader.store(), address);
  if (exists && !*exists)
    return response_of(wrong(
      NOT_FOUND, phrase("route.season-not-found", "{division, division} has no {season} season.",
                        {{"division", excerpt(league)}, {"season", excerpt(season)}})));
  auto minutes
    = exists ? nodes::read_minutes(reader, address, *wanted) : tl::unexpected{exists.error()};
  const bool is_filtered = !sees_all(holder, pyramid_of(league));
  if (!minutes || (is_filtered && !rules.knows_struck))
    return response_of(wrong(UNAVAILABLE, records_unavailable()));
  json out{{"league", league}, {"season", season}, {"minutes", json::array()}, {"next", nullptr}};
  if (const auto& next = minutes->next)
    out["next"] = std::to_string(next->position) + '-' + std::to_string(next->index);
  for (auto& x : minutes->minutes) {
    if (is_filtered)
      filter_minute(holder, pyramid_of(league), rules, x);
    out["minutes"].push_back({{"position", x.position},
                              {"time_ms", x.handled_ms},
                              {"by", x.by.account()},
                              {"text", x.text},
                              {"reason", x.reason},
                              {"match", x.match},
                              {"teams", x.teams}});
  }
  return history_response(out, request);
}

} // namespace touchline::front
