#include "league/cup_files/cup_stages.hpp"

#include "league/listed_words.hpp"

#include <algorithm>
#include <limits>
#include <map>
#include <tuple>
#include <utility>

namespace touchline::league {

namespace {

/// Larger groups make a cup only if its name says so.
constexpr std::size_t largest_cup_group = 6;

using team_pair = std::pair<int, int>;

team_pair pair_of(const staged_pairing& x) {
  return std::minmax(x.home, x.away);
}

std::set<team_pair> pairs_of(const stage_entry& matches) {
  std::set<team_pair> pairs;
  for (const auto& x : matches)
    pairs.insert(pair_of(x));
  return pairs;
}

/// Matches without a date come last, in the file's order.
auto time_of(const staged_pairing& x) {
  return std::tuple{!x.match.date, x.match.date, x.match.number};
}

/// Sorts matches into lists by a key, in the order of each key's first match.
template <class Key>
std::vector<stage_entry> sorted_by(stage_entry matches, Key key_of) {
  std::vector<stage_entry> lists;
  std::map<decltype(key_of(matches.front())), std::size_t> places;
  for (auto& x : matches) {
    const auto [at, is_new] = places.try_emplace(key_of(x), lists.size());
    if (is_new)
      lists.emplace_back();
    lists[at->second].push_back(std::move(x));
  }
  return lists;
}

/// The sets of teams that never meet a team of another set.
std::vector<stage_entry> separate_sets(stage_entry matches) {
  std::map<int, int> parent;
  const auto root_of = [&parent](int team) {
    for (parent.try_emplace(team, team); parent[team] != team; team = parent[team])
      parent[team] = parent[parent[team]];
    return team;
  };
  for (const auto& x : matches) {
    const auto root = root_of(x.home);
    parent[root_of(x.away)] = root;
  }
  return sorted_by(std::move(matches), [&](const staged_pairing& x) { return root_of(x.home); });
}

/// Knock-out pairings form a tree. Even a group of three has a circle.
bool is_played_for_tables(const stage_entry& matches) {
  constexpr std::size_t smallest_group = 3;
  const auto teams = teams_of_entry(matches).size();
  const auto circles = pairs_of(matches).size() + separate_sets(matches).size() - teams;
  return circles > 0 && circles * smallest_group >= teams;
}

/// Splits matches in which teams have several opponents into rounds. A tie belongs to the round
/// before its teams' next tie.
std::vector<stage_entry> successive_rounds(stage_entry matches) {
  const auto ties = sorted_by(matches, pair_of);
  std::vector<std::size_t> depth(ties.size());
  std::vector<std::vector<std::size_t>> next(ties.size());
  std::map<int, std::size_t> latest;
  for (std::size_t i = 0; i < ties.size(); ++i)
    for (const auto team : {ties[i].front().home, ties[i].front().away}) {
      if (const auto before = latest.find(team); before != latest.end()) {
        depth[i] = std::max(depth[i], depth[before->second] + 1);
        next[before->second].push_back(i);
      }
      latest[team] = i;
    }
  std::map<team_pair, std::size_t> round_of;
  for (auto i = ties.size(); i-- > 0;) {
    if (!next[i].empty())
      depth[i] = depth[std::ranges::min(next[i], {}, [&](std::size_t x) { return depth[x]; })] - 1;
    round_of[pair_of(ties[i].front())] = depth[i];
  }
  const auto round = [&](const staged_pairing& x) { return round_of[pair_of(x)]; };
  std::ranges::stable_sort(matches, {}, round);
  return sorted_by(std::move(matches), round);
}

class stage_finder {
public:
  cup_stages find(std::span<const named_match> matches, std::span<const named_match> unpaired) {
    std::vector<const named_match*> open;
    for (const auto& x : unpaired)
      open.push_back(&x);
    auto all = number_teams(without_placeholders(matches, open));
    std::ranges::stable_sort(all, {}, time_of);
    share_out(std::move(all));
    order_stages();
    std::ranges::for_each(open, [this](const named_match* x) { take_open_tie(*x); });
    return std::move(found_);
  }

private:
  const round_label& label_of(const named_match& x) {
    const auto [at, is_new] = labels_.try_emplace({x.match.stage, x.group, x.match.round});
    if (is_new)
      at->second = read_round_label(x);
    return at->second;
  }

  std::vector<const named_match*> without_placeholders(std::span<const named_match> matches,
                                                       std::vector<const named_match*>& open) {
    std::set<std::string_view> real;
    for (const auto& x : matches)
      if (x.match.full_time || label_of(x).kind == round_kind::group
          || label_of(x).key == label_of(matches.front()).key)
        real.insert({x.home, x.away});
    const auto is_open
      = [&real](const std::string& x) { return !real.contains(x) && may_be_placeholder(x); };
    std::vector<const named_match*> paired;
    for (const auto& x : matches)
      (label_of(x).kind != round_kind::plain && (is_open(x.home) || is_open(x.away)) ? open
                                                                                     : paired)
        .push_back(&x);
    return paired;
  }

  /// A name is another spelling of a team that does not already play that round or that day.
  int number_of(const std::string& name, const std::string& key, const named_match& match) {
    if (const auto known = numbers_.find(name); known != numbers_.end())
      return known->second;
    auto& similar = similar_[telling_words(name)];
    const auto is_same = [&](int team) {
      const auto& other = found_.teams[static_cast<std::size_t>(team)].name;
      const auto shares = [&](const std::string& x) { return occasions_[other].contains(x); };
      return key.empty() && other != match.home && other != match.away
             && (name_words(name) == name_words(other)
                 || (is_same_club(name, other) && std::ranges::none_of(occasions_[name], shares)));
    };
    if (const auto same = std::ranges::find_if(similar, is_same); same != similar.end()) {
      found_.teams[static_cast<std::size_t>(*same)].aliases.push_back(name);
      return numbers_[name] = *same;
    }
    similar.push_back(static_cast<int>(found_.teams.size()));
    found_.teams.push_back({name, key, {}});
    return numbers_[name] = similar.back();
  }

  stage_entry number_teams(const std::vector<const named_match*>& matches) {
    for (const auto* x : matches)
      for (const auto* name : {&x->home, &x->away}) {
        if (x->match.date)
          occasions_[*name].insert(x->match.date.to_string());
        if (const auto& label = label_of(*x); label.kind != round_kind::group && !label.key.empty())
          occasions_[*name].insert(label.key);
      }
    stage_entry out;
    for (const auto* x : matches) {
      const auto home = number_of(x->home, x->home_key, *x);
      out.push_back({x->match, home, number_of(x->away, x->away_key, *x), label_of(*x)});
    }
    return out;
  }

  void share_out(stage_entry all) {
    std::map<round_kind, stage_entry> kinds;
    std::map<team_pair, round_label> earlier;
    for (auto& x : all) {
      // "Replay" or "Second leg" alone belongs to the round in which the teams last met.
      if (const auto before = earlier.find(pair_of(x));
          x.label.key.empty() && (x.label.is_leg || x.label.is_replay) && before != earlier.end()) {
        const auto own = std::exchange(x.label, before->second);
        std::tie(x.label.is_leg, x.label.is_replay) = std::pair{own.is_leg, own.is_replay};
      }
      earlier[pair_of(x)] = x.label;
      kinds[x.label.kind].push_back(std::move(x));
    }
    for (auto& group : sorted_by(std::move(kinds[round_kind::group]), key_of))
      add_groups(std::move(group));
    if (is_played_for_tables(kinds[round_kind::plain]))
      add_groups(std::move(kinds[round_kind::plain]));
    else
      add_rounds(std::move(kinds[round_kind::plain]));
    add_rounds(std::move(kinds[round_kind::knock_out]));
    add_group_stages();
    if (auto& third = kinds[round_kind::third_place]; pairs_of(third).size() == 1)
      found_.third_place = {.label = third.front().label, .entries = {std::move(third)}};
    else
      found_.extra = std::move(third);
    std::ranges::move(kinds[round_kind::extra], std::back_inserter(found_.extra));
  }

  static std::string key_of(const staged_pairing& x) { return x.label.key; }

  void add_groups(stage_entry matches) {
    if (matches.front().label.names_one_group)
      groups_.push_back(std::move(matches));
    else
      std::ranges::move(separate_sets(std::move(matches)), std::back_inserter(groups_));
  }

  void add_rounds(stage_entry matches) {
    for (auto& named : sorted_by(std::move(matches), key_of)) {
      if (is_played_for_tables(named)) {
        add_groups(std::move(named));
        continue;
      }
      auto rounds = successive_rounds(std::move(named));
      for (auto& round : rounds) {
        auto label = rounds.size() == 1 ? round.front().label : round_label{};
        found_.main.push_back(
          {.label = std::move(label), .entries = sorted_by(std::move(round), pair_of)});
      }
    }
  }

  /// A group with a team of an earlier group belongs to the next group stage.
  void add_group_stages() {
    std::ranges::stable_sort(groups_, {}, [](const stage_entry& x) { return time_of(x.front()); });
    std::vector<cup_stage> stages;
    std::map<int, std::size_t> stages_played;
    for (auto& group : groups_) {
      const auto teams = teams_of_entry(group);
      std::size_t stage = 0;
      for (const auto team : teams)
        stage = std::max(stage, stages_played[team]);
      for (const auto team : teams)
        stages_played[team] = stage + 1;
      if (stage == stages.size())
        stages.push_back({.label = group.front().label, .has_groups = true});
      stages[stage].entries.push_back(std::move(group));
    }
    for (auto& stage : stages) {
      std::ranges::stable_sort(stage.entries, {}, [](const stage_entry& x) {
        const auto& first = x.front();
        const auto key = first.label.names_one_group ? first.label.key : std::string{};
        return std::tuple{key.size(), key, first.match.number};
      });
      found_.main.push_back(std::move(stage));
    }
  }

  /// By the middle one of the entries' first matches, which one wrong date does not move. If a
  /// stage has no dates, the file's order counts.
  void order_stages() {
    const auto has_dates = std::ranges::all_of(found_.main, [](const cup_stage& x) {
      return static_cast<bool>(x.entries.front().front().match.date);
    });
    const auto start_of = [has_dates](const cup_stage& stage) {
      std::vector<decltype(time_of(stage.entries.front().front()))> starts;
      for (const auto& entry : stage.entries)
        starts.push_back(time_of(entry.front()));
      std::ranges::sort(starts);
      const auto [is_undated, date, number] = starts[(starts.size() - 1) / 2];
      // A file may list the rounds of one day from the final backwards.
      const auto size = stage.has_groups || stage.label.teams == 0
                          ? std::numeric_limits<int>::max()
                          : static_cast<int>(stage.label.teams);
      return has_dates ? std::tuple{is_undated, date, -size, number}
                       : std::tuple{false, calendar_date{}, 0, number};
    };
    std::ranges::stable_sort(found_.main, {}, start_of);
  }

  void take_open_tie(const named_match& match) {
    const auto& label = label_of(match);
    const auto stage = std::ranges::find_if(
      found_.main, [&](const cup_stage& x) { return !x.has_groups && x.label.key == label.key; });
    const auto is_bye = [](const std::string& x) { return is_listed(" bye freilos exempt ", x); };
    if (stage == found_.main.end()) {
      if (label.kind == round_kind::knock_out)
        found_.open_places = std::max(found_.open_places, label.teams);
    } else if (is_bye(match.home) == is_bye(match.away)) {
      stage->has_open_ties = !is_bye(match.home);
    } else {
      stage->byes.push_back(number_of(is_bye(match.home) ? match.away : match.home, {}, match));
    }
  }

  cup_stages found_;
  std::vector<stage_entry> groups_;
  std::map<std::tuple<std::string, std::string, std::string>, round_label> labels_;
  std::map<std::string, int> numbers_;
  std::map<std::vector<std::string>, std::vector<int>> similar_;
  /// The dates and rounds in which each name occurs.
  std::map<std::string, std::set<std::string>> occasions_;
};

/// In a knock-out, nearly every tie is the last for one of its teams.
bool eliminates_teams(const std::vector<cup_stage>& stages) {
  constexpr std::size_t ties_for_an_exception = 8;
  std::set<int> later;
  std::size_t ties = 0;
  std::size_t both_go_on = 0;
  for (auto i = stages.size(); i-- > 0;) {
    for (const auto& tie : stages[i].entries) {
      ++ties;
      both_go_on += later.contains(tie.front().home) && later.contains(tie.front().away) ? 1U : 0U;
    }
    later.merge(stages[i].teams());
  }
  // The losers of the semi-finals may meet in a match that has no name.
  const auto third_place = stages.size() > 1 && stages.back().label.key.empty() ? 2U : 0U;
  return both_go_on <= third_place + ties / ties_for_an_exception;
}

bool has_small_groups(const cup_stage& stage) {
  return stage.entries.size() > 1 && std::ranges::all_of(stage.entries, [](const stage_entry& x) {
           return teams_of_entry(x).size() <= largest_cup_group;
         });
}

/// One large table in which each team meets only a few of the others.
bool is_league_phase(const cup_stage& stage) {
  constexpr std::size_t fewest_teams = 16;
  const auto teams = stage.teams().size();
  const auto opponents = 2 * pairs_of(stage.entries.front()).size() / teams;
  return stage.entries.size() == 1 && teams >= fewest_teams && 3 * opponents <= teams;
}

} // namespace

std::set<int> cup_stage::teams() const {
  std::set<int> all;
  for (const auto& entry : entries)
    for (const auto& x : entry)
      all.insert({x.home, x.away});
  return all;
}

std::vector<int> teams_of_entry(const stage_entry& entry) {
  std::vector<int> teams;
  std::set<int> seen;
  for (const auto& x : entry)
    for (const auto team : {x.home, x.away})
      if (seen.insert(team).second)
        teams.push_back(team);
  return teams;
}

bool is_round_robin(const stage_entry& group) {
  const auto teams = teams_of_entry(group).size();
  return 2 * pairs_of(group).size() == teams * (teams - 1);
}

cup_stages find_cup_stages(std::span<const named_match> matches,
                           std::span<const named_match> unpaired) {
  return stage_finder{}.find(matches, unpaired);
}

bool is_cup(const cup_stages& stages, std::string_view name) {
  const auto& main = stages.main;
  const auto any = [&main](auto test) { return std::ranges::any_of(main, test); };
  const auto is_half_season = [](const cup_stage& x) {
    const auto& key = x.entries.front().front().label.key;
    return key.find("apertura") != std::string::npos || key.find("clausura") != std::string::npos;
  };
  if (main.empty() || any(is_half_season))
    return false;
  const auto is_named = is_cup_name(name);
  const auto has_bracket = stages.open_places > 0 || any([](const cup_stage& x) {
                             return !x.has_groups && x.label.teams > 0;
                           });
  const auto groups = std::ranges::find_if(main, &cup_stage::has_groups);
  if (groups == main.end()) {
    constexpr std::size_t enough_rounds = 3;
    constexpr std::size_t enough_teams = 8;
    const auto is_far = main.size() >= enough_rounds && stages.teams.size() >= enough_teams;
    const auto is_group = std::ranges::count(name_words(name), "group") > 0;
    const auto is_play_off = any([](auto& x) { return x.label.key.starts_with("play"); });
    return eliminates_teams(main)
           && ((is_named && !is_group) || is_far
               || (has_bracket && !is_play_off && (main.size() > 1 || stages.open_places > 0)));
  }
  const auto has_ties
    = stages.open_places > 0 || any([](const cup_stage& x) { return !x.has_groups; });
  const auto has_division = any([](const cup_stage& x) {
    return x.has_groups && !has_small_groups(x) && x.teams().size() > largest_cup_group
           && !is_league_phase(x);
  });
  if (has_division && !is_named)
    return false;
  if (!has_ties)
    return main.size() > 1 && has_small_groups(*groups)
           && main.back().teams().size() < groups->teams().size();
  return is_named || (has_small_groups(*groups) && (has_bracket || groups != main.begin()))
         || (has_bracket && is_league_phase(*groups));
}

} // namespace touchline::league
