#include "actors/league/compatibility/old_card_fines.hpp"

#include "actors/league/match_desk/desk_reports.hpp"
#include "actors/league/match_desk/fines/tariff.hpp"
#include "actors/league/match_desk/match_sides.hpp"

#include <algorithm>
#include <utility>

namespace touchline::actors {

namespace {

/// The numbers of yellow cards and of sendings-off, including those that are set aside.
std::pair<int, int> count_side_cards(const DeskMatch& match, bool away, const MatchSheet& sheet) {
  std::pair<int, int> counts;
  for (const auto* cards : {&sheet.cards(), &sheet.set_aside_cards()})
    for (const auto& x : *cards)
      if (is_on_side(match, away, x.team()))
        ++(x.kind() == YELLOW ? counts.first : counts.second);
  return counts;
}

} // namespace

const Money& fine_without_ids(const DeskMatch& match, bool away) {
  return away ? match.away_fine() : match.home_fine();
}

void fine_cards_without_ids(const MatchDeskState& desk, const DeskMatch& match, bool away,
                            const MatchSheet& before, const MatchSheet& after,
                            decision<MatchDeskEvent>& result) {
  if (count_side_cards(match, away, before) == count_side_cards(match, away, after))
    return;
  const auto rules = rules_of(desk);
  Money total;
  for (const auto& x : after.cards())
    if (const auto& fine = tariff_for_card(rules, x);
        is_on_side(match, away, x.team()) && fine.minor_units() != 0) {
      total.set_currency(fine.currency());
      total.set_minor_units(total.minor_units() + fine.minor_units());
    }
  if (total.SerializeAsString() == fine_without_ids(match, away).SerializeAsString())
    return;
  auto& fined = *result.events.emplace_back().mutable_fined();
  fined.set_number(match.fixture().number());
  fined.set_away(away);
  *fined.mutable_amount() = std::move(total);
}

bool keep_cards_without_ids(const DeskMatch& match, bool away, MatchSheet& sheet) {
  const auto lacks_id
    = [&](const Card& x) { return x.id() == 0 && is_on_side(match, away, x.team()); };
  if ((std::ranges::none_of(match.sheet().cards(), lacks_id)
       && std::ranges::none_of(match.sheet().set_aside_cards(), lacks_id))
      || count_side_cards(match, away, match.sheet()) != count_side_cards(match, away, sheet))
    return false;
  for (auto& x : *sheet.mutable_cards())
    if (is_on_side(match, away, x.team()))
      x.clear_id();
  return true;
}

void follow_removal_without_ids(const MatchDeskState& desk, const DeskMatch& before,
                                DeskMatch& after, const header& head,
                                decision<MatchDeskEvent>& result) {
  const auto is_removed = after.fixture().state() == REMOVED;
  if (is_removed == (before.fixture().state() == REMOVED) || before.tariff().lists_card_fines()
      || (head.allows(5) && (is_removed || !before.displaced().empty())))
    return;
  const auto& none = MatchSheet::default_instance();
  for (const auto away : {false, true}) {
    const auto recorded = result.events.size();
    fine_cards_without_ids(desk, after, away, is_removed ? after.sheet() : none,
                           is_removed ? none : after.sheet(), result);
    if (result.events.size() > recorded)
      *(away ? after.mutable_away_fine() : after.mutable_home_fine())
        = result.events.back().fined().amount();
  }
}

std::vector<TeamFine> unlisted_card_fines(const MatchDeskState& desk, const DeskMatch& match) {
  std::vector<TeamFine> fines;
  for (const auto away : {false, true})
    if (const auto& amount = fine_without_ids(match, away);
        amount.minor_units() != 0 && !match.tariff().lists_card_fines())
      fines.push_back(tariff_fine(desk, match.fixture(), away, FineCause::CARDS, amount));
  return fines;
}

} // namespace touchline::actors
