// Checks the teams of a planned season. Declared in checked_plan.hpp.
#include "league/files/checks/checked_plan.hpp"
#include "league/files/file_errors.hpp"
#include "league/files/seasons/misspelling.hpp"
#include "league/files/seasons/pairings.hpp"
#include "league/files/seasons/team_matching.hpp"
#include "league/names/team_names.hpp"

namespace touchline::league {

namespace {

/// What one team does in a season.
struct team_record {
  std::string name{};
  std::size_t matches = 0;
  std::set<std::string_view> opponents{};
  std::set<std::pair<calendar_date, std::string_view>> kick_offs{};
  std::size_t goalless = 0; ///< results of 0-0
  bool is_stored = false;
};

using team_records = std::map<std::string_view, team_record>;

team_records records_of(const checked_plan& view) {
  team_records out;
  for (const auto& [key, name] : view.plan.names)
    out[key].name = name;
  for (const auto& x : view.plan.season.matches)
    out[x.home].is_stored = out[x.away].is_stored = true;
  for (const auto& x : view.after)
    for (const auto& [own, other] : {std::tie(x.home, x.away), std::tie(x.away, x.home)}) {
      ++out[own].matches;
      out[own].goalless += x.result == score{} ? 1U : 0U;
      out[own].opponents.insert(other);
    }
  for (const auto& x : view.plan.rows)
    for (const auto* team : {&x.match.home, &x.match.away})
      if (x.match.date)
        out[*team].kick_offs.emplace(x.match.date, x.match.time);
  return out;
}

planned_rows rows_of(const checked_plan& view, std::string_view team) {
  return view.rows_where([team](auto& x) { return x.match.home == team || x.match.away == team; });
}

void check_sets(const checked_plan& view, const team_records& teams, std::vector<finding>& found) {
  std::vector<const std::string*> names;
  std::map<std::string_view, int> numbers;
  for (const auto& [key, team] : teams) {
    numbers[key] = static_cast<int>(names.size());
    names.push_back(&team.name);
  }
  std::vector<team_numbers> matches;
  for (const auto& x : view.after)
    matches.push_back({numbers[x.home], numbers[x.away]});
  const auto sets = separate_sets(std::move(matches));
  // After its first round, every division is a number of pairs.
  if (sets.size() < 2 || std::ranges::all_of(sets, [](auto& x) { return x.size() == 1; }))
    return;
  const auto first_team
    = [&names](const auto& set) { return *names[static_cast<std::size_t>(set.front().home)]; };
  found.push_back({finding_group::teams, "teams-never-meet",
                   phrase("check.separate-sets",
                          "{season} has {count} sets of teams that never meet, those with {teams, "
                          "list}. They share one table.",
                          {{"season", view.title()},
                           {"count", sets.size()},
                           {"teams", first_few(sets, max_named_in_finding, first_team)}})});
  if (view.plan.is_new)
    found.back().remedies = {{phrase("check.own-tables", "Give each set its own table"),
                              {{topic::kind, view.file.competition, "groups"}}}};
}

void check_rare_teams(const checked_plan& view, const team_records& teams,
                      std::vector<finding>& found) {
  std::vector<std::size_t> counts;
  for (const auto& [key, team] : teams)
    counts.push_back(team.matches);
  std::ranges::sort(counts);
  const auto usual = counts.empty() ? 0 : counts[counts.size() / 2];
  // One club's list has its own note.
  if (view.plan.is_new && view.after.size() < teams.size() && counts.back() < view.after.size()) {
    auto& added = found.emplace_back(
      checked_plan::found(finding_group::teams, "few-matches",
                          phrase("check.few-matches",
                                 "Most teams of {season} have only one or two matches. Check that "
                                 "they are real teams of one division.",
                                 {{"season", view.title()}}),
                          view.rows_where([](const planned_row&) { return true; })));
    added.remedies
      = {{phrase("check.as-cup", "Import {name} as a cup", {{"name", view.file.competition}}),
          {{topic::kind, view.file.competition, "cup"}}}};
  }
  std::vector<std::string> names;
  planned_rows rows;
  for (const auto& [key, team] : teams)
    if (!team.is_stored && team.matches > 0 && team.matches <= 2 && usual > 2 * team.matches) {
      names.push_back(team.name);
      std::ranges::copy_if(rows_of(view, key), std::back_inserter(rows),
                           [&rows](auto* x) { return std::ranges::count(rows, x) == 0; });
    }
  if (!names.empty())
    found.push_back(checked_plan::found(
      finding_group::teams, "rare-team",
      phrase("check.rare-team",
             "{teams, list} {count, plural, one {appears} other {appear}} only once or twice, "
             "while most teams have {usual} matches: {rows, list}. Check the spelling, and "
             "whether these matches belong to this division.",
             {{"teams", first_few(names, max_named_in_finding)},
              {"count", names.size()},
              {"usual", usual},
              {"rows", view.named(rows)}}),
      rows));
}

/// Programs write a bye as a team that draws 0-0 with all others.
void check_byes(const checked_plan& view, const team_records& teams, std::vector<finding>& found) {
  const auto is_bye
    = [](auto& x) { return x.second.goalless > 2 && x.second.goalless == x.second.matches; };
  if (const auto at = std::ranges::find_if(teams, is_bye);
      std::ranges::count_if(teams, is_bye) == 1)
    found
      .emplace_back(checked_plan::found(
        finding_group::teams, "team-like-bye",
        phrase("check.bye", "Every result of {team} is 0-0. It may stand for a bye.",
               {{"team", in_quotes(at->second.name)}}),
        rows_of(view, at->first)))
      .remedies
      = {{phrase("check.read-as-bye", "Read as a bye"), {{topic::rename, at->second.name, "Bye"}}}};
}

/// Whether a row of the team `key` is a fixture of `known`, with the same opponent and date.
bool takes_fixture(const checked_plan& view, std::string_view key, std::string_view known) {
  return std::ranges::any_of(rows_of(view, key), [&](const planned_row* row) {
    const auto& x = row->match;
    return std::ranges::any_of(view.plan.season.matches, [&](const plain_match& y) {
      return x.date && x.date == y.date
             && (x.home == key ? y.home == known && y.away == x.away
                               : y.away == known && y.home == x.home);
    });
  });
}

void check_names(const checked_plan& view, const team_records& teams,
                 const std::set<std::string>& settled, std::vector<finding>& found) {
  std::map<std::string_view, std::vector<std::string>> words;
  for (const auto& [key, team] : teams)
    std::ranges::sort(words[key] = name_words(team.name));
  for (const auto& [key, own] : teams)
    for (const auto& [other_key, other] : teams) {
      // Teams that meet, or play at the same time, are two teams.
      if (own.is_stored || settled.contains(own.name) || own.opponents.contains(other_key)
          || (!other.is_stored
              && std::pair{own.matches, other_key} >= std::pair{other.matches, key})
          || std::ranges::any_of(own.kick_offs,
                                 [&all = other.kick_offs](auto& x) { return all.contains(x); }))
        continue;
      const auto is_short = is_short_form(own.name, other.name);
      const auto is_similar = is_short || std::ranges::includes(words[key], words[other_key])
                              || std::ranges::includes(words[other_key], words[key])
                              || may_be_misspelt(own.name, other.name);
      const auto is_meant
        = other.is_stored
          && (is_short
              || ((is_similar || name_words(own.name).front() == name_words(other.name).front())
                  && takes_fixture(view, key, other_key)));
      if (!is_meant && !is_similar)
        continue;
      auto& added = found.emplace_back(checked_plan::found(
        finding_group::teams, "similar-names",
        is_meant
          ? which_team(own.name, {other.name})
          : phrase(
            "file.similar-names",
            "{first} and {second} are treated as two teams. Check whether they are the same team.",
            {{"first", in_quotes(other.name)}, {"second", in_quotes(own.name)}}),
        rows_of(view, key)));
      if (is_meant)
        added.question = open_question{topic::rename, own.name, {}, {other.name, own.name}};
      else
        added.remedies = {{phrase("check.same-team", "Read {name} as {team}",
                                  {{"name", own.name}, {"team", other.name}}),
                           {{topic::rename, own.name, other.name}}}};
    }
}

/// Spellings that differ in more than case and punctuation, and were taken for one team.
void check_merged_names(const checked_plan& view, std::vector<finding>& found) {
  for (const auto& team : view.file.teams)
    for (const auto& name : team.aliases)
      if (name_words(name) != name_words(team.name))
        found.push_back(
          {finding_group::teams,
           "merged-names",
           other_spelling(name, team.name),
           {},
           {{phrase("check.two-teams", "Keep as two teams"), {{topic::rename, name, name}}}}});
}

} // namespace

std::vector<finding> check_teams(const checked_plan& view,
                                 const std::set<std::string>& settled_names) {
  std::vector<finding> found;
  const auto teams = records_of(view);
  if (!view.plan.is_cup) {
    check_sets(view, teams, found);
    check_rare_teams(view, teams, found);
    check_byes(view, teams, found);
  }
  if (view.file.exported.empty()) {
    check_names(view, teams, settled_names, found);
    check_merged_names(view, found);
  }
  return found;
}

} // namespace touchline::league
