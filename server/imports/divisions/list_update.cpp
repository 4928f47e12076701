// The fixture list that adds and moves a division's matches. Declared in update_draft.hpp.
#include "actors/league/match_copies.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "server/imports/divisions/update_draft.hpp"
#include "server/imports/match_merge.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace touchline::server {

namespace {

/// The fixture manager pairs the meetings of two teams at one ground in their order, so the list
/// has the earlier ones before one that is new or elsewhere.
class list_planner {
public:
  explicit list_planner(update_draft& draft) : draft_{draft}, out_{draft.out} {
    list_.set_league_name(out_.league_name);
    *list_.mutable_rules() = without_decisions(draft_.season.rules());
    *list_.mutable_teams() = draft_.season.teams();
  }

  void plan(std::map<uint32_t, match_update*> moves) {
    // A list moves only what is where the last list had it.
    std::erase_if(moves, [](const auto& entry) {
      const auto& x = *entry.second;
      return !x.is_moved || x.stored.has_listed_slot() || x.stored.state() != SCHEDULED;
    });
    list_stored_matches(moves);
    const auto alone = list_new_matches();
    out_.lacks_dates = !draft_.known.list && list_.fixtures().empty();
    if (out_.lacks_dates)
      out_.report.questions.push_back(
        phrase("import.no-dates",
               "No match dates were found, and a new season needs them. Choose the date column, "
               "put all matches on one date, or give the date of the first round. The other "
               "rounds then get provisional dates a week apart."));
    else if (!list_.fixtures().empty())
      out_.opening.emplace_back(std::move(list_));
    for (auto* x : alone) {
      x->set_number(++number_);
      out_.opening.emplace_back(actors::to_fixture_add(*x));
    }
  }

private:
  /// Whether a list may have a match of these two more: it has none twice where every two teams
  /// meet twice, and nobody more than four times.
  bool takes(const Fixture& x) {
    constexpr uint32_t most = 4;
    const auto meetings = usual_meetings(list_.rules());
    const auto [home, away] = listed_teams(x);
    auto& at_home = met_[{home, away}];
    const auto all = at_home + met_[{away, home}];
    const auto lacks_date = x.date().empty() || listed_slot(x).date().empty();
    if ((meetings <= 2 && at_home > 0) || all >= (meetings == 1 ? 1 : most) || lacks_date
        || is_closed_) {
      // A later meeting would be taken for this one.
      if (x.number() > 0)
        at_home = most;
      return false;
    }
    ++at_home;
    return true;
  }

  void put(const Fixture& x, const MatchSlot& slot) {
    auto& listed = *list_.add_fixtures();
    listed.set_number(static_cast<uint32_t>(list_.fixtures_size()));
    std::tie(*listed.mutable_home(), *listed.mutable_away()) = listed_teams(x);
    if (x.number() == 0)
      listed.set_reason(x.reason());
    put_slot(slot, listed);
  }

  void list_stored_matches(const std::map<uint32_t, match_update*>& moves) {
    std::set<std::pair<std::string, std::string>> changed;
    for (const auto& x : draft_.fixtures)
      if (is_league_match(x) && (x.number() == 0 || moves.contains(x.number())))
        changed.insert({x.home(), x.away()});
    // Teams join with a list, which needs a match even if none of theirs has a date.
    const auto has_new_teams
      = draft_.known.list && draft_.season.teams_size() > draft_.known.list->teams_size();
    for (const auto& x : std::span{draft_.fixtures}.first(draft_.known_count)) {
      if (!is_league_match(x) || (!has_new_teams && !changed.contains(listed_teams(x)))
          || !takes(x))
        continue;
      const auto move = moves.find(x.number());
      put(x, move == moves.end() ? listed_slot(x) : slot_of(move->second->merged));
      if (move != moves.end())
        move->second->is_listed = true;
    }
  }

  /// Returns those that the list cannot take.
  std::vector<Fixture*> list_new_matches() {
    std::vector<Fixture*> alone;
    for (auto& x : std::span{draft_.fixtures}.subspan(draft_.known_count))
      if (is_league_match(x) && takes(x)) {
        put(x, slot_of(x));
        x.set_number(++number_);
      } else {
        alone.push_back(&x);
      }
    return alone;
  }

  update_draft& draft_;
  season_update& out_;
  FixtureListGenerate list_;
  /// No list is accepted. That includes one whose split has no place for a team that moved out.
  bool is_closed_
    = draft_.is_over() || draft_.is_divided()
      || (draft_.season.rules().has_split() && !draft_.season.rules().moved().empty());
  uint32_t number_ = static_cast<uint32_t>(draft_.known_count);
  std::map<std::pair<std::string, std::string>, uint32_t> met_;
};

} // namespace

void plan_list(update_draft& draft, const std::map<uint32_t, match_update*>& updates) {
  list_planner{draft}.plan(updates);
}

} // namespace touchline::server
