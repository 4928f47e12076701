// Decides which matches of a division a file adds, replaces, merges or skips. Declared in
// update_draft.hpp.
#include "messages/league/matches/match_rules.hpp"
#include "server/imports/cups/cup_matching.hpp"
#include "server/imports/divisions/season_split.hpp"
#include "server/imports/divisions/update_draft.hpp"
#include "server/imports/match_merge.hpp"
#include "server/imports/reports/report_phrases.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace touchline::server {

namespace {

using league::season_match;

bool is_result_command(const import_command& x) {
  return std::holds_alternative<ResultCreate>(x.message);
}

class division_planner {
public:
  explicit division_planner(update_draft& draft)
    : draft_{draft},
      out_{draft.out},
      planner_{draft.season, draft.known, draft.choice.corrections, draft.out} {}

  void plan() {
    // A decider's result comes first, because it may decide who is in the play-offs.
    find_play_offs(true);
    find_league_matches();
    find_play_offs(false);
    drop_idle_teams();
    std::vector<std::optional<match_update>> updates(rows_.size());
    std::map<uint32_t, match_update*> stored;
    for (size_t i = 0; i < rows_.size(); ++i)
      if (const auto number = rows_[i].second->number(); number > 0)
        stored[number] = &updates[i].emplace(merge(rows_[i].first, *rows_[i].second));
    plan_list(draft_, stored);
    for (size_t i = 0; i < rows_.size(); ++i)
      planner_.add(updates[i] ? *updates[i] : merge(rows_[i].first, *rows_[i].second));
    annul_drawn_matches();
    order_commands();
  }

private:
  bool is_new(const Fixture& x) const {
    return x.number() > std::min<size_t>(draft_.known_count, draft_.planned_count);
  }

  match_update merge(season_match row, const Fixture& stored) {
    const auto is_league = is_league_match(stored);
    const auto is_over = is_league ? draft_.is_over() : draft_.season.complete();
    merge_terms terms{is_new(stored), is_over && !draft_.choice.corrections && !is_new(stored)};
    const auto is_out
      = [this](auto team) { return std::ranges::count(draft_.file.expelled, team); };
    if (is_league
        && (is_out(row.home) + is_out(row.away) > 0 || (draft_.has_left(row) && !row.counts()))) {
      skip_left(row);
      terms.is_fixed = true;
      row = {};
    } else if (terms.is_fixed && row.counts() && !stored.has_score()) {
      draft_.skip(row, phrase("import.skipped-late-result",
                              "The season's league matches are over. Import the file with "
                              "corrections to add results."));
      row = {};
    } else if (is_league && draft_.has_left(row)) {
      static_cast<league::match_slot&>(row) = {};
    }
    return planner_.merge(std::move(row), stored, terms);
  }

  /// In an export, such a row agrees with the season.
  void skip_left(const season_match& row) {
    if (draft_.file.exported.empty())
      draft_.skip(row,
                  phrase("import.skipped-team-left",
                         "One of the teams has left the division, so the match does not count."));
  }

  Fixture& add(const season_match& row) {
    auto& x = draft_.fixtures.emplace_back();
    std::tie(*x.mutable_home(), *x.mutable_away()) = draft_.teams_of(row);
    put_slot(to_match_slot(row), x);
    x.set_round(row.round);
    x.set_reason(reason_of_row(row));
    if (!row.date) {
      x.clear_time();
      x.set_state(POSTPONED);
    }
    rows_.emplace_back(row, &x);
    return x;
  }

  void find_league_matches() {
    const auto pair_at = [this](size_t i) {
      return std::minmax(draft_.fixture_of[i]->home(), draft_.fixture_of[i]->away());
    };
    const auto& rows = draft_.file.matches;
    // Where a result stays at its ground, the return match does too.
    std::set<std::pair<std::string, std::string>> held;
    for (size_t i = 0; i < rows.size(); ++i)
      if (draft_.is_exchanged(i) && draft_.fixture_of[i]->has_score()
          && !(draft_.choice.corrections && rows[i].counts()))
        held.insert(pair_at(i));
    size_t too_late = 0;
    for (size_t i = 0; i < rows.size(); ++i)
      if (draft_.is_exchanged(i)) {
        exchange(rows[i], *draft_.fixture_of[i], held.contains(pair_at(i)));
      } else if (draft_.fixture_of[i] != nullptr) {
        rows_.emplace_back(rows[i], draft_.fixture_of[i]);
      } else if (draft_.is_over() && rows[i].split_part == 0) {
        ++too_late;
        draft_.skip(rows[i],
                    phrase("import.skipped-season-over", "The season's league matches are over."));
      } else if (draft_.has_left(rows[i]) && (draft_.known.list || !rows[i].date)) {
        skip_left(rows[i]);
      } else {
        add(rows[i]);
      }
    if (too_late > 0)
      out_.report.notes.push_back(
        phrase("import.season-over",
               "The season's league matches are over, so {count, plural, one {# extra match in the "
               "file is} other {# extra matches in the file are}} skipped.",
               {{"count", too_late}}));
  }

  /// A file that gives a match another home team replaces it with a new match.
  void exchange(const season_match& row, Fixture& known, bool is_held) {
    const auto title = match_title(draft_.season.teams(), known);
    if (!is_new(known))
      (is_held ? out_.report.kept : out_.report.called_off)
        .push_back({known.number(), title,
                    known.has_score() ? reported_outcome(known) : reported_slot(slot_of(known)),
                    phrase("import.other-home-team", "{team} at home",
                           {{"team", draft_.file.team_name(row.home)}})});
    if (is_held)
      return draft_.skip(row, phrase("import.skipped-other-home-team",
                                     "The season has this match with the other team at home. "
                                     "Import the file with corrections to change it."));
    const auto send = [&](auto message) {
      message.set_number(known.number());
      out_.commands.push_back({std::move(message), title, known.number()});
    };
    *out_.record.add_before() = known;
    if (known.has_score())
      send(ResultWithdraw{});
    send(FixtureRemove{});
    known.set_state(REMOVED);
    out_.merged.push_back(known);
    add(row);
  }

  /// The season itself decides who is in its play-offs. Only an export marks its deciders.
  void find_play_offs(bool are_deciders) {
    std::vector<const Fixture*> stored;
    for (const auto& x : std::span{draft_.fixtures}.first(draft_.known_count))
      if (!is_league_match(x) && x.state() != REMOVED
          && (x.decider() == are_deciders || draft_.file.exported.empty()))
        stored.push_back(&x);
    std::vector<knock_out_row> rows;
    for (const auto& x : draft_.file.play_offs) {
      if (are_deciders != (x.is_decider && !draft_.file.exported.empty()))
        continue;
      if (std::max(x.home, x.away) < draft_.file.teams.size())
        rows.push_back({x, draft_.teams_of(x)});
      else
        out_.report.skipped.emplace_back(x.place, not_drawn());
    }
    // Two teams can have only one decider without a result, and none has one at first.
    std::set<std::pair<league::team_index, league::team_index>> added;
    std::ranges::stable_partition(rows, [are_deciders](const knock_out_row& x) {
      return !are_deciders || x.match.status != league::match_status::annulled;
    });
    const auto found = find_knock_outs(rows, stored, draft_.season.rules());
    for (size_t i = 0; i < rows.size(); ++i)
      if (const auto& row = rows[i].match; found[i] != nullptr)
        rows_.emplace_back(with_sides_of(row, rows[i].teams.first, *found[i]), found[i]);
      else if (are_deciders && (row.counts() || draft_.is_creating()) && !draft_.has_left(row)
               && added.emplace(std::minmax(row.home, row.away)).second)
        add(row).set_decider(true);
      else if (!are_deciders && draft_.season.rules().play_offs() > 0)
        await_play_off(rows[i]);
      else
        out_.report.skipped.emplace_back(row.place, not_drawn());
  }

  static phrase not_drawn() {
    return phrase(
      "import.skipped-play-off",
      "Play-offs do not count towards the table, and the season does not have this one.");
  }

  void await_play_off(const knock_out_row& row) {
    auto match = match_to_draw(row);
    match.set_play_off(true);
    out_.waiting.emplace_back(row.match.place, not_drawn());
    if (!draft_.season.complete())
      planner_.announce(planner_.merge(row.match, match, {.is_new = true}));
  }

  /// A team does not join a season if all of its rows are skipped.
  void drop_idle_teams() {
    std::set<std::string> needed;
    for (const auto& x : draft_.fixtures)
      needed.insert({x.home(), x.away()});
    for (const auto& x : draft_.departures)
      needed.insert(x.first);
    auto& teams = *draft_.season.mutable_teams();
    for (auto i = teams.size() - 1; draft_.known.list && i >= draft_.known.list->teams_size(); --i)
      if (const auto team = teams[i]; !needed.contains(team.team())) {
        const auto is_its = [&team](const auto& x) { return x.team() == team.team(); };
        std::erase_if(out_.teams, is_its);
        std::erase_if(out_.aliases, is_its);
        std::erase(out_.report.new_teams, team.name());
        teams.DeleteSubrange(i, 1);
      }
  }

  /// The season would wait for a match that is removed, and does not for one that is annulled.
  void annul_drawn_matches() {
    if (!draft_.is_divided())
      return;
    const std::set<const Fixture*> in_file{draft_.fixture_of.begin(), draft_.fixture_of.end()};
    season_match row;
    row.status = league::match_status::annulled;
    row.reason = "Not played after the division was split";
    for (const auto* x :
         drawn_in_vain(draft_.file, std::span{draft_.fixtures}.first(draft_.known_count)))
      if (!in_file.contains(x))
        planner_.add(planner_.merge(row, *x, {}));
  }

  /// The last result may end the league matches, so everything else comes before it. Teams leave
  /// just before it, once their own results are in.
  void order_commands() {
    auto& commands = out_.commands;
    const auto results = std::ranges::stable_partition(commands, std::not_fn(is_result_command));
    const auto is_of_others = [this](const import_command& x) {
      const auto& result = std::get<ResultCreate>(x.message);
      return std::ranges::none_of(draft_.departures, [&result](const auto& gone) {
        return gone.first == result.home() || gone.first == result.away();
      });
    };
    std::optional<import_command> last;
    if (!draft_.departures.empty() && results.size() > 1) {
      std::ranges::stable_partition(results, std::not_fn(is_of_others));
      if (is_of_others(commands.back())) {
        last = std::move(commands.back());
        commands.pop_back();
      }
    }
    for (const auto& x : draft_.departures)
      commands.push_back(x.second);
    if (last)
      commands.push_back(*last);
    if (!draft_.end)
      return;
    for (const auto& [row, match] : rows_)
      if (draft_.open_rows.contains(row.place) && is_league_match(*match))
        draft_.end->add_still_to_play(match->number());
    commands.push_back({*draft_.end, phrase("import.end-label", "end of the season")});
  }

  update_draft& draft_;
  season_update& out_;
  match_planner planner_;
  /// The rows that are imported, each with its stored or new match.
  std::vector<std::pair<season_match, const Fixture*>> rows_;
};

} // namespace

void plan_matches(update_draft& draft) {
  division_planner{draft}.plan();
}

} // namespace touchline::server
