#include "actors/league/match_desk/fines/card_terms.hpp"

#include "actors/league/compatibility/old_card_fines.hpp"
#include "actors/league/match_desk/desk_reports.hpp"
#include "actors/league/match_desk/fines/tariff.hpp"
#include "actors/league/match_desk/match_sides.hpp"
#include "messages/league/privacy/folded_name.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace touchline::actors {

namespace {

/// Null if the match has had no such card.
const CardTerms* terms_of_card(const DeskMatch& match, uint32_t id) {
  const auto at = std::ranges::find(match.card_terms(), id, &CardTerms::id);
  return at == match.card_terms().end() ? nullptr : &*at;
}

/// Gives the cards of one side the IDs that the match has for them, each only once. A corrected
/// name or minute must not make a card a new one, so the last resort is any card of its class.
void reuse_card_ids(const DeskMatch& match, bool away, const std::vector<Card*>& cards) {
  std::set<uint32_t> used;
  const auto claim = [&](Card& card, uint32_t id) {
    const auto* terms = terms_of_card(match, id);
    if (card.id() == 0 && terms && is_on_side(match, away, terms->team())
        && terms->sending_off() == (card.kind() != YELLOW) && used.insert(id).second)
      card.set_id(id);
  };
  for (auto* card : cards) {
    const auto given = card->id();
    card->clear_id();
    claim(*card, given);
  }
  for (const auto must_be_same : {true, false})
    for (auto* card : cards)
      for (const auto* earlier : {&match.sheet().cards(), &match.sheet().set_aside_cards()})
        for (const auto& x : *earlier)
          if (!must_be_same || is_same_booking(x, *card))
            claim(*card, x.id());
  for (auto* card : cards)
    for (const auto& terms : match.card_terms())
      claim(*card, terms.id());
}

void give_card_ids(const DeskRules& rules, const DeskMatch& match, bool away,
                   MatchDeskEvent& event) {
  std::vector<Card*> cards;
  for (auto& x : *event.mutable_sheet()->mutable_cards())
    if (is_on_side(match, away, x.team()))
      cards.push_back(&x);
  reuse_card_ids(match, away, cards);
  for (auto* card : cards) {
    if (card->id() != 0)
      continue;
    auto& terms = *event.add_card_terms();
    terms.set_id(static_cast<uint32_t>(match.card_terms_size() + event.card_terms_size()));
    terms.set_team(card->team());
    terms.set_sending_off(card->kind() != YELLOW);
    *terms.mutable_fine() = tariff_for_card(rules, *card);
    card->set_id(terms.id());
  }
}

} // namespace

MatchSheet record_sheet(const MatchDeskState& desk, const DeskMatch& match, MatchSheet sheet,
                        const header& head, decision<MatchDeskEvent>& result) {
  MatchDeskEvent event;
  *event.mutable_sheet() = std::move(sheet);
  auto earlier = match;
  use_continuing_keys(desk, match, *earlier.mutable_sheet());
  for (const auto away : {false, true})
    if (!head.allows(5))
      fine_cards_without_ids(desk, earlier, away, earlier.sheet(), event.sheet(), result);
    else if (!keep_cards_without_ids(earlier, away, *event.mutable_sheet()))
      give_card_ids(rules_of(desk), earlier, away, event);
  return result.record(std::move(event)).events.back().sheet();
}

std::vector<Money> fines_for_cards(const DeskMatch& match, bool away) {
  std::map<std::string, int64_t> totals;
  for (const auto& card : match.sheet().cards()) {
    if (!is_on_side(match, away, card.team()))
      continue;
    if (const auto* terms = terms_of_card(match, card.id()))
      totals[terms->fine().currency()] += terms->fine().minor_units();
    else
      totals[fine_without_ids(match, away).currency()]
        = fine_without_ids(match, away).minor_units();
  }
  std::vector<Money> fines;
  for (const auto& [currency, minor_units] : totals)
    if (minor_units != 0) {
      fines.emplace_back().set_currency(currency);
      fines.back().set_minor_units(minor_units);
    }
  return fines;
}

bool is_same_booking(const Card& a, const Card& b) {
  const auto has_keys = !a.player().empty() && !b.player().empty();
  return a.team() == b.team() && a.kind() == b.kind()
         && (has_keys ? a.player() == b.player() : folded_name(a.name()) == folded_name(b.name()));
}

} // namespace touchline::actors
