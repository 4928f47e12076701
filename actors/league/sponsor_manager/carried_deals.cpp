// Sponsorship deals follow teams that are carried into another league (messages/league/administration/joining.proto).
#include "actors/league/sponsor_manager/sponsor_manager.hpp"
#include "messages/league/privacy/account_rights.hpp"
#include "messages/league/pyramid.hpp"

namespace touchline::actors {

decided<SponsorManagerEvent> sponsor_manager::decide(const state& now,
                                                     const InfoTeamCarried& message,
                                                     const header&) {
  decision<event> result;
  for (const auto& deal : now.deals()) {
    const bool is_with_team = deal.details().team() == message.team();
    const bool is_with_division = deal.details().team().empty() && deal.league() == message.league()
                                  && !message.successor().empty();
    if (!is_with_team && !is_with_division)
      continue;
    SponsorAdopt next;
    next.set_league(is_with_team ? message.to_league() : message.successor());
    auto& terms = *next.mutable_deal() = deal.details();
    terms.set_sponsor(carried_sponsor_key(pyramid_of(message.league()), terms.sponsor()));
    if (is_with_team)
      terms.set_team(message.to_team());
    terms.clear_payments();
    terms.clear_paid_minor_units();
    terms.clear_paid_seasons();
    result.send(std::move(next));
  }
  return result;
}

decided<SponsorManagerEvent> sponsor_manager::decide(const state& now, const SponsorAdopt& message,
                                                     const header&) {
  for (const auto& deal : now.deals())
    if (deal.details().sponsor() == message.deal().sponsor())
      return decision<event>{};
  if (now.deals_size() >= max_sponsors)
    return refuse(INVALID_ARGUMENT, "The deal with " + message.deal().name()
                                      + " cannot be carried over: a league can have at most "
                                      + std::to_string(max_sponsors) + " sponsors.");
  event created;
  created.mutable_created()->set_league(message.league());
  *created.mutable_created()->mutable_details() = message.deal();
  return decision<event>{}.record(std::move(created));
}

} // namespace touchline::actors
