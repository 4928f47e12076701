#include "actors/league/match_desk/fines/tariff.hpp"

#include "actors/league/match_desk/desk_reports.hpp"
#include "actors/league/match_desk/match_sides.hpp"
#include "actors/league/team_manager/squad_rules.hpp"

namespace touchline::actors {

namespace {

/// For the team's ledger. Statements describe a fine from its cause, in the reader's language.
std::string ledger_reason(FineCause::Offence offence, const std::string& date) {
  if (offence == FineCause::CARDS)
    return "Cards in the match on " + date;
  const std::string what = offence == FineCause::WALKOVER ? "Walkover conceded" : "Late result";
  return date.empty() ? what : what + " in the match on " + date;
}

} // namespace

std::optional<phrase> check_tariff(const DeskRules& rules) {
  static constexpr field_name fine_amount{"sheet.fine-amount", "The fine"};
  for (const auto* fine : {&rules.yellow_card_fine(), &rules.red_card_fine(),
                           &rules.walkover_fine(), &rules.late_result_fine()})
    if (auto wrong = fine->minor_units() == 0 ? std::nullopt : check_amount(fine_amount, *fine))
      return wrong;
  if (rules.yellow_card_fine().minor_units() != 0 && rules.red_card_fine().minor_units() != 0
      && rules.yellow_card_fine().currency() != rules.red_card_fine().currency())
    return phrase("sheet.fine-currencies",
                  "The fines for yellow and red cards must be in the same currency.");
  if (rules.late_result_days() > max_late_result_days)
    return phrase("sheet.late-result-days",
                  "The time for reporting a result can be at most {most} days.",
                  {{"most", max_late_result_days}});
  return std::nullopt;
}

const Money& tariff_for_card(const DeskRules& rules, const Card& card) {
  return card.kind() == YELLOW ? rules.yellow_card_fine() : rules.red_card_fine();
}

TeamFine tariff_fine(const MatchDeskState& desk, const Fixture& match, bool away,
                     FineCause::Offence offence, const Money& amount) {
  TeamFine fine;
  fine.set_league(desk.league());
  fine.set_team(team_of_side(match, away));
  *fine.mutable_amount() = amount;
  fine.set_reason(ledger_reason(offence, match.date()));
  auto& cause = *fine.mutable_cause();
  cause.set_offence(offence);
  cause.set_league(desk.league());
  cause.set_season(desk.season());
  cause.set_number(match.number());
  cause.set_date(match.date());
  cause.set_other_team(team_of_side(match, !away));
  cause.set_proposed(rules_of(desk).propose_fines());
  return fine;
}

} // namespace touchline::actors
