// The steps of a cup's import, round by round. Declared in cup_import_plan.hpp.
#include "actors/league/cups/cup_model.hpp"
#include "league/cups/draw.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "server/imports/cups/cup_import_plan.hpp"
#include "server/imports/import_rules.hpp"
#include "server/imports/match_planner.hpp"
#include "server/imports/reports/report_phrases.hpp"

#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <utility>

namespace touchline::server {

namespace {

/// The command that repeats an exported draw: its seed if that gives the same draw, or else its
/// pairings. Nothing if the draw does not fit the cup.
std::optional<CupDraw> repeated_draw(const RecordedDraw& recorded, const FixtureList& list) {
  const auto model = actors::model_of_cup(actors::parts_of_cup(list));
  const size_t round = recorded.stage() - 1;
  if (round >= model.bracket.rounds.size())
    return std::nullopt;
  const auto& slots = model.bracket.rounds[round].slots;
  const auto& plan = model.state.format.rounds[round];
  cups::round_draw own;
  for (const auto& x : recorded.entries())
    own.entries.emplace_back(x.positions().begin(), x.positions().end());
  for (const auto& x : recorded.matches())
    own.matches.emplace_back(x.positions().begin(), x.positions().end());
  if (!cups::fits_round(own, plan))
    return std::nullopt;
  CupDraw draw;
  draw.set_stage(recorded.stage());
  if (recorded.has_seed()
      && cups::random_draw(model.state.format, round, slots, recorded.seed()).entries
           == own.entries) {
    draw.set_seed(recorded.seed());
    return draw;
  }
  const auto key_at = [&](size_t position) {
    const auto& candidates = slots[position].candidates;
    return model.key_of(candidates.empty() ? cups::no_team : candidates.front());
  };
  for (const auto& entry : own.entries) {
    if (plan.has_groups()) {
      const auto number = draw.groups_size();
      auto& group = *draw.add_groups();
      if (number < recorded.names_size())
        group.set_name(recorded.names(number));
      for (const auto position : entry)
        group.add_teams(key_at(position));
    } else {
      auto& tie = *draw.add_ties();
      tie.set_home(key_at(entry.front()));
      tie.set_away(entry.size() == 2 ? key_at(entry.back()) : std::string{});
    }
  }
  for (const auto& pairing : own.matches) {
    auto& match = *draw.add_matches();
    match.set_home(key_at(pairing.front()));
    match.set_away(key_at(pairing.back()));
  }
  return draw;
}

class cup_course : public std::enable_shared_from_this<cup_course> {
public:
  explicit cup_course(cup_import_plan plan)
    : plan_{std::move(plan)},
      is_done_(plan_.matches.size()) {
    for (const auto* x : bracket_matches(plan_.known))
      if (x->stage() != plan_.redrawn_stage)
        earlier_.insert(x->number());
  }

  season_update first() {
    auto out = std::move(plan_.update);
    name_ = out.record.file();
    match_planner planner{plan_.season, plan_.known, plan_.takes_corrections, out};
    out.has_later_changes
      = !plan_.missing.recorded.empty() || !plan_.adjustments.empty() || !plan_.withdrawals.empty();
    const auto found = find(plan_.known);
    const auto announce = [&](size_t i, const Fixture& match) {
      out.has_later_changes |= planner.announce(merge(planner, plan_.matches[i], match));
    };
    const auto is_there = [&](size_t i) { return found[i] != nullptr && !is_new(*found[i]); };
    for (size_t i = 0; i < found.size(); ++i)
      if (is_there(i))
        announce(i, *found[i]);
    if (out.report.corrected.empty())
      plan_.again = {};
    for (size_t i = 0; i < found.size(); ++i)
      if (!is_there(i) && (plan_.follows_file || plan_.again))
        announce(i, match_to_draw(plan_.matches[i]));
      else if (!is_there(i))
        report_missing(plan_.matches[i], out);
    continue_after(out);
    return out;
  }

private:
  void continue_after(season_update& step) {
    step.next = [self = shared_from_this()](const auto& known) { return self->next(known); };
  }

  /// Goes on until there is something to send, because that may give the cup further matches.
  tl::expected<season_update, refusal> next(const known_season& known) {
    season_update out;
    out.record.set_file(name_);
    const auto& list = known.list ? *known.list : FixtureList::default_instance();
    const auto found = find(known);
    for (; std::cmp_less_equal(stage_, list.cup().format().rounds_size()); ++stage_) {
      if (std::exchange(drawn_, stage_) < stage_)
        add_draw(list, out);
      if (out.commands.empty())
        add_matches(found, out);
      if (out.commands.empty())
        add_decisions(list, out);
      if (out.commands.empty())
        continue;
      continue_after(out);
      return out;
    }
    out.next = plan_.again;
    for (size_t i = 0; i < is_done_.size() && !plan_.again; ++i)
      if (!is_done_[i])
        report_missing(plan_.matches[i], out);
    return out;
  }

  std::vector<const Fixture*> find(const known_season& known) const {
    return find_knock_outs(plan_.matches, bracket_matches(known), plan_.season.rules());
  }

  bool is_new(const Fixture& match) const { return !earlier_.contains(match.number()); }

  match_update merge(const match_planner& planner, const knock_out_row& row,
                     const Fixture& match) const {
    return planner.merge(with_sides_of(row.match, row.teams.first, match), match,
                         {.is_new = is_new(match)});
  }

  void report_missing(const knock_out_row& row, season_update& out) const {
    const auto why = phrase(
      "cup-file.no-such-match",
      "The cup does not have {home} v {away} yet. Enter the earlier results and the draw first.",
      {{"home", team_name_in(plan_.season.teams(), row.teams.first)},
       {"away", team_name_in(plan_.season.teams(), row.teams.second)}});
    leave_out_row(row.match, league::import_code::unknown_team, why, out);
  }

  void add_draw(const FixtureList& list, season_update& out) const {
    const auto& missing = plan_.missing;
    const auto typed = std::ranges::find(missing.draws, stage_, &CupDraw::stage);
    const auto recorded = std::ranges::find(missing.recorded, stage_, &RecordedDraw::stage);
    // A final on neutral ground needs no draw.
    const auto is_paired = std::ranges::any_of(list.fixtures(), [this](const Fixture& x) {
      return x.stage() == stage_ && is_in_bracket(x);
    });
    if (is_paired || (typed == missing.draws.end() && recorded == missing.recorded.end()))
      return;
    const auto label
      = phrase("cup-file.draw-label", "the draw for round {round}", {{"round", stage_}});
    if (auto message = typed != missing.draws.end() ? *typed : repeated_draw(*recorded, list))
      return out.commands.push_back({std::move(*message), label});
    out.report.left_out.push_back(
      refused_command(label, phrase("cup-file.draw-does-not-fit",
                                    "It does not fit the cup's format. Export the cup again.")));
  }

  /// A withdrawal awards these matches itself.
  bool awaits_withdrawal(const knock_out_row& x) const {
    const auto is_played = x.match.counts() && x.match.awarded_to == league::award::by_goals;
    return !is_played && std::ranges::any_of(plan_.withdrawals, [&x](const Withdrawal& gone) {
      return gone.stage() <= x.stage
             && (gone.team() == x.teams.first || gone.team() == x.teams.second);
    });
  }

  /// Whether a new match's tie has an award in its first leg and yet a result in its second.
  bool is_overturned_tie(const Fixture& match, const std::vector<const Fixture*>& found) const {
    int legs = 0;
    for (size_t i = 0; i < found.size(); ++i)
      if (const auto* x = found[i]; x != nullptr && x->tie() == match.tie() && x->group() == 0
                                    && x->stage() == match.stage() && is_open(*x) && is_new(*x)) {
        const auto& row = plan_.matches[i];
        const auto is_awarded = row.match.awarded_to != league::award::by_goals;
        legs
          += row.match.counts() && (x->leg() == 1 ? is_awarded : !awaits_withdrawal(row)) ? 1 : 0;
      }
    return legs == 2;
  }

  /// A new match with what must be set before it is merged: the file's home team, no date if it
  /// never had one, and the result if its tie was overturned.
  Fixture prepared(size_t i, const std::vector<const Fixture*>& found) const {
    const auto& [row, teams, stage] = plan_.matches[i];
    auto match = *found[i];
    if (!is_open(match) || !is_new(match))
      return match;
    if (stage > 0 && teams.first != match.home()) {
      match.mutable_home()->swap(*match.mutable_away());
      match.set_reversed(!match.reversed());
    }
    if (is_overturned_tie(match, found)) {
      *match.mutable_score()
        = result_of_row(with_sides_of(row, teams.first, match), match, plan_.season.rules())
            .score();
      match.set_state(row.stands ? ABANDONED : SCHEDULED);
      match.set_reason(reason_of_row(row));
    } else if (!row.date && row.status == league::match_status::postponed && is_scheduled(match)) {
      match.clear_date();
      match.clear_time();
      match.set_state(POSTPONED);
      match.set_reason(reason_of_row(row));
    }
    return match;
  }

  void add_matches(const std::vector<const Fixture*>& found, season_update& out) {
    std::vector<std::pair<size_t, Fixture>> due;
    // One command for both legs, because an award in the first cancels an unplayed second.
    std::map<team_keys, SeasonRestore> ties;
    for (size_t i = 0; i < found.size(); ++i)
      if (!is_done_[i] && found[i] != nullptr && found[i]->stage() <= stage_
          && (!awaits_withdrawal(plan_.matches[i]) || is_overturned_tie(*found[i], found)))
        if (auto& x = due.emplace_back(i, prepared(i, found)).second; !has_same_bytes(x, *found[i]))
          *ties[std::minmax(x.home(), x.away())].add_matches()->mutable_fixture() = x;
    for (const auto& [teams, message] : ties) {
      const auto& x = message.matches(0).fixture();
      out.commands.push_back({message, match_title(plan_.season.teams(), x), x.number()});
    }
    // A first leg can have a shoot-out only once the second is void.
    std::ranges::stable_sort(due, {}, [&](const auto& x) {
      return std::pair{plan_.matches[x.first].match.status != league::match_status::annulled,
                       x.second.number()};
    });
    match_planner planner{plan_.season, plan_.known, plan_.takes_corrections, out};
    for (const auto& [i, match] : due) {
      is_done_[i] = true;
      planner.add(merge(planner, plan_.matches[i], match));
    }
  }

  /// An export's points adjustments and withdrawals, once their round has its results.
  void add_decisions(const FixtureList& list, season_update& out) {
    if (stage_ > 0 && list.cup().format().rounds(static_cast<int>(stage_) - 1).has_groups())
      for (const auto& x : std::exchange(plan_.adjustments, {}))
        out.commands.push_back(adjustment_command(x, true));
    std::erase_if(plan_.withdrawals, [&](const Withdrawal& x) {
      if (x.stage() <= stage_)
        out.commands.push_back(withdrawal_command(x, true));
      return x.stage() <= stage_;
    });
  }

  cup_import_plan plan_;
  std::string name_;
  /// The numbers of the matches that the cup had before the import, and keeps.
  std::set<uint32_t> earlier_;
  std::vector<bool> is_done_;
  uint32_t stage_ = 0;
  /// The last round whose draw has had its turn.
  uint32_t drawn_ = 0;
};

} // namespace

season_update first_cup_step(cup_import_plan plan) {
  return std::make_shared<cup_course>(std::move(plan))->first();
}

} // namespace touchline::server
