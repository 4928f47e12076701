#include "server/imports/stored_seasons.hpp"

#include "actors/league/season_rules.hpp"
#include "league/files/season_label.hpp"
#include "server/imports/import_teams.hpp"
#include "server/imports/local_times.hpp"
#include "server/imports/planned_rows.hpp"
#include "server/shared/formats/schedule_phrases.hpp"
#include "server/shared/reads/known_seasons.hpp"

#include <algorithm>
#include <cstdlib>

namespace touchline::server {

stored_seasons::stored_seasons(entity_access& access, std::string league)
  : store_{access.stored()},
    league_{std::move(league)},
    reads_{access} {
  if (auto written = access.wait_for_kind("fixture-manager/" + league_); !written)
    failure_ = std::move(written.error());
  else if (auto keys = season_keys_of(store_, league_))
    keys_ = std::move(*keys);
  else
    failure_ = refusal{UNAVAILABLE, league_unreadable()};
  while (!keys_.empty() && !exists(keys_.back()))
    keys_.pop_back();
}

bool stored_seasons::exists(const std::string& season) {
  if (failure_)
    return false;
  const auto found = has_season(
    store_, std::string{"fixture-manager/"}.append(league_).append("/").append(season));
  if (!found)
    failure_ = refusal{UNAVAILABLE, league_unreadable()};
  return found.value_or(false);
}

bool stored_seasons::is_called(const std::string& name) {
  return !keys_.empty()
         && league::name_words(
              reads_.of_season<FixtureList, FixtureListGet>(league_, keys_.back()).league_name())
              == league::name_words(name);
}

void stored_seasons::read_around(int year) {
  // A file without dates is compared with the newest seasons.
  year = year == 0 ? league::latest_year : year;
  // A key that is not a year says nothing, so it follows the neighbouring years.
  const auto distance = [year](const std::string& key) {
    const auto label = league::parse_season_label(key.substr(0, 4));
    return label ? 2 * std::abs(label->start_year - year) : 3;
  };
  std::vector<std::string> keys{keys_.rbegin(), keys_.rend()};
  std::ranges::stable_sort(keys, {}, distance);
  size_t compared = 0;
  for (const auto& key : keys) {
    if (compared == max_compared_seasons)
      break;
    if (!exists(key))
      continue;
    ++compared;
    const auto list = reads_.of_season<FixtureList, FixtureListGet>(league_, key);
    if (nearest_.empty())
      time_zone_ = actors::time_zone_of(list.rules());
    nearest_.emplace_back(to_stored_season(list)).key = key;
  }
}

std::vector<league::plain_match> stored_seasons::matches_of(const league::season_file& file,
                                                            const import_choice& choice) {
  AliasList question;
  question.set_league(league_);
  const auto teams = league_teams({reads_.read<Aliases>(std::move(question)), {}, {}});
  const auto found = league::match_teams(file.teams, teams, choice.teams).teams;
  const auto key_of = [&](league::team_index team) {
    const auto& at = found[team];
    return at ? teams[*at].key : file.teams[team].key;
  };
  auto matches = file.matches;
  to_local_times(matches, time_zone_);
  std::vector<league::plain_match> out;
  out.reserve(matches.size());
  for (const auto& x : matches)
    out.push_back(to_plain_match(x, {key_of(x.home), key_of(x.away)}));
  return out;
}

tl::expected<bool, refusal> is_new_division(entity_access& access, const std::string& key) {
  const stored_seasons stored{access, key};
  if (const auto& failure = stored.failure())
    return tl::unexpected{*failure};
  return stored.is_empty();
}

} // namespace touchline::server
