// A team decision while it is being planned, and the functions that plan each area.
#pragma once

#include "actors/league/team_manager/team_manager.pb.h"
#include "messages/league/clubs/clubs.hpp"
#include "messages/league/decisions/decision_preview.hpp"
#include "server/decisions/league_copy.hpp"
#include "server/shared/gateway/league_query.hpp"

#include <optional>
#include <set>
#include <string>
#include <vector>

namespace touchline::server {

using decision_note = DecisionConsequences::Note;

/// A team that leaves the league or one cup, or is absorbed.
struct leaving_team {
  actors::TeamEntry entry;
  /// The division and season that it leaves. Empty if it plays in none, or leaves only a cup.
  std::string league = {};
  std::string season = {};
  /// Null unless it is absorbed.
  const actors::TeamEntry* into = nullptr;
  /// False if it leaves one cup, and goes on in another competition.
  bool leaves_league = true;
  /// The entry of the fee that is given back by default; 0 for none.
  uint32_t entry_fee = 0;
};

struct decision_draft {
  const TeamDecisionPreview& asked;
  const league_query& query;
  /// The league as it would be after the steps so far.
  league_copy league;
  /// These two are as they were before.
  actors::TeamManagerState teams = {};
  google::protobuf::RepeatedPtrField<Club> clubs = {};
  std::vector<leaving_team> leaving = {};
  /// For an entry of a cup, that cup. Nothing else is touched.
  std::optional<EnteredCup> only_cup = {};
  DecisionConsequences reply = {};

  const std::string& pyramid() const { return asked.pyramid(); }
  bool is_next_season() const { return reply.plan().from_next_season(); }
  DecisionStep& add_step() { return *reply.mutable_plan()->add_steps(); }

  void note(decision_note::Area area, const phrase& text, bool is_warning = false) {
    auto& added = *reply.add_notes();
    added.set_area(area);
    added.set_text(text.text());
    added.set_phrase(text.json());
    added.set_is_warning(is_warning);
  }

  /// Null if the team has none.
  const Club* club_of(const std::string& team) const;
};

/// The season that a division is playing. Empty if it has none.
std::string current_season_of(const actors::TeamManagerState& teams, const std::string& league);

/// Whether a team is in a season's list, and has not left it.
bool plays_in_season(const actors::FixtureManagerState& season, const std::string& team);

/// Withdraws a team from its division and cups, or agrees that it leaves after the season.
std::optional<refusal> plan_competitions(decision_draft& draft, const leaving_team& team);

/// Moves the first leaving team to its previous season, and undoes the start of the current one.
std::optional<refusal> plan_last_season(decision_draft& draft);

/// Says who is champion, promoted and relegated afterwards.
void note_promotion(decision_draft& draft, league_copy& before);

/// Fills `leaving` with the absorbed teams, and names the plan.
std::optional<refusal> find_merged_teams(decision_draft& draft);

/// Renames the teams that continue, and merges the clubs.
std::optional<refusal> plan_merger(decision_draft& draft);

/// Fills `leaving` and `only_cup` from the entry that is cancelled.
std::optional<refusal> find_cancelled_entry(decision_draft& draft);

void plan_entries(decision_draft& draft);

/// Gives fees back and passes balances on. Returns whether the leaving teams still owe money.
tl::expected<bool, refusal> plan_money(decision_draft& draft);

/// Reassigns officials or ends their access, and lists unserved suspensions.
std::optional<refusal> plan_people(decision_draft& draft, bool owes_money);

/// A team of the league that has not left it.
tl::expected<const actors::TeamEntry*, refusal> find_present_team(const decision_draft& draft,
                                                                  const std::string& key);

/// The team with the division and season that it plays in.
leaving_team leaving_of(decision_draft& draft, const actors::TeamEntry& team);

} // namespace touchline::server
