#include "league/season_file.hpp"

#include "league/cup_files/cup_layout.hpp"
#include "league/cup_files/cup_reader.hpp"
#include "league/file_errors.hpp"
#include "league/files/competition_stages.hpp"
#include "league/files/football_json.hpp"
#include "league/files/misspelling.hpp"
#include "league/files/season_naming.hpp"
#include "league/files/season_source.hpp"
#include "league/files/written_score.hpp"
#include "league/season_label.hpp"

#include <algorithm>
#include <array>
#include <cstdio>
#include <map>
#include <set>
#include <span>
#include <utility>

namespace touchline::league {

namespace {

// Oddities beyond this many are counted, not told.
constexpr std::size_t most_notes = 100;

// So many cancelled fixtures against different teams make an expulsion; a single one is a match
// that was never made up.
constexpr std::size_t fewest_cancelled = 3;

// Nobody meets more often in a season.
constexpr std::size_t most_meetings = 4;

template <class Test>
std::optional<team_index> first_of(const std::vector<season_team>& teams, const Test& test) {
  const auto found = std::find_if(teams.begin(), teams.end(), test);
  if (found == teams.end())
    return std::nullopt;
  return static_cast<team_index>(found - teams.begin());
}

// The one team that passes the test; none if several do.
template <class Test>
std::optional<team_index> only_of(const std::vector<season_team>& teams, const Test& test) {
  return std::count_if(teams.begin(), teams.end(), test) == 1 ? first_of(teams, test)
                                                              : std::nullopt;
}

// The season that the name gives, or else the file's name, or else the dates.
season_label season_of(std::optional<season_label> named, const file_name_parts& file,
                       std::span<const calendar_date> dates) {
  if (named || file.season)
    return named ? *named : *file.season;
  int first = 0;
  int last = 0;
  for (const auto& date : dates)
    if (date) {
      first = first == 0 ? date.year : std::min(first, date.year);
      last = std::max(last, date.year);
    }
  return label_of_years(first, last);
}

// Builds a season_file step by step; each step leaves the first error and the later ones do nothing
// then.
class season_builder {
public:
  season_builder(std::string_view name, std::string_view file_name, std::vector<named_match> league,
                 std::vector<named_match> play_offs, bool is_part, const season_source& source)
    : is_part_{is_part},
      meetings_{source.meetings},
      file_{split_file_name(file_name)},
      league_{std::move(league)},
      play_offs_{std::move(play_offs)} {
    const auto [title, label] = split_league_name(trimmed(name));
    season_.league = title;
    season_.league_key = slug(title, "league");
    label_ = label;
    season_.exported = source.exported;
  }

  tl::expected<season_file, import_error> build() {
    usual_
      = std::clamp<std::size_t>(std::max(usual_meetings(league_), meetings_), 2, most_meetings);
    name_teams();
    if (!error_)
      place_matches();
    if (!error_)
      place_play_offs();
    if (error_)
      return tl::unexpected{std::move(*error_)};
    if (season_.exported.empty())
      find_expelled();
    tell_similar_names();
    find_meetings();
    finish_label();
    tell_hidden_notes();
    return std::move(season_);
  }

private:
  void fail(import_code code, const phrase& what) {
    if (!error_)
      error_ = import_error{code, in_file(file_.base, what), 0, 0};
  }

  void leave_out(import_code code, const phrase& what, const named_match& at) {
    const auto place = place_phrase(at.match.place);
    season_.left_out.push_back(
      {code, in_file(file_.base, place, what), at.match.number, 0, place, what});
  }

  void note(phrase sentence) {
    if (season_.notes.size() < most_notes)
      season_.notes.push_back(std::move(sentence));
    else
      ++hidden_notes_;
  }

  void tell_hidden_notes() {
    if (hidden_notes_ > 0)
      season_.notes.push_back(
        phrase("file.more-notes",
               "{count, plural, one {# more note is} other {# more notes are}} not shown.",
               {{"count", hidden_notes_}}));
  }

  // ---- Teams ----

  std::size_t place_of(const std::string& name, const std::string& key) {
    const auto [found, is_new] = place_of_name_.try_emplace(name, names_.size());
    if (is_new)
      names_.push_back(name);
    if (!key.empty())
      key_of_name_[name] = key;
    return found->second;
  }

  void name_teams() {
    std::vector<named_fixture> fixtures;
    fixtures.reserve(league_.size());
    for (const auto& match : league_) {
      const auto home = place_of(match.home, match.home_key);
      fixtures.emplace_back(home, place_of(match.away, match.away_key));
      if (names_.size() > max_names) {
        fail(import_code::too_many, too_many_teams(max_names, false));
        return;
      }
    }
    const auto club_of = reconcile_names(names_, fixtures);
    std::vector<std::optional<team_index>> team_of_club(names_.size());
    for (std::size_t name = 0; name < names_.size(); ++name) {
      auto& team = team_of_club[club_of[name]];
      if (!team) {
        team = static_cast<team_index>(season_.teams.size());
        season_.teams.push_back({names_[club_of[name]], {}, {}});
      }
      team_of_name_[names_[name]] = *team;
      add_alias(*team, names_[name]);
    }
    if (season_.teams.size() > max_teams)
      fail(import_code::too_many, too_many_teams(season_.teams.size(), true));
    make_keys();
  }

  static phrase too_many_teams(std::size_t count, bool is_exact) {
    return phrase(
      "file.too-many-teams",
      "The file has {exact, select, true {{count}} other {more than {count}}} teams. A division "
      "can have {least} to {most}.",
      {{"exact", is_exact}, {"count", count}, {"least", min_teams}, {"most", max_teams}});
  }

  void add_alias(team_index team, const std::string& name) {
    auto& into = season_.teams[team];
    if (name == into.name)
      return;
    into.aliases.push_back(name);
    note(phrase("file.other-spelling", "{name} is treated as another spelling of {team}.",
                {{"name", in_quotes(name)}, {"team", in_quotes(into.name)}}));
  }

  void tell_similar_names() {
    const auto& teams = season_.teams;
    for (std::size_t a = 0; a < teams.size(); ++a)
      for (std::size_t b = 0; b < a; ++b)
        if (!hosted_.contains({a, b}) && !hosted_.contains({b, a})
            && may_be_misspelt(teams[a].name, teams[b].name))
          note(phrase("file.similar-names",
                      "{first} and {second} are treated as two teams. If they are the same team, "
                      "spell the name the same way throughout.",
                      {{"first", in_quotes(teams[b].name)}, {"second", in_quotes(teams[a].name)}}));
  }

  void make_keys() {
    std::set<std::string> used;
    for (auto& team : season_.teams) {
      const auto known = key_of_name_.find(team.name);
      const auto key = known == key_of_name_.end() ? team_key(team.name) : known->second;
      team.key = key;
      for (auto copy = 2; !used.insert(team.key).second; ++copy)
        team.key = key + "-" + std::to_string(copy);
    }
  }

  // ---- Matches ----

  void place_matches() {
    for (auto& named : league_) {
      named.match.home = team_of_name_.at(named.home);
      named.match.away = team_of_name_.at(named.away);
      hosted_.emplace(named.match.home, named.match.away);
    }
    std::map<std::pair<team_index, team_index>, std::vector<std::size_t>> met;
    for (auto& named : league_) {
      auto& match = named.match;
      auto& before = met[std::minmax(match.home, match.away)];
      if (!before.empty() && is_told_before(before, named))
        continue;
      before.push_back(season_.matches.size());
      season_.matches.push_back(std::move(match));
    }
    for (const auto& match : season_.matches)
      if (match.awarded_level())
        note(
          phrase("file.awarded-level",
                 "Match {number} was awarded, but its score is level. It counts as a win for the "
                 "away team, {team}, because the home team is responsible for its ground.",
                 {{"number", match.number}, {"team", in_quotes(season_.teams[match.away].name)}}));
    // A replay takes the place of the match that it replaces; the file's order comes back here.
    std::sort(season_.matches.begin(), season_.matches.end(),
              [](const auto& a, const auto& b) { return a.number < b.number; });
  }

  // Whether a match is one that stands in the file before. `before` are the matches of the two
  // teams.
  bool is_told_before(const std::vector<std::size_t>& before, named_match& again) {
    const auto at_home
      = [&](std::size_t place) { return season_.matches[place].home == again.match.home; };
    const auto hosted
      = static_cast<std::size_t>(std::count_if(before.begin(), before.end(), at_home));
    if (hosted == 0)
      return false;
    // A league's own list has its replays, and a divided league its further meetings.
    if (!season_.exported.empty() || again.match.split_part > 0) {
      const auto same = std::ranges::find_if(before, [&](std::size_t place) {
        return at_home(place) && again.match.date && is_on_one_day(place, again);
      });
      return same != before.end() && settle_twice(season_.matches[*same], again, before.size());
    }
    const auto first = std::find_if(before.begin(), before.end(), at_home);
    // Where every two teams meet more often than twice, hosts have the same guests again.
    if (usual_ > 2 && before.size() < usual_ + usual_ % 2 && !is_on_one_day(*first, again))
      return is_replaced(season_.matches[*first], again);
    return settle_twice(season_.matches[*first], again, before.size());
  }

  static bool is_off(const season_match& match) {
    return match.status != match_status::none && !match.counts();
  }

  bool is_on_one_day(std::size_t first, const named_match& again) const {
    return season_.matches[first].date == again.match.date;
  }

  // A match that did not take place, and its new day.
  bool is_replaced(season_match& first, named_match& again) {
    if (!is_off(first) || is_off(again.match))
      return false;
    take(first, again, true);
    return true;
  }

  void take(season_match& first, named_match& again, bool takes_second) {
    const auto dropped = takes_second ? first.number : again.match.number;
    const auto kept = takes_second ? again.match.number : first.number;
    note(
      phrase("file.replaced-match",
             "Match {dropped} ({home} v {away}) has no result and is skipped, because match {kept} "
             "is the same fixture.",
             {{"dropped", dropped}, {"home", again.home}, {"away", again.away}, {"kept", kept}}));
    if (takes_second)
      first = std::move(again.match);
  }

  // The same fixture again, where it should be there once.
  bool settle_twice(season_match& first, named_match& again, std::size_t meetings) {
    auto& second = again.match;
    const auto same_plan = first.date == second.date && first.status == second.status;
    if (first.counts() != second.counts()
        || (!first.counts() && (is_off(first) || is_off(second) || same_plan))) {
      take(first, again, second.counts() || (!first.counts() && is_off(first) && !same_plan));
      return true;
    }
    if (first.counts() && first.full_time == second.full_time && first.date != second.date) {
      note(phrase("file.repeated-result",
                  "Match {number} ({home} v {away}) repeats match {first}, with the same score on "
                  "a different date. It counts once.",
                  {{"number", second.number},
                   {"home", again.home},
                   {"away", again.away},
                   {"first", first.number}}));
      first = std::move(second);
      return true;
    }
    // Both meetings were at one ground.
    if (first.counts() && meetings < 2 && first.date != second.date
        && !hosted_.contains({second.away, second.home}))
      return false;
    leave_out(import_code::duplicate_fixture,
              phrase("file.duplicate-fixture",
                     "{home} v {away} is already listed as match {first}. List a fixture again "
                     "only if it was not played the first time.",
                     {{"home", again.home}, {"away", again.away}, {"first", first.number}}),
              again);
    return true;
  }

  void place_play_offs() {
    for (auto& named : play_offs_) {
      const auto home = index_of(named.home);
      const auto away = index_of(named.away);
      if (!home || !away)
        return fail(import_code::too_many, phrase("file.too-many-guests",
                                                  "The play-offs include more than {most} teams "
                                                  "from other divisions. Remove those matches.",
                                                  {{"most", max_teams}}));
      named.match.home = *home;
      named.match.away = *away;
      season_.play_offs.push_back(std::move(named.match));
    }
  }

  std::optional<team_index> index_of(const std::string& name) {
    if (const auto known = team_of_name_.find(name); known != team_of_name_.end())
      return known->second;
    const auto words = telling_words(name);
    for (std::size_t team = 0; team < season_.teams.size(); ++team)
      if (telling_words(season_.teams[team].name) == words)
        return static_cast<team_index>(team);
    auto& guests = season_.guests;
    auto guest = std::find(guests.begin(), guests.end(), name);
    if (guest == guests.end() && guests.size() == max_teams)
      return std::nullopt;
    if (guest == guests.end())
      guest = guests.insert(guests.end(), name);
    return static_cast<team_index>(season_.teams.size()
                                   + static_cast<std::size_t>(guest - guests.begin()));
  }

  // ---- What the whole tells ----

  void find_expelled() {
    std::array<std::size_t, max_teams> fixtures{};
    std::array<std::size_t, max_teams> struck{};
    std::size_t all_struck = 0;
    auto has_begun = false;
    for (const auto& match : season_.matches) {
      const auto is_struck
        = match.status == match_status::cancelled || match.status == match_status::annulled;
      has_begun = has_begun || match.counts();
      all_struck += is_struck ? 1 : 0;
      for (const auto team : {match.home, match.away}) {
        ++fixtures[team];
        struck[team] += is_struck ? 1 : 0;
      }
    }
    for (std::size_t team = 0; team < season_.teams.size(); ++team) {
      const auto whole_season = struck[team] == fixtures[team];
      const auto rest_of_it
        = struck[team] >= fewest_cancelled && struck[team] == all_struck && !waits(team);
      if (has_begun && (whole_season || rest_of_it)) {
        season_.expelled.push_back(static_cast<team_index>(team));
        note(phrase("file.expelled",
                    "{team} is treated as expelled, because its fixtures were cancelled while the "
                    "other teams played on.",
                    {{"team", in_quotes(season_.teams[team].name)}}));
      }
    }
  }

  // Whether a team has a match ahead that nobody has called off.
  bool waits(std::size_t team) const {
    return std::any_of(
      season_.matches.begin(), season_.matches.end(), [&](const season_match& match) {
        const auto is_struck
          = match.status == match_status::cancelled || match.status == match_status::annulled;
        return (match.home == team || match.away == team) && !match.counts() && !is_struck;
      });
  }

  // Who meets least often says when the season can be over. Where everybody has met three times,
  // the league mostly splits then, and goes on.
  void find_meetings() {
    const auto is_divided
      = std::ranges::any_of(season_.matches, [](auto& x) { return x.split_part > 0; });
    if (meetings_ > 0 && !is_divided) {
      season_.meetings = meetings_;
      return;
    }
    const auto teams = season_.teams.size();
    std::map<std::pair<team_index, team_index>, std::size_t> met;
    for (const auto& match : season_.matches)
      ++met[std::minmax(match.home, match.away)];
    const auto pairs = teams * (teams - 1) / 2;
    if (met.size() < pairs || pairs == 0)
      return;
    const auto least = std::min_element(met.begin(), met.end(), [](const auto& a, const auto& b) {
                         return a.second < b.second;
                       })->second;
    if (is_divided) {
      season_.meetings = std::min(least, most_meetings);
      return;
    }
    const auto splits = least == 3 && season_.matches.size() == 3 * pairs;
    season_.meetings = std::clamp<std::size_t>(splits                                ? 4
                                               : least == 2 && goes_round_again(met) ? 3
                                                                                     : least,
                                               is_part_ ? 1 : 2, most_meetings);
  }

  // Whether everybody plays everybody a third time: a league that was divided goes on within its
  // parts, and a few replays are no round.
  bool goes_round_again(const std::map<std::pair<team_index, team_index>, std::size_t>& met) const {
    std::vector<std::set<team_index>> again(season_.teams.size());
    std::size_t pairs = 0;
    for (const auto& [pair, count] : met)
      if (count > 2) {
        again[pair.first].insert({pair.first, pair.second});
        again[pair.second].insert({pair.first, pair.second});
        ++pairs;
      }
    constexpr std::size_t smallest_part = 3;
    const auto is_divided = [&again](const std::set<team_index>& part) {
      return part.empty()
             || (part.size() >= smallest_part
                 && std::all_of(part.begin(), part.end(),
                                [&](team_index team) { return again[team] == part; }));
    };
    return pairs >= season_.teams.size() / 2
           && !std::all_of(again.begin(), again.end(), is_divided);
  }

  void finish_label() {
    std::vector<calendar_date> dates;
    std::ranges::transform(season_.matches, std::back_inserter(dates), &season_match::date);
    label_ = season_of(label_, file_, dates);
    season_.season = label_->text;
    season_.start_year = label_->start_year;
    season_.country
      = file_.country.empty() ? std::string{country_of_league(season_.league)} : file_.country;
    season_.tier = file_.tier ? *file_.tier : tier_of_league(season_.league);
  }

  bool is_part_;         // a group or half a season, in which everybody may meet once
  std::size_t meetings_; // as somebody has said it, or 0
  file_name_parts file_;
  std::optional<season_label> label_;
  std::vector<named_match> league_;
  std::vector<named_match> play_offs_;
  std::vector<std::string> names_; // every spelling of the league stage, in the order of the file
  std::map<std::string, std::size_t> place_of_name_;
  std::map<std::string, std::string> key_of_name_;
  std::set<std::pair<team_index, team_index>> hosted_; // who has whom as guests
  std::map<std::string, team_index> team_of_name_;
  std::size_t hidden_notes_ = 0;
  std::size_t usual_ = 2;
  season_file season_;
  std::optional<import_error> error_;
};

// Tells the leagues and seasons of a file apart, and builds each.
class source_reader {
public:
  source_reader(season_source source, std::string_view file_name, interpretation& how)
    : how_{how},
      source_{std::move(source)},
      file_name_{file_name},
      file_{split_file_name(file_name)} {}

  tl::expected<std::vector<season_file>, import_error> read() {
    if (source_.matches.size() > max_season_matches)
      return fail(import_code::too_many,
                  phrase("file.too-many-matches",
                         "The file has more than {most} matches, the limit for a division of "
                         "{teams} teams with play-offs. Split it into smaller files.",
                         {{"most", max_season_matches}, {"teams", max_teams}}));
    leave_out_byes();
    leave_out_lone_teams();
    if (source_.matches.empty() && !source_.is_exported_cup)
      return nothing_left();
    // Who was awarded a match has won it, with or without goals.
    for (auto& x : source_.matches)
      if (x.match.status == match_status::awarded && x.match.awarded_to != award::by_goals
          && !x.match.full_time)
        x.match.full_time = score{};
    std::vector<std::pair<std::string, std::vector<named_match>>> seasons;
    for (auto& match : source_.matches) {
      const auto name = name_of(match);
      auto at = std::find_if(seasons.begin(), seasons.end(),
                             [&](const auto& season) { return season.first == name; });
      if (at == seasons.end())
        at = seasons.insert(at, {name, {}});
      at->second.push_back(std::move(match));
    }
    // A cup has no matches until its first draw.
    if (seasons.empty())
      seasons.emplace_back(source_.name, std::vector<named_match>{});
    is_only_competition_ = seasons.size() == 1;
    for (auto& [said, matches] : seasons) {
      const auto name = with_both_years(said, matches);
      auto refused = build(name, std::move(matches), unpaired_of(said));
      // A cup that cannot be read does not hold up the league matches around it.
      if (refused && refused->code == import_code::not_a_league && seasons.size() > 1)
        source_.notes.push_back(phrase("cup-file.skipped", "{name} is not imported. {problem}",
                                       {{"name", in_quotes(name)}, {"problem", refused->reason}}));
      else if (refused)
        return tl::unexpected{std::move(*refused)};
    }
    add_cups();
    if (built_.empty())
      return fail(import_code::not_a_league, source_.notes.back());
    auto& first = built_.front();
    first.notes.insert(first.notes.begin(), source_.notes.begin(), source_.notes.end());
    first.left_out.insert(first.left_out.begin(), source_.left_out.begin(), source_.left_out.end());
    return std::move(built_);
  }

private:
  tl::unexpected<import_error> fail(import_code code, const phrase& what) const {
    return tl::unexpected{import_error{code, in_file(file_.base, what), 0, 0}};
  }

  void leave_out_byes() {
    std::map<std::string, std::vector<phrase>> places;
    std::erase_if(source_.matches, [&](const named_match& x) {
      // A team with a key is one, whatever it is called.
      if (!x.home_key.empty() || (!is_no_team(x.home) && !is_no_team(x.away)))
        return false;
      unpaired_.push_back(x);
      places[is_no_team(x.home) ? x.home : x.away].push_back(place_phrase(x.match.place));
      return true;
    });
    for (const auto& [name, list] : places)
      source_.notes.push_back(phrase(
        "file.not-a-team", "{name} is not a team, so no match is imported from {places, list}.",
        {{"name", in_quotes(name)}, {"places", list}}));
  }

  void leave_out_lone_teams() {
    std::erase_if(source_.matches, [this](const named_match& match) {
      if (name_words(match.home) != name_words(match.away))
        return false;
      const auto what
        = phrase("file.team-against-itself",
                 "{team} is both the home team and the away team. Correct one of the names.",
                 {{"team", in_quotes(match.home)}});
      const auto place = place_phrase(match.match.place);
      source_.left_out.push_back({import_code::team_against_itself,
                                  in_file(file_.base, place, what), match.match.number, 0, place,
                                  what});
      return true;
    });
  }

  tl::unexpected<import_error> nothing_left() const {
    if (!source_.left_out.empty())
      return tl::unexpected{source_.left_out.front()};
    return fail(import_code::too_few, phrase("file.no-matches", "The file contains no matches."));
  }

  // The league and season of a match: as it says itself, else as the file does.
  std::string name_of(const named_match& match) const {
    if (match.league.empty() && match.season.empty())
      return source_.name;
    const auto [title, label] = split_league_name(source_.name);
    auto name = match.league.empty() ? std::string{title} : match.league;
    const auto own = parse_season_label(match.season);
    // A column that says 2026 means the 2026-27 of the file's name.
    if (own && (!label || own->text.size() > 4 || own->start_year != label->start_year))
      name += ' ' + own->text;
    else if (label)
      name += ' ' + label->text;
    return name;
  }

  // A column that says 2023 means 2023-24 where the matches go on into the next year.
  static std::string with_both_years(const std::string& name,
                                     const std::vector<named_match>& matches) {
    const auto [title, label] = split_league_name(name);
    if (!label || label->text.size() > 4 || matches.empty() || matches.front().season.empty()
        || std::none_of(matches.begin(), matches.end(),
                        [&](const auto& x) { return x.match.date.year == label->start_year + 1; }))
      return name;
    return std::string{title} + ' ' + label_of_years(label->start_year, label->start_year + 1).text;
  }

  // Touchline's own lists are one league, and say which matches are play-offs.
  static season_parts own_parts(const std::vector<named_match>& matches) {
    season_parts parts;
    league_part league;
    for (std::size_t i = 0; i < matches.size(); ++i)
      (matches[i].match.is_play_off ? parts.play_offs : league.matches).push_back(i);
    if (!league.matches.empty())
      parts.leagues.push_back(std::move(league));
    return parts;
  }

  std::vector<named_match> unpaired_of(const std::string& name) const {
    std::vector<named_match> own;
    std::ranges::copy_if(unpaired_, std::back_inserter(own),
                         [&](const named_match& x) { return name_of(x) == name; });
    return own;
  }

  // A cup without its teams and matches.
  season_file named_cup(const std::string& name, const std::vector<named_match>& matches) const {
    const auto [title, label] = split_league_name(trimmed(name));
    std::vector<calendar_date> dates;
    dates.reserve(matches.size());
    for (const auto& x : matches)
      dates.push_back(x.match.date);
    auto season = season_of(label, file_, dates);
    season_file cup;
    cup.league = title;
    cup.league_key = slug(title, "cup");
    cup.season = std::move(season.text);
    cup.start_year = season.start_year;
    cup.exported = source_.exported;
    return cup;
  }

  std::optional<import_error> take_cup(tl::expected<season_file, import_error> cup) {
    if (cup) {
      cups_.push_back(std::move(*cup));
      return std::nullopt;
    }
    auto refused = fail(import_code::not_a_league, cup.error().message).value();
    refused.reason = cup.error().message;
    return refused;
  }

  // Cups follow the divisions, whose teams they share.
  void add_cups() {
    const auto is_one_division = !built_.empty() && std::ranges::all_of(built_, [this](auto& x) {
      return x.league_key == built_.front().league_key;
    });
    for (auto& cup : cups_) {
      auto layout = *cup.cup;
      if (is_one_division)
        layout.division = built_.front().league_key;
      cup.cup = std::make_shared<const cup_layout>(std::move(layout));
      built_.push_back(std::move(cup));
    }
  }

  std::optional<import_error> build(const std::string& name, std::vector<named_match> matches,
                                    const std::vector<named_match>& unpaired) {
    if (source_.is_exported_cup)
      return take_cup(read_exported_cup(matches, named_cup(name, matches)));
    auto [cup, parts] = source_.exported.empty()
                          ? find_stages(matches, unpaired, split_league_name(name).first, how_)
                          : competition_stages{std::nullopt, own_parts(matches)};
    if (cup) {
      // Without one of its matches, the rest of a cup would be misread.
      if (is_only_competition_ && !source_.left_out.empty())
        return source_.left_out.front();
      return take_cup(read_cup(std::move(*cup), named_cup(name, matches)));
    }
    for (const auto& [place, part] : parts.split)
      matches[place].match.split_part = part;
    if (parts.leagues.empty())
      return fail(import_code::too_few,
                  phrase("file.no-league-matches", "The file contains no league matches. At least "
                                                   "one match must count towards a table."))
        .value();
    const auto take = [&matches](const std::vector<std::size_t>& places) {
      std::vector<named_match> taken;
      for (const auto place : places)
        taken.push_back(std::move(matches[place]));
      return taken;
    };
    const auto is_alone = parts.leagues.size() == 1;
    const auto [title, label] = split_league_name(name);
    for (auto& part : parts.leagues) {
      auto own = part.name.empty() ? name
                                   : std::string{title} + ' ' + part.name
                                       + (label ? ' ' + label->text : std::string{});
      auto season = season_builder{own,
                                   file_name_,
                                   take(part.matches),
                                   is_alone ? take(parts.play_offs) : std::vector<named_match>{},
                                   !part.name.empty(),
                                   source_}
                      .build();
      if (!season)
        return std::move(season.error());
      if (&part == &parts.leagues.front())
        season->notes.insert(season->notes.begin(), parts.notes.begin(), parts.notes.end());
      built_.push_back(std::move(*season));
    }
    return std::nullopt;
  }

  interpretation& how_;
  season_source source_;
  std::string_view file_name_;
  file_name_parts file_;
  std::vector<season_file> built_;
  std::vector<season_file> cups_;
  bool is_only_competition_ = true;
  std::vector<named_match> unpaired_; // byes, and matches of teams that are not known yet
};

} // namespace

std::string_view to_string(import_code code) noexcept {
  switch (code) {
    case import_code::too_large:
      return "too_large";
    case import_code::not_json:
      return "not_json";
    case import_code::missing_field:
      return "missing_field";
    case import_code::wrong_type:
      return "wrong_type";
    case import_code::bad_name:
      return "bad_name";
    case import_code::bad_date:
      return "bad_date";
    case import_code::bad_score:
      return "bad_score";
    case import_code::bad_goal:
      return "bad_goal";
    case import_code::team_against_itself:
      return "team_against_itself";
    case import_code::duplicate_fixture:
      return "duplicate_fixture";
    case import_code::too_many:
      return "too_many";
    case import_code::too_few:
      return "too_few";
    case import_code::unknown_rule_set:
      return "unknown_rule_set";
    case import_code::unknown_team:
      return "unknown_team";
    case import_code::bad_deduction:
      return "bad_deduction";
    case import_code::not_a_league:
      return "not_a_league";
    case import_code::in_doubt:
      return "in_doubt";
  }
  return "unknown";
}

std::string calendar_date::to_string() const {
  if (year == 0)
    return {};
  std::array<char, 40> text{};
  std::snprintf(text.data(), text.size(), "%04d-%02d-%02d", year, month, day);
  return text.data();
}

std::optional<team_index> season_file::find_team(std::string_view name) const {
  name = trimmed(name);
  const auto words = telling_words(name);
  const auto is_called = [&](const season_team& team) {
    return team.name == name
           || std::find(team.aliases.begin(), team.aliases.end(), name) != team.aliases.end();
  };
  const auto is_told_by
    = [&](const season_team& team) { return telling_words(team.name) == words; };
  const auto is_short_for
    = [&](const season_team& team) { return may_abbreviate(name, team.name); };
  if (const auto found = first_of(teams, is_called))
    return found;
  if (first_of(teams, is_told_by))
    return only_of(teams, is_told_by);
  return only_of(teams, is_short_for);
}

const std::string& season_file::team_name(team_index team) const {
  return team < teams.size() ? teams[team].name : guests.at(team - teams.size());
}

std::vector<result> season_file::results() const {
  std::vector<result> played;
  played.reserve(matches.size());
  for (const auto& match : matches)
    if (match.counts())
      played.push_back(match.as_result());
  return played;
}

std::size_t season_file::unplayed() const {
  const auto is_out = [&](team_index team) {
    return std::find(expelled.begin(), expelled.end(), team) != expelled.end();
  };
  return static_cast<std::size_t>(
    std::count_if(matches.begin(), matches.end(), [&](const season_match& match) {
      return !match.counts() && !is_out(match.home) && !is_out(match.away);
    }));
}

std::optional<import_error> refuse_size(std::uintmax_t bytes, std::string_view file_name) {
  if (bytes <= max_season_file_bytes)
    return std::nullopt;
  return import_error{import_code::too_large,
                      phrase("file.too-large",
                             "{file} is too large: it has {bytes} bytes, and the limit is {most}.",
                             {{"file", split_file_name(file_name).base},
                              {"bytes", bytes},
                              {"most", max_season_file_bytes}}),
                      0, 0};
}

tl::expected<std::vector<season_file>, import_error> conclude_seasons(season_source source,
                                                                      std::string_view file_name,
                                                                      interpretation& how) {
  name_source(source, file_name, how);
  return source_reader{std::move(source), file_name, how}.read();
}

tl::expected<season_file, import_error> parse_season(std::string_view json,
                                                     std::string_view file_name,
                                                     const reading_choice& choice) {
  if (auto refused = refuse_size(json.size(), file_name))
    return tl::unexpected{std::move(*refused)};
  const auto file = split_file_name(file_name).base;
  auto source = read_football_json(json, file, choice);
  if (!source)
    return tl::unexpected{std::move(source.error())};
  if (!source->left_out.empty())
    return tl::unexpected{std::move(source->left_out.front())};
  interpretation how{choice};
  auto seasons = conclude_seasons(std::move(*source), file_name, how);
  if (!seasons)
    return tl::unexpected{std::move(seasons.error())};
  if (seasons->size() > 1)
    return tl::unexpected{
      import_error{import_code::too_many,
                   file + " contains " + std::to_string(seasons->size())
                     + " competitions with their own tables. Use a file with only one.",
                   0, 0}};
  if (!seasons->front().left_out.empty())
    return tl::unexpected{std::move(seasons->front().left_out.front())};
  return std::move(seasons->front());
}

} // namespace touchline::league
