#include "league/files/seasons/stage_roles.hpp"

#include "league/files/seasons/pairings.hpp"
#include "league/files/seasons/stage_words.hpp"
#include "league/names/team_names.hpp"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

namespace touchline::league {

namespace {

std::vector<season_stage> labelled_stages(std::span<const named_match> matches,
                                          std::span<const round_label> labels) {
  const auto key_of = [labels](const staged_match& x) {
    const auto& label = labels[x.place].stage;
    return label.sort == stage_sort::regular ? std::tuple<std::string, std::string, std::string>{}
                                             : std::tuple{label.phase, label.group, label.round};
  };
  std::vector<season_stage> stages;
  std::set<std::string> phases_with_groups;
  for (auto& own : sorted_by(number_teams(matches), key_of)) {
    auto label = labels[own.front().place].stage;
    const auto is_other = [&](auto& x) { return labels[x.place].stage.phase != label.phase; };
    if (std::ranges::any_of(own, is_other))
      label.phase.clear();
    if (!label.group.empty() && label.sort <= stage_sort::group)
      phases_with_groups.insert(label.phase);
    stages.push_back({std::move(label), std::move(own)});
  }
  // "A" needs no "Group stage" before it, unless another phase has groups too.
  for (auto& x : stages)
    if (!x.label.group.empty() && x.label.sort <= stage_sort::group
        && phases_with_groups.size() == 1
        && !stage_words::mentions(name_words(x.label.phase), stage_words::half_seasons))
      x.label.phase.clear();
  return stages;
}

bool propose_split(std::vector<season_stage>& stages) {
  const auto is_half = [](auto& x) { return x.label.sort == stage_sort::half_season; };
  if (std::ranges::count_if(stages, is_half) > 1)
    return false;
  const auto split = split_of(stages);
  for (auto& stage : stages)
    if (split.contains(stage.matches.front().place)) {
      stage.role = stage_role::table;
      if (stage.label.sort != stage_sort::regular)
        stage.reason = phrase("file.stage-split", "It is part of a division that splits into "
                                                  "sections, whose matches all count.");
    }
  return !split.empty();
}

/// The median number of matches of a team, in round robins. At least 1.
std::size_t median_meetings(const staged_matches& matches) {
  std::map<int, std::size_t> played;
  for (const auto& x : matches)
    for (const auto team : {x.home, x.away})
      ++played[team];
  if (played.size() < 2)
    return 1;
  std::vector<std::size_t> counts;
  for (const auto& [team, count] : played)
    counts.push_back(count);
  std::ranges::sort(counts);
  const auto rounds = played.size() - 1;
  return std::max<std::size_t>(1, (counts[counts.size() / 2] + rounds - 1) / rounds);
}

/// Tells whether other stages are meetings that a division's main stage still lacks.
class table_gaps {
public:
  explicit table_gaps(const staged_matches& main)
    : met_{meetings_of(main)},
      size_{main.size()},
      last_{std::ranges::max(main, {}, &staged_match::date).date} {
    const auto teams = teams_of_entry(main);
    teams_.insert(teams.begin(), teams.end());
    const auto usual = median_meetings(main);
    most_ = std::max<std::size_t>(2, usual + usual % 2);
  }

  /// Adds the matches if all teams play in them, and no two meet more often than the others will.
  /// A play-off by name must also complete a round robin, and not follow a complete one.
  bool take(const staged_matches& more, bool is_play_off) {
    const auto teams = teams_of_entry(more);
    if (more.empty() || teams.size() + 1 < teams_.size()
        || !std::ranges::all_of(teams, [this](int x) { return teams_.contains(x); }))
      return false;
    const auto added = meetings_of(more);
    std::size_t highest = 0;
    for (const auto& [pair, count] : added)
      highest = std::max(highest, count + (met_.contains(pair) ? met_.at(pair) : 0));
    const auto pairs = teams_.size() * (teams_.size() - 1) / 2;
    const auto is_after_end = size_ == pairs * (size_ / std::max<std::size_t>(pairs, 1))
                              && std::ranges::min(more, {}, &staged_match::date).date >= last_;
    if (highest > most_
        || (is_play_off && (is_after_end || size_ + more.size() != highest * pairs)))
      return false;
    for (const auto& [pair, count] : added)
      met_[pair] += count;
    size_ += more.size();
    return true;
  }

private:
  std::map<team_pair, std::size_t> met_;
  std::size_t size_;
  calendar_date last_;
  std::set<int> teams_;
  std::size_t most_ = 0;
};

/// The largest stage has the table, with the stages that fill its gaps.
void propose_one_table(std::vector<season_stage>& stages) {
  const auto main = std::ranges::max_element(stages, {}, [](const season_stage& x) {
    const auto sort = x.label.sort;
    return std::tuple{
      sort < stage_sort::knock_out, sort < stage_sort::promotion || is_played_for_tables(x.matches),
      sort == stage_sort::regular && is_played_for_tables(x.matches), x.matches.size()};
  });
  if (main == stages.end() || main->label.sort == stage_sort::knock_out)
    return;
  main->role = stage_role::table;
  if (main->label.sort != stage_sort::regular && stages.size() > 1)
    main->reason = phrase("file.stage-largest", "It is the stage with the most matches.");
  if (main->label.sort >= stage_sort::play_off) {
    main->reason
      = phrase("file.stage-without-league",
               "{stage} counts towards the table, because the file has no league matches.",
               {{"stage", in_quotes(main->subject())}});
    main->is_noted = true;
  }
  // If even the largest stage is only a round, the stages are matchdays under unknown names.
  if (main->label.sort == stage_sort::named && !is_played_for_tables(main->matches)) {
    for (auto& x : stages)
      if (x.label.sort <= stage_sort::named)
        x.role = stage_role::table;
    return;
  }
  const auto is_open = [](auto& x) { return x.role == stage_role::play_off; };
  staged_matches others;
  for (const auto& x : stages)
    if (is_open(x) && x.label.sort < stage_sort::finals)
      others.insert(others.end(), x.matches.begin(), x.matches.end());
  table_gaps gaps{main->matches};
  const auto all_count = gaps.take(others, false);
  auto is_alone = true;
  for (auto& x : stages) {
    const auto is_play_off = x.label.sort >= stage_sort::finals;
    if (!is_open(x) || x.label.sort == stage_sort::friendly
        || !((all_count && !is_play_off) || gaps.take(x.matches, is_play_off)))
      continue;
    x.role = stage_role::table;
    x.reason = phrase("file.stage-fills-table",
                      "{stage} counts towards the table, because it has meetings that the table "
                      "would otherwise lack.",
                      {{"stage", in_quotes(x.subject())}});
    x.is_noted = x.label.sort >= stage_sort::promotion;
    is_alone = false;
  }
  if (!is_alone)
    return;
  auto late = take_late_matches(main->matches);
  if (auto groups = unnamed_groups(*main); !groups.empty())
    stages.insert(stages.erase(main), groups.begin(), groups.end());
  if (!late.empty())
    stages.push_back({.label = {.sort = stage_sort::play_off, .round = "After the last round"},
                      .matches = std::move(late),
                      .reason = phrase("file.stage-late",
                                       "These matches follow complete round robins, and not every "
                                       "team plays every other in them."),
                      .description = phrase("file.after-last-round", "after the last round")});
}

/// One stage "Play-offs" for its semi-finals and its final, if none of its rounds counts.
std::vector<season_stage> with_rounds_joined(std::vector<season_stage> stages) {
  std::set<std::string> counting;
  for (const auto& x : stages)
    if (x.role != stage_role::play_off || !x.description.empty())
      counting.insert(x.label.phase);
  std::vector<season_stage> out;
  std::map<std::string, std::size_t> places;
  for (auto& x : stages) {
    if (!x.label.phase.empty() && !counting.contains(x.label.phase))
      x.label = {x.label.sort, x.label.phase};
    const auto [at, is_new] = places.try_emplace(x.subject(), out.size());
    if (is_new)
      out.push_back(std::move(x));
    else
      std::ranges::move(x.matches, std::back_inserter(out[at->second].matches));
  }
  return out;
}

} // namespace

std::string season_stage::subject() const {
  std::string out;
  for (const auto* part : {&label.phase, &label.group, &label.round})
    if (!part->empty())
      out.append(out.empty() ? "" : ", ").append(*part);
  return out.empty() ? "Regular season" : out;
}

staged_matches number_teams(std::span<const named_match> matches) {
  std::map<std::string_view, int> by_name;
  std::map<std::vector<std::string>, int> by_words;
  const auto number_of = [&](const std::string& name) {
    const auto [at, is_new] = by_name.try_emplace(name);
    if (is_new)
      at->second
        = by_words.try_emplace(name_words(name), static_cast<int>(by_words.size())).first->second;
    return at->second;
  };
  const auto points = [](int own, int other) { return own > other ? 3 : own == other ? 1 : 0; };
  staged_matches out;
  for (const auto& x : matches) {
    const auto goals = x.match.full_time.value_or(score{});
    out.push_back({out.size(), number_of(x.home), number_of(x.away), 0,
                   points(goals.home, goals.away), points(goals.away, goals.home), x.match.date,
                   false, x.match.counts()});
  }
  return out;
}

std::map<std::size_t, std::size_t> split_of(std::span<const season_stage> stages) {
  staged_matches staged;
  for (std::size_t i = 0; i < stages.size(); ++i) {
    const auto sort = stages[i].label.sort;
    if (sort >= stage_sort::knock_out)
      continue;
    const auto has_ties = sort >= stage_sort::promotion && !is_played_for_tables(stages[i].matches);
    for (auto x : stages[i].matches) {
      x.stage = i;
      x.is_tie = has_ties;
      staged.push_back(x);
    }
  }
  std::ranges::stable_sort(staged, {}, [](auto& x) { return std::pair{!x.date, x.date}; });
  return find_split(staged);
}

std::vector<season_stage> propose_stages(std::span<const named_match> matches,
                                         std::span<const round_label> labels, bool is_one_club) {
  auto stages = labelled_stages(matches, labels);
  if (is_one_club) {
    // Each of the club's teams may play in a group of its own.
    const auto is_group = [](auto& x) { return !x.label.group.empty() && x.matches.size() > 1; };
    const auto has_groups = std::ranges::count_if(stages, is_group) > 1;
    if (!has_groups)
      propose_groups(stages);
    for (auto& x : stages)
      if (x.role == stage_role::play_off && x.label.sort < stage_sort::finals)
        x.role = has_groups && !x.label.group.empty() ? stage_role::group : stage_role::table;
  } else if (!propose_split(stages) && !propose_groups(stages)) {
    propose_one_table(stages);
  }
  for (auto& x : stages) {
    if (x.label.sort == stage_sort::friendly && x.role == stage_role::play_off)
      x.role = stage_role::skip;
    const auto is_certain = x.label.sort == stage_sort::regular || stages.size() == 1;
    if (!x.reason.empty() || (x.role == stage_role::table && is_certain))
      continue;
    x.reason = x.role == stage_role::table || x.role == stage_role::group
                 ? phrase("file.stage-league-matches", "Its matches look like league matches.")
               : x.label.sort >= stage_sort::promotion
                 ? phrase("file.stage-by-name", "Its name says that these are not league matches.")
                 : phrase("file.stage-by-pairings", "Its matches do not fit into a table with the "
                                                    "other stages.");
  }
  return with_rounds_joined(std::move(stages));
}

std::size_t usual_meetings(std::span<const named_match> matches) {
  const auto all = number_teams(matches);
  const auto teams = teams_of_entry(all).size();
  std::set<std::tuple<int, int, calendar_date>> seen;
  std::set<team_pair> hosted;
  staged_matches once;
  constexpr std::size_t usual_league = 6;
  auto goes_on = false; // in rounds that follow those in which everybody has hosted everybody
  for (const auto& x : all)
    if (seen.emplace(x.home, x.away, x.date).second) {
      once.push_back(x);
      const auto round = static_cast<std::size_t>(matches[x.place].match.round_number.value_or(0));
      goes_on
        = (!hosted.emplace(x.home, x.away).second && teams >= usual_league && round + 2 > 2 * teams)
          || goes_on;
    }
  // A few repeated matches are mistakes. More of them are a league in which some teams meet more
  // often than others.
  constexpr std::size_t few = 3;
  constexpr std::size_t small_part = 30;
  const auto repeated = once.size() - hosted.size();
  if (repeated <= few && !goes_on)
    return std::min<std::size_t>(2, median_meetings(once));
  return std::max<std::size_t>(median_meetings(once),
                               goes_on || repeated * small_part > once.size() ? 3 : 1);
}

} // namespace touchline::league
