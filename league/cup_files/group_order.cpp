#include "league/cup_files/group_order.hpp"

#include "league/names/listed_words.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace touchline::league {

namespace {

using enum tie_break;

constexpr int three_points_at_world_cup = 1994;
constexpr int three_points_everywhere = 1995;
constexpr int goal_difference_since = 1970;
constexpr int uefa_head_to_head_since = 1995;
constexpr int fifa_head_to_head_since = 2025;
constexpr int away_goals_abolished = 2021;

bool name_has(std::string_view name, std::string_view list) {
  return std::ranges::any_of(name_words(name), [list](auto& x) { return has_entry(list, x); });
}

std::vector<tie_break> goals_first() {
  return {goal_difference, goals_for, head_to_head_points, head_to_head_goal_difference,
          head_to_head_goals};
}

std::vector<tie_break> head_to_head_first(bool has_away_goals) {
  std::vector out{head_to_head_points, head_to_head_goal_difference, head_to_head_goals};
  if (has_away_goals)
    out.push_back(head_to_head_away_goals);
  out.insert(out.end(), {goal_difference, goals_for});
  return out;
}

/// Empty for a competition whose regulations are not known.
std::vector<tie_break> known_tie_breaks(std::string_view name, int year, bool is_one_table) {
  if (year < goal_difference_since)
    return {goal_average};
  if (is_uefa_club_cup(name) && is_one_table)
    return {goal_difference, goals_for, away_goals, wins, away_wins};
  if (is_uefa_club_cup(name) && year >= uefa_head_to_head_since) {
    auto out = head_to_head_first(year < away_goals_abolished);
    out.insert(out.end(), {away_goals, wins, away_wins});
    return out;
  }
  if (name_has(name, " euro uefa europameisterschaft caf africa afc asian "))
    return year >= uefa_head_to_head_since ? head_to_head_first(false) : goals_first();
  if (name_has(name, " world worldcup fifa weltmeisterschaft "))
    return year >= fifa_head_to_head_since ? head_to_head_first(false) : goals_first();
  return {};
}

using group_rows = std::vector<cups::group_row>;

/// One group stage, compared with the rounds after it.
class group_stage_order {
public:
  group_stage_order(const season_file& file, const cup_layout& layout, std::size_t round)
    : file_{file},
      round_{layout.rounds[round]} {
    // The stage is played on its own, so that a doubt about an earlier one does not matter.
    alone_.rounds = {round_};
    auto& plan = alone_.rounds.front().plan;
    plan.entrants.clear();
    plan.reinstated.clear();
    plan.order.clear();
    for (const auto& group : round_.entries)
      plan.entrants.insert(plan.entrants.end(), group.begin(), group.end());
    if (const auto planned = cups::plan_rounds({.rounds = {plan}})) {
      alone_.rounds.resize(planned->rounds.size());
      for (std::size_t i = 0; i < alone_.rounds.size(); ++i)
        alone_.rounds[i].plan = planned->rounds[i];
      is_playable_ = true;
    }
    alone_.table_rules = layout.table_rules;
    alone_.places = layout.places;
    for (auto& place : alone_.places)
      place.round = place.round == round ? 0 : 1;
    read_later_rounds(layout, round);
    play();
  }

  /// How many teams are placed above a team that went further.
  std::size_t wrong_qualifiers() const {
    std::size_t wrong = 0;
    const auto count = [&](const group_rows& rows) {
      for (std::size_t i = 1; i < rows.size(); ++i)
        wrong += !rows[i].row.level_with_above && reach(rows[i]) > reach(rows[i - 1]) ? 1U : 0U;
    };
    std::ranges::for_each(tables_, count);
    count(best_placed_);
    return wrong;
  }

  /// How many ties of the next round depart from the usual pattern, in which group winners meet the
  /// lowest-placed qualifiers.
  std::size_t misfits() const {
    const auto& groups = round_.plan.groups;
    if (groups.advance != 2)
      return 0;
    std::map<cups::team, std::pair<std::size_t, std::size_t>> places; // position and group
    for (std::size_t group = 0; group < tables_.size(); ++group)
      for (std::size_t i = 0; i < tables_[group].size(); ++i)
        places[tables_[group][i].row.team] = {i, group};
    std::size_t odd = 0;
    std::set<std::size_t> meet_thirds;
    for (const auto& tie : next_ties_) {
      if (!places.contains(tie[0]) || !places.contains(tie[1]))
        continue;
      const auto [upper, lower] = std::minmax(places[tie[0]], places[tie[1]]);
      const auto sum = upper.first + lower.first;
      odd += sum == 1 || (groups.best_placed > 0 && sum == 2) ? 0U : 1U;
      if (upper.first == 0 && lower.first == 2)
        meet_thirds.insert(upper.second);
    }
    return odd + (is_odd_for_six_groups(meet_thirds) ? 1 : 0);
  }

  /// Returns the stage's `order`.
  std::vector<cups::team> follow(std::vector<phrase>& notes) {
    if (reach_.empty())
      return {};
    for (std::size_t group = 0; group < tables_.size(); ++group) {
      const auto& own = round_.group_names[group];
      const auto name = own.empty() ? cups::group_name(group) : phrase{own};
      follow_qualifiers(tables_[group], name, notes);
      follow_pattern(tables_[group], name, notes);
      for (const auto& row : tables_[group])
        if (row.is_ordered)
          order().push_back(row.row.team);
    }
    play();
    for (auto& row : best_placed_)
      row.is_ordered = false;
    follow_qualifiers(best_placed_, phrase("cup-file.best-placed", "best-placed teams"), notes);
    for (const auto& row : best_placed_)
      if (row.is_ordered && std::ranges::count(order(), row.row.team) == 0)
        order().push_back(row.row.team);
    std::ranges::stable_sort(order(), std::greater{}, [this](cups::team x) { return reach(x); });
    return order();
  }

private:
  std::vector<cups::team>& order() { return alone_.rounds.front().plan.order; }

  void read_later_rounds(const cup_layout& layout, std::size_t round) {
    for (auto i = layout.rounds.size(); i-- > round + 1;) {
      const auto& later = layout.rounds[i];
      const auto is_main = later.plan.section == cups::cup_section::main;
      // Teams with a bye went further than those in the next round, and those further than the
      // teams that play only for third place.
      const auto level = !is_main ? 1 : i == round + 1 ? 2 : 3;
      for (const auto& entry : later.entries)
        for (const auto team : entry)
          reach_[team] = level;
      if (is_main && i == round + 1 && !later.plan.has_groups())
        next_ties_ = later.entries;
    }
  }

  void play() {
    tables_.clear();
    if (!is_playable_)
      return;
    const auto cup = play_layout(file_, alone_, 1);
    if (!cup)
      return;
    auto stage = std::move(cups::resolve_bracket(*cup).rounds.front());
    for (auto& group : stage.groups)
      tables_.push_back(std::move(group.table));
    best_placed_ = std::move(stage.best_placed);
    // The bracket's own drawing of lots says nothing about the real one.
    const auto undo_lots = [](group_rows& rows) {
      for (auto& x : rows)
        if (x.row.told_apart_by && x.row.told_apart_by->by == drawing_of_lots)
          x.row.level_with_above = true;
    };
    std::ranges::for_each(tables_, undo_lots);
    undo_lots(best_placed_);
  }

  int reach(cups::team team) const {
    const auto found = reach_.find(team);
    return found == reach_.end() ? 0 : found->second;
  }

  int reach(const cups::group_row& x) const { return reach(x.row.team); }

  /// With six groups and four third-placed teams, these meet the winners of groups A to D (FIFA,
  /// and UEFA in 2016) or of groups B, C, E and F (UEFA since).
  bool is_odd_for_six_groups(const std::set<std::size_t>& meet_thirds) const {
    constexpr std::size_t six = 6;
    const auto& groups = round_.plan.groups;
    return groups.count == six && groups.best_placed == 4
           && meet_thirds != std::set<std::size_t>{0, 1, 2, 3}
           && meet_thirds != std::set<std::size_t>{1, 2, 4, six - 1};
  }

  void pin(group_rows& rows, std::size_t lower, const phrase& table,
           std::vector<phrase>& notes) const {
    for (auto& x : rows)
      x.is_ordered = x.is_ordered || x.row.points == rows[lower].row.points;
    notes.push_back(phrase(
      "cup-file.order-from-pairings",
      "The file does not show what put {upper} above {lower} ({table}), such as fair play points, "
      "a play-off or the drawing of lots. Their order follows the next round's pairings.",
      {{"upper", file_.teams[rows[lower - 1].row.team].name},
       {"lower", file_.teams[rows[lower].row.team].name},
       {"table", table}}));
  }

  void follow_qualifiers(group_rows& rows, const phrase& table, std::vector<phrase>& notes) const {
    // Teams that nothing separates share a rank.
    std::map<cups::team, int> rank;
    int current = 0;
    for (const auto& x : rows)
      rank[x.row.team] = x.row.level_with_above ? current : ++current;
    std::ranges::stable_sort(rows, std::greater{}, [this](auto& x) {
      return std::pair{x.row.points, reach(x)};
    });
    for (std::size_t i = 1; i < rows.size(); ++i) {
      const auto& upper = rows[i - 1];
      auto& lower = rows[i];
      lower.row.level_with_above = rank[upper.row.team] == rank[lower.row.team];
      if (upper.row.points == lower.row.points && reach(upper) > reach(lower)
          && rank[upper.row.team] >= rank[lower.row.team])
        pin(rows, i, table, notes);
    }
  }

  void follow_pattern(group_rows& rows, const phrase& table, std::vector<phrase>& notes) {
    for (std::size_t i = 1; i < rows.size(); ++i) {
      if (!rows[i].row.level_with_above || reach(rows[i]) != reach(rows[i - 1]))
        continue;
      const auto before = misfits();
      std::swap(rows[i - 1], rows[i]);
      const auto after = misfits();
      // A free draw has no pattern to follow.
      const auto is_telling = after != before && 4 * std::min(before, after) < next_ties_.size();
      if (!is_telling || after > before)
        std::swap(rows[i - 1], rows[i]);
      if (is_telling)
        pin(rows, i, table, notes);
    }
  }

  const season_file& file_;
  const layout_round& round_;
  cup_layout alone_;
  bool is_playable_ = false;
  std::map<cups::team, int> reach_;
  std::vector<std::vector<cups::team>> next_ties_;
  std::vector<group_rows> tables_;
  group_rows best_placed_;
};

/// How badly a layout's rules explain its pairings. Lower is better.
std::pair<std::size_t, bool> doubt_about(const season_file& file, const cup_layout& layout) {
  std::pair<std::size_t, bool> doubt{};
  for (std::size_t i = 0; i < layout.rounds.size(); ++i)
    if (layout.rounds[i].plan.has_groups()) {
      const group_stage_order stage{file, layout, i};
      doubt.first += stage.wrong_qualifiers();
      doubt.second = doubt.second || stage.misfits() > 0;
    }
  return doubt;
}

} // namespace

bool is_uefa_club_cup(std::string_view name) {
  return name_has(name, " champions europa conference ") && name_has(name, " league ")
         && !name_has(name, " caf afc concacaf ofc ");
}

bool had_away_goals(std::string_view name, int start_year) {
  return is_uefa_club_cup(name) && start_year < away_goals_abolished;
}

rules choose_table_rules(const season_file& file, const cup_layout& layout) {
  const auto year = file.start_year == 0 ? three_points_everywhere : file.start_year;
  const auto is_one_table
    = std::ranges::any_of(layout.rounds, [](auto& x) { return x.plan.groups.count == 1; });
  const auto known = known_tie_breaks(file.league, year, is_one_table);
  const auto has_three_points
    = year
      >= (name_has(file.league, " world ") ? three_points_at_world_cup : three_points_everywhere);
  auto tried = layout;
  tried.table_rules = rule_set("standard", 1, year).value_or(rules{});
  tried.table_rules.points.win = has_three_points ? 3 : 2;
  tried.table_rules.tie_breaks = known.empty() ? goals_first() : known;
  // Known regulations stand: a place that they do not explain was decided in another way.
  if (!known.empty())
    return tried.table_rules;
  auto best = tried.table_rules;
  auto least = doubt_about(file, tried);
  for (const auto win : {best.points.win, has_three_points ? 2 : 3})
    for (const auto& breaks :
         {goals_first(), head_to_head_first(false), head_to_head_first(true)}) {
      tried.table_rules.points.win = win;
      tried.table_rules.tie_breaks = breaks;
      const auto doubt = doubt_about(file, tried);
      if (win == best.points.win ? doubt < least : doubt.first < least.first) {
        least = doubt;
        best = tried.table_rules;
      }
    }
  return best;
}

std::vector<phrase> follow_pairings(const season_file& file, cup_layout& layout) {
  std::vector<phrase> notes;
  for (std::size_t i = 0; i < layout.rounds.size(); ++i)
    if (layout.rounds[i].plan.has_groups())
      layout.rounds[i].plan.order = group_stage_order{file, layout, i}.follow(notes);
  return notes;
}

} // namespace touchline::league
