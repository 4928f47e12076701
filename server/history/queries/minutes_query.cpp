#include "messages/league/field_names.hpp"
#include "messages/league/pyramid.hpp"
#include "server/history/minute_book.hpp"
#include "server/history/queries/history_queries.hpp"
#include "server/history/queries/history_services.hpp"
#include "server/shared/reads/known_seasons.hpp"
#include "touchline/http_problem.hpp"

#include <algorithm>
#include <charconv>

namespace touchline::server {

namespace {

/// A place is written as POSITION-INDEX.
bool read_minute_place(const std::string& text, minute_place& out) {
  const auto* end = text.data() + text.size();
  const auto [dash, failure] = std::from_chars(text.data(), end, out.position);
  return failure == std::errc{} && out.position > 0 && *dash == '-'
         && std::from_chars(dash + 1, end, out.index) == std::from_chars_result{end, {}};
}

tl::expected<minute_filter, refusal> minute_filter_of(const MinutesGet& asked,
                                                      const league_query& query) {
  minute_filter out{
    asked.match(), asked.team(), {asked.before()}, asked.has_limit() ? asked.limit() : max_minutes};
  if (asked.has_after() && !read_minute_place(asked.after(), out.before))
    return query.invalid("after",
                         "The parameter after must be the value of next from the previous page.");
  if (out.limit == 0 || out.limit > max_minutes)
    return query.invalid("limit", "The limit must be a number from 1 to "
                                    + std::to_string(max_minutes) + '.');
  return check_positive_numbers(asked, query).map([&out] { return out; });
}

/// Filters an entry for a reader who is not one of the league's administrators.
void filter_minute(const Grant& who, std::string_view pyramid, const publication& rules,
                   minute& entry) {
  const bool is_own = std::ranges::any_of(
    entry.teams, [&](const std::string& team) { return acts_for(who, pyramid, team); });
  entry.by.Clear();
  entry.text = without_struck(entry.text, rules.people);
  entry.reason = entry.has_private_reason && !is_own ? std::string{}
                                                     : without_struck(entry.reason, rules.people);
}

} // namespace

query_result<MinutesGet> list_minutes(const MinutesGet& asked, const league_query& query) {
  constexpr unsigned bad_request = 400;
  if (const auto why = check_key(field_names::season_key, asked.season()))
    return query.current.reject({bad_request, INVALID_ARGUMENT, *why, "season"});
  const auto wanted = minute_filter_of(asked, query);
  if (!wanted)
    return tl::unexpected{wanted.error()};
  const auto address = "fixture-manager/" + asked.league() + '/' + asked.season();
  if (const auto written = query.access.wait_for(address); !written)
    return tl::unexpected{written.error()};
  auto& reader = query.services.get<history_services>().minutes;
  const auto exists = has_season(reader.store(), address);
  if (exists && !*exists)
    return refuse(NOT_FOUND,
                  phrase("route.season-not-found", "{division, division} has no {season} season.",
                         {{"division", asked.league()}, {"season", asked.season()}}));
  if (!exists)
    return refuse(UNAVAILABLE, records_unavailable());
  auto page = read_minutes(reader, address, *wanted);
  const std::string pyramid{pyramid_of(asked.league())};
  const auto rules = query.services.published.wait_for_league(pyramid);
  const bool is_filtered = !sees_all(query.who, pyramid);
  if (!page || (is_filtered && !rules.knows_struck))
    return refuse(UNAVAILABLE, records_unavailable());
  Minutes out;
  out.set_league(asked.league());
  out.set_season(asked.season());
  if (const auto& next = page->next)
    out.set_next(std::to_string(next->position) + '-' + std::to_string(next->index));
  for (auto& x : page->minutes) {
    if (is_filtered)
      filter_minute(query.who, pyramid, rules, x);
    auto& entry = *out.add_minutes();
    entry.set_position(x.position);
    entry.set_time_ms(x.handled_ms);
    entry.set_by(x.by.account());
    entry.set_text(x.text);
    entry.set_reason(x.reason);
    entry.set_match(x.match);
    entry.mutable_teams()->Assign(x.teams.begin(), x.teams.end());
  }
  return out;
}

} // namespace touchline::server
