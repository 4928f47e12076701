#include "actors/league/sign_up/sign_up_register.hpp"

#include "actors/league/pyramid/league_phrases.hpp"
#include "messages/league/administration/league_deletion.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

const SignedUpLeague* find_signed_up(const SignUpRegisterState& all, const std::string& pyramid) {
  const auto at = std::ranges::find(all.leagues(), pyramid, &SignedUpLeague::pyramid);
  return at == all.leagues().end() ? nullptr : &*at;
}

} // namespace

refusal no_room_for_leagues() {
  return {FORBIDDEN, phrase("sign-up.server-full",
                            "This site has no room for more leagues at the moment. Try again "
                            "another day, or contact the people who run it.")};
}

decided<SignUpRegisterEvent> sign_up_register::decide(const state& all, const SignUpClaim& claim,
                                                      const header& head) {
  const auto& terms = claim.terms();
  if (std::ranges::count(all.leagues(), terms.mailbox_hash(), &SignedUpLeague::mailbox_hash)
      >= int64_t{terms.leagues_per_email()})
    return refuse(FORBIDDEN,
                  phrase("sign-up.too-many-leagues",
                         "This email address has already created {count, plural, one {# league} "
                         "other {# leagues}}, which is the limit. Sign in to add divisions to your "
                         "league, or contact the people who run this site.",
                         {{"count", terms.leagues_per_email()}}));
  if (all.leagues_size() >= int64_t{terms.max_leagues()})
    return tl::unexpected{no_room_for_leagues()};
  if (find_signed_up(all, claim.pyramid()))
    return refuse(ALREADY_EXISTS, league_phrases::key_taken(claim.pyramid()));
  decision<event> result;
  auto& entry = *result.events.emplace_back().mutable_stored();
  entry.set_pyramid(claim.pyramid());
  entry.set_mailbox_hash(terms.mailbox_hash());
  if (terms.warn_after_ms() > 0)
    entry.set_check_ms(head.latest_ms() + terms.warn_after_ms());
  return result;
}

decided<SignUpRegisterEvent> sign_up_register::decide(const state& all,
                                                      const SignUpRelease& release, const header&) {
  if (!find_signed_up(all, release.pyramid()))
    return refuse(NOT_FOUND, "The league " + release.pyramid() + " did not sign up.");
  decision<event> result;
  result.events.emplace_back().mutable_released()->set_pyramid(release.pyramid());
  return result;
}

decided<SignUpRegisterEvent> sign_up_register::decide(const state& all, const SignUpCount&,
                                                      const header&) {
  SignUpTotal reply;
  reply.set_total(static_cast<uint32_t>(all.leagues_size()));
  return decision<event>{}.answer_with(reply);
}

decided<SignUpRegisterEvent> sign_up_register::decide(const state& all, const SignUpList&,
                                                      const header&) {
  SignedUpLeagues reply;
  for (const auto& x : all.leagues()) {
    auto& shown = *reply.add_leagues();
    shown.set_pyramid(x.pyramid());
    shown.set_expires_ms(x.expires_ms());
    shown.set_kept(x.check_ms() == 0);
  }
  return decision<event>{}.answer_with(reply);
}

decided<SignUpRegisterEvent> sign_up_register::decide(const state& all, const ExpiryReview& review,
                                                      const header& head) {
  const auto* known = find_signed_up(all, review.pyramid());
  if (!known || known->check_ms() != review.check_ms()
      || (review.expired()
          && (known->expires_ms() == 0 || head.earliest_ms() < known->expires_ms())))
    return refuse(CONFLICT, "The expiry of " + review.pyramid() + " has changed meanwhile.");
  decision<event> result;
  auto& entry = *result.events.emplace_back().mutable_stored() = *known;
  entry.set_check_ms(review.next_check_ms());
  entry.set_expires_ms(review.expires_ms());
  if (review.expired()) {
    DeletionSchedule deletion;
    deletion.set_pyramid(review.pyramid());
    deletion.set_due_ms(known->expires_ms());
    deletion.set_only_if_unused(true);
    result.send(std::move(deletion));
  }
  return result;
}

void sign_up_register::apply(state& all, const event& change) {
  const auto& entry = change.has_stored() ? change.stored() : change.released();
  auto& leagues = *all.mutable_leagues();
  if (const auto at = std::ranges::find(leagues, entry.pyramid(), &SignedUpLeague::pyramid);
      at != leagues.end())
    leagues.erase(at);
  if (change.has_stored())
    *leagues.Add() = entry;
}

std::optional<standing_effect> sign_up_register::wanted_effect(const state& all,
                                                               const std::string&) {
  const SignedUpLeague* first = nullptr;
  for (const auto& x : all.leagues())
    if (x.check_ms() != 0 && (!first || x.check_ms() < first->check_ms()))
      first = &x;
  if (!first)
    return std::nullopt;
  ExpiryRun request;
  request.set_pyramid(first->pyramid());
  request.set_check_ms(first->check_ms());
  request.set_expires_ms(first->expires_ms());
  // A warning names a date, so it needs a trusted clock too.
  const auto is_due = [due_ms = first->check_ms()](int64_t now_ms, const clock_doubt& doubt) {
    return !doubt.is_doubted() && now_ms >= due_ms;
  };
  return standing_effect{std::move(request), is_due};
}

} // namespace touchline::actors
