#include "league/files/season_parts.hpp"

#include "league/files/league_split.hpp"
#include "league/team_names.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <numeric>
#include <set>
#include <utility>

namespace touchline::league {

namespace {

// The label of matches that follow the last round and have no label of their own.
constexpr const char* late_matches = "after the last round";

using match_places = std::vector<std::size_t>;

template <class List>
bool has_any(const std::vector<std::string>& words, const List& list) {
  return std::any_of(words.begin(), words.end(), [&](const auto& word) {
    return std::find(list.begin(), list.end(), word) != list.end();
  });
}

// Words that an ordinary round or stage of a league is made of.
constexpr auto league_words = std::to_array<std::string_view>(
  {"regular",    "league",  "hauptrunde", "saison",   "season",    "matchday",
   "spieltag",   "week",    "gameweek",   "journee",  "jornada",   "giornata",
   "speelronde", "kolejka", "day",        "regulare", "reguliere", "stage",
   "phase",      "fase",    "round",      "runde"});

// Words of knock-out rounds, in the languages of openfootball and its like.
constexpr auto knock_out_words = std::to_array<std::string_view>(
  {"play",       "playoff",       "playoffs",     "playout",          "playouts",      "final",
   "finals",     "finale",        "relegation",   "aufstieg",         "abstieg",       "promotion",
   "spareggio",  "barrage",       "barrages",     "desempate",        "ascenso",       "tiebreak",
   "tie",        "decider",       "test",         "entscheidung",     "qualification", "qualifying",
   "semifinal",  "semifinals",    "quarterfinal", "quarterfinals",    "semi",          "quarter",
   "halbfinale", "viertelfinale", "achtelfinale", "reclassification", "elimination"});

// A round of which everybody knows that it ends with winners.
constexpr auto bracket_words = std::to_array<std::string_view>(
  {"final", "finals", "finale", "semifinal", "semifinals", "quarterfinal", "quarterfinals", "semi",
   "quarter", "halbfinale", "viertelfinale", "achtelfinale", "elimination"});

// "Final day" and "Matchday 38, final fixtures" name a day of the league.
constexpr auto day_words = std::to_array<std::string_view>(
  {"day", "matchday", "spieltag", "journee", "jornada", "giornata"});

constexpr auto group_words = std::to_array<std::string_view>(
  {"group", "gruppe", "groupe", "grupo", "girone", "pool", "poule", "grupa", "skupina", "staffel"});

constexpr auto half_words = std::to_array<std::string_view>({"apertura", "clausura"});

constexpr auto cup_words = std::to_array<std::string_view>(
  {"cup", "pokal", "vase", "trophy", "coupe", "copa", "coppa", "taca", "beker", "shield", "plate",
   "puchar", "pohar", "kupa", "kup", "kupasi", "cupa"});

// The part of a season that a match says it belongs to; empty for the league itself.
std::string label_of(const season_match& match) {
  if (match.is_play_off)
    return "Play-offs";
  const auto said = [](std::string_view text) {
    const auto words = name_words(text);
    const auto is_league = std::all_of(words.begin(), words.end(), [](const std::string& word) {
      return std::find(league_words.begin(), league_words.end(), word) != league_words.end()
             || word.find_first_not_of("0123456789") == std::string::npos;
    });
    return is_league ? std::string{} : std::string{text};
  };
  if (!match.stage.empty()) {
    if (const auto words = name_words(match.stage);
        has_any(words, group_words) && words.size() == 1)
      return std::string{match.stage};
    return said(match.stage);
  }
  const std::string_view round = match.round;
  if (const auto comma = round.find(','); comma != std::string_view::npos)
    return said(trimmed(round.substr(0, comma)));
  const auto words = name_words(round);
  if (has_any(words, group_words) && words.size() > 1)
    return std::string{round};
  const auto is_round_of = words.size() == 3 && words[0] == "round" && words[1] == "of";
  return is_round_of || has_any(words, knock_out_words) ? std::string{round} : std::string{};
}

// Teams as numbers, by what tells their names apart.
class team_numbers {
public:
  explicit team_numbers(std::span<const named_match> matches) {
    for (const auto& x : matches)
      pairs_.emplace_back(number_of(x.home), number_of(x.away));
  }

  std::size_t size() const { return numbers_.size(); }
  const std::pair<std::size_t, std::size_t>& of(std::size_t match) const { return pairs_[match]; }

  std::set<std::size_t> among(const match_places& matches) const {
    std::set<std::size_t> teams;
    for (const auto match : matches)
      teams.insert({pairs_[match].first, pairs_[match].second});
    return teams;
  }

private:
  std::size_t number_of(const std::string& name) {
    const auto known = by_name_.find(name);
    if (known != by_name_.end())
      return known->second;
    const auto number = numbers_.try_emplace(name_words(name), numbers_.size()).first->second;
    by_name_.emplace(name, number);
    return number;
  }

  std::map<std::string, std::size_t> by_name_;
  std::map<std::vector<std::string>, std::size_t> numbers_;
  std::vector<std::pair<std::size_t, std::size_t>> pairs_;
};

std::size_t median_meetings(const team_numbers& teams, const match_places& matches) {
  std::map<std::size_t, std::size_t> played;
  for (const auto match : matches) {
    ++played[teams.of(match).first];
    ++played[teams.of(match).second];
  }
  if (played.size() < 2)
    return 1;
  std::vector<std::size_t> counts;
  for (const auto& [team, count] : played)
    counts.push_back(count);
  std::nth_element(counts.begin(), counts.begin() + static_cast<std::ptrdiff_t>(counts.size() / 2),
                   counts.end());
  const auto rounds = played.size() - 1;
  return std::max<std::size_t>(1, (counts[counts.size() / 2] + rounds - 1) / rounds);
}

class part_finder {
public:
  part_finder(std::span<const named_match> matches, std::string_view name)
    : matches_{matches},
      name_{name},
      teams_{matches} {}

  season_parts find() {
    for (std::size_t i = 0; i < matches_.size(); ++i)
      add(label_of(matches_[i].match), i);
    if (!take_parts_of(half_words) && !take_split() && !take_parts_of(group_words))
      take_one_league();
    tell_rest();
    return std::move(found_);
  }

private:
  struct labelled {
    std::string label;
    match_places matches;
  };

  void add(const std::string& label, std::size_t match) {
    auto at = std::find_if(parts_.begin(), parts_.end(),
                           [&](const auto& part) { return part.label == label; });
    if (at == parts_.end())
      at = parts_.insert(at, {label, {}});
    at->matches.push_back(match);
  }

  // ---- A league that is divided ----

  bool take_split() {
    std::vector<staged_match> staged;
    for (std::size_t stage = 0; stage < parts_.size(); ++stage)
      for (const auto place : parts_[stage].matches) {
        const auto& match = matches_[place].match;
        const auto words = name_words(match.round);
        if (match.is_play_off || (has_any(words, bracket_words) && !has_any(words, day_words)))
          continue;
        const auto goals = match.full_time.value_or(score{});
        const auto points = [](int own, int other) {
          return own > other ? 3 : own == other ? 1 : 0;
        };
        staged.push_back({place, teams_.of(place).first, teams_.of(place).second, stage,
                          points(goals.home, goals.away), points(goals.away, goals.home)});
      }
    std::ranges::stable_sort(staged, {}, [this](const staged_match& x) {
      const auto& day = matches_[x.place].match.date;
      return std::pair{!day, day};
    });
    found_.split = find_split(staged);
    if (found_.split.empty())
      return false;
    auto& league = found_.leagues.emplace_back();
    for (const auto& [place, part] : found_.split)
      league.matches.push_back(place);
    for (auto& part : parts_)
      std::erase_if(part.matches, [this](std::size_t x) { return found_.split.contains(x); });
    std::erase_if(parts_, [](const labelled& part) { return part.matches.empty(); });
    return true;
  }

  // ---- Several tables ----

  // Parts whose names have one of these words, and no word of a knock-out round. At least two of
  // them, and each with more than one match for a team, make tables of their own.
  template <class List>
  bool take_parts_of(const List& words) {
    const auto is_meant = [&](const labelled& part) {
      const auto said = name_words(part.label);
      return has_any(said, words) && !has_any(said, knock_out_words);
    };
    std::vector<league_part> leagues;
    for (const auto& part : parts_)
      if (is_meant(part))
        for (auto& group : connected(part.matches))
          leagues.push_back({part.label, std::move(group)});
    if (leagues.size() < 2)
      return false;
    number_equal_names(leagues);
    found_.leagues = std::move(leagues);
    std::erase_if(parts_, is_meant);
    return true;
  }

  // "Group" alone is the name of all groups.
  static void number_equal_names(std::vector<league_part>& leagues) {
    std::map<std::string, std::size_t> uses;
    for (const auto& part : leagues)
      ++uses[part.name];
    std::map<std::string, std::size_t> given;
    for (auto& part : leagues)
      if (uses[part.name] > 1) {
        const auto number = ++given[part.name];
        part.name += (part.name.empty() ? "Group " : " ") + std::to_string(number);
      }
  }

  // Matches by who can be reached from whom: groups never play each other. One piece when the
  // pieces are no groups, as after the first weekend.
  std::vector<match_places> connected(const match_places& matches) const {
    std::vector<std::size_t> root(teams_.size());
    std::iota(root.begin(), root.end(), std::size_t{0});
    const auto root_of = [&root](std::size_t team) {
      while (root[team] != team)
        team = root[team] = root[root[team]];
      return team;
    };
    for (const auto match : matches)
      root[root_of(teams_.of(match).second)] = root_of(teams_.of(match).first);
    std::vector<std::pair<std::size_t, match_places>> pieces;
    for (const auto match : matches) {
      const auto team = root_of(teams_.of(match).first);
      auto at = std::find_if(pieces.begin(), pieces.end(),
                             [&](const auto& piece) { return piece.first == team; });
      if (at == pieces.end())
        at = pieces.insert(at, {team, {}});
      at->second.push_back(match);
    }
    std::vector<match_places> out;
    for (auto& [team, piece] : pieces) {
      const auto size = teams_.among(piece).size();
      if (size < 3 || piece.size() * 2 < size * (size - 1))
        return {matches};
      out.push_back(std::move(piece));
    }
    return out;
  }

  // ---- One table ----

  void take_one_league() {
    const auto main
      = std::max_element(parts_.begin(), parts_.end(), [](const labelled& a, const labelled& b) {
          return std::pair{a.label.empty(), a.matches.size()}
                 < std::pair{b.label.empty(), b.matches.size()};
        });
    if (main == parts_.end())
      return;
    if (const auto words = name_words(main->label);
        has_any(words, bracket_words) && !has_any(words, day_words))
      return;
    auto league = std::move(main->matches);
    parts_.erase(main);
    take_what_belongs(league);
    if (auto after = matches_after_the_end(league); !after.empty())
      parts_.push_back({late_matches, std::move(after)});
    if (is_cup(league)) {
      found_.is_knock_out = true;
      found_.play_offs = std::move(league);
      return;
    }
    auto groups = connected(league);
    for (auto& group : groups)
      found_.leagues.push_back({"", std::move(group)});
    if (found_.leagues.size() > 1)
      number_equal_names(found_.leagues);
  }

  std::map<std::pair<std::size_t, std::size_t>, std::size_t> meetings(
    const match_places& matches) const {
    std::map<std::pair<std::size_t, std::size_t>, std::size_t> met;
    for (const auto match : matches)
      ++met[std::minmax(teams_.of(match).first, teams_.of(match).second)];
    return met;
  }

  // Parts that are no play-offs, whatever they are called: everybody of the league plays in them,
  // and they are the meetings that the league still lacks. A round called "Final day" is such, and
  // so are the halves of a split league whose points go on.
  void take_what_belongs(match_places& league) {
    match_places others;
    for (const auto& part : parts_)
      others.insert(others.end(), part.matches.begin(), part.matches.end());
    if (fills(league, others, is_bracket_after(league, parts_))) {
      league.insert(league.end(), others.begin(), others.end());
      std::sort(league.begin(), league.end());
      parts_.clear();
      return;
    }
    std::erase_if(parts_, [&](const labelled& part) {
      const auto belongs = fills(league, part.matches, is_bracket_after(league, {part}));
      if (belongs)
        league.insert(league.end(), part.matches.begin(), part.matches.end());
      return belongs;
    });
    std::sort(league.begin(), league.end());
  }

  // Play-offs and groups that no round's name tells from the league: they begin when everybody has
  // hosted everybody once, and not everybody plays everybody in them. They are taken off the list.
  match_places matches_after_the_end(match_places& league) const {
    const auto teams = teams_.among(league).size();
    const auto full = teams * (teams - 1);
    if (league.size() <= full)
      return {};
    auto by_day = league;
    std::stable_sort(by_day.begin(), by_day.end(), [this](std::size_t a, std::size_t b) {
      return matches_[a].match.date < matches_[b].match.date;
    });
    std::set<std::pair<std::size_t, std::size_t>> hosted;
    for (std::size_t i = 0; i < full; ++i)
      if (!hosted.insert(teams_.of(by_day[i])).second)
        return {};
    match_places after{by_day.begin() + static_cast<std::ptrdiff_t>(full), by_day.end()};
    // Small leagues may go on and meet four times.
    constexpr std::size_t most_that_meet_again = 12;
    const auto is_for_some = teams > most_that_meet_again && teams_.among(after).size() < teams;
    // Who meets again before everybody has met does so within a group.
    const auto pairs = meetings(after).size();
    const auto meets_again = pairs * 3 < after.size() * 2 && pairs * 2 < full;
    if (!is_for_some && !meets_again && connected(after).size() < 2)
      return {};
    by_day.resize(full);
    std::sort(by_day.begin(), by_day.end());
    league = std::move(by_day);
    return after;
  }

  bool is_bracket_after(const match_places& league, const std::vector<labelled>& parts) const {
    calendar_date last;
    for (const auto match : league)
      last = std::max(last, matches_[match].match.date);
    return std::any_of(parts.begin(), parts.end(), [&](const labelled& part) {
      const auto words = name_words(part.label);
      return has_any(words, bracket_words) && !has_any(words, day_words)
             && matches_[part.matches.front()].match.date >= last;
    });
  }

  bool fills(const match_places& league, const match_places& others, bool is_bracket) const {
    const auto teams = teams_.among(league);
    const auto more = teams_.among(others);
    if (others.empty() || more.size() + 1 < teams.size()
        || !std::includes(teams.begin(), teams.end(), more.begin(), more.end()))
      return false;
    const auto usual = median_meetings(teams_, league);
    if (is_bracket && usual == 1)
      return false;
    const auto most = std::max<std::size_t>(2, usual + usual % 2);
    auto met = meetings(league);
    return std::all_of(others.begin(), others.end(), [&](std::size_t match) {
      return ++met[std::minmax(teams_.of(match).first, teams_.of(match).second)] <= most;
    });
  }

  // In a knock-out cup whoever has lost is out, so that no way leads back from a team to itself.
  bool is_cup(const match_places& matches) const {
    const auto met = meetings(matches);
    std::vector<std::size_t> root(teams_.size());
    std::iota(root.begin(), root.end(), std::size_t{0});
    const auto root_of = [&root](std::size_t team) {
      while (root[team] != team)
        team = root[team];
      return team;
    };
    for (const auto& [pair, count] : met) {
      const auto first = root_of(pair.first);
      const auto second = root_of(pair.second);
      if (first == second)
        return false;
      root[second] = first;
    }
    std::map<std::size_t, std::size_t> opponents;
    for (const auto& [pair, count] : met) {
      ++opponents[pair.first];
      ++opponents[pair.second];
    }
    const auto goes_on
      = std::any_of(opponents.begin(), opponents.end(), [](const auto& x) { return x.second > 1; });
    // So many that two rounds at least were played: one match of the second weekend of a league
    // says nothing.
    constexpr std::size_t fewest = 8;
    const auto is_far = opponents.size() >= fewest && met.size() * 10 >= (opponents.size() - 1) * 7;
    const auto is_called_so = has_any(name_words(name_), cup_words)
                              || std::any_of(parts_.begin(), parts_.end(), [](const auto& part) {
                                   return has_any(name_words(part.label), bracket_words);
                                 });
    // Only its name tells the first round of a cup from that of a league.
    const auto is_named_so
      = has_any(name_words(name_), cup_words) && !has_any(name_words(name_), group_words);
    return (goes_on || is_named_so) && losers_are_out(matches) && (is_called_so || is_far);
  }

  bool losers_are_out(const match_places& matches) const {
    std::map<std::size_t, std::pair<std::size_t, calendar_date>> lost; // to whom, and when
    return std::all_of(matches.begin(), matches.end(), [&](std::size_t at) {
      const auto& match = matches_[at].match;
      const auto [home, away] = teams_.of(at);
      for (const auto& [team, other] : {std::pair{home, away}, std::pair{away, home}})
        if (const auto out = lost.find(team);
            out != lost.end() && out->second.first != other && out->second.second <= match.date)
          return false;
      const auto& goals = match.extra_time ? match.extra_time : match.full_time;
      if (match.counts() && goals && goals->home != goals->away)
        lost.emplace(goals->home > goals->away ? away : home,
                     std::pair{goals->home > goals->away ? home : away, match.date});
      return true;
    });
  }

  // ---- The rest ----

  void tell_rest() {
    std::vector<phrase> names;
    std::size_t count = 0;
    for (const auto& part : parts_) {
      names.push_back(part.label == late_matches
                        ? phrase("file.after-last-round", "after the last round")
                        : phrase{in_quotes(part.label)});
      count += part.matches.size();
      found_.play_offs.insert(found_.play_offs.end(), part.matches.begin(), part.matches.end());
    }
    std::sort(found_.play_offs.begin(), found_.play_offs.end());
    if (count > 0 && !found_.leagues.empty())
      found_.notes.push_back(phrase("file.outside-table",
                                    "{count, plural, one {# match does} other {# matches do}} not "
                                    "count towards the table: {rounds}.",
                                    {{"count", count}, {"rounds", names}}));
  }

  std::span<const named_match> matches_;
  std::string_view name_;
  team_numbers teams_;
  std::vector<labelled> parts_;
  season_parts found_;
};

} // namespace

season_parts find_parts(std::span<const named_match> matches, std::string_view name) {
  return part_finder{matches, name}.find();
}

std::size_t usual_meetings(std::span<const named_match> matches) {
  const team_numbers teams{matches};
  std::set<std::pair<std::pair<std::size_t, std::size_t>, calendar_date>> seen;
  std::set<std::pair<std::size_t, std::size_t>> hosted;
  match_places once;
  constexpr std::size_t usual_league = 6;
  auto goes_on = false; // in rounds that follow those in which everybody has hosted everybody
  for (std::size_t i = 0; i < matches.size(); ++i)
    if (seen.insert({teams.of(i), matches[i].match.date}).second) {
      once.push_back(i);
      const auto round = static_cast<std::size_t>(matches[i].match.round_number.value_or(0));
      goes_on = (!hosted.insert(teams.of(i)).second && teams.size() >= usual_league
                 && round + 2 > 2 * teams.size())
                || goes_on;
    }
  // A few matches that stand there twice are mistakes. More of them are a league in which some meet
  // more often than others.
  constexpr std::size_t few = 3;
  constexpr std::size_t small_part = 30;
  const auto repeated = once.size() - hosted.size();
  if (repeated <= few && !goes_on)
    return std::min<std::size_t>(2, median_meetings(teams, once));
  return std::max<std::size_t>(median_meetings(teams, once),
                               goes_on || repeated * small_part > once.size() ? 3 : 1);
}

} // namespace touchline::league
