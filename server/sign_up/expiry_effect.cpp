#include "server/sign_up/expiry_effect.hpp"

#include "actors/league/sign_up/sign_up_register.hpp"
#include "server/deletion/unused_league.hpp"
#include "touchline/effect.hpp"
#include "touchline/entity_access.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>

namespace touchline::server {

namespace {

constexpr int64_t expiry_check_interval_ms = 86'400'000;
/// If a check is this late, the server was down or its clock has jumped. Nobody may have had the
/// time to act on the warning, so it is repeated.
constexpr int64_t max_expiry_lateness_ms = 3 * expiry_check_interval_ms;

tl::expected<void, refusal> warn_unused_league(const std::string& pyramid, int64_t expires_ms,
                                               const mail::sign_up_emails& emails,
                                               entity_client& client) {
  AccountGet question;
  question.set_account(actors::first_administrator(pyramid));
  const auto to = client.ask(std::move(question));
  if (!to)
    return tl::unexpected{to.error()};
  if (to->mail().empty() || to->suspended())
    return refuse(CONFLICT, "Its administrator is suspended or has no email address.");
  return emails.send_warning(*to, expires_ms);
}

tl::expected<ExpiryReview, refusal> review_unused_league(const ExpiryRun& request,
                                                         const mail::sign_up_emails& emails,
                                                         int64_t notice_ms, entity_client& client) {
  const auto is_suspended = is_league_suspended(client, request.pyramid());
  if (!is_suspended)
    return tl::unexpected{is_suspended.error()};
  const auto now = emails.host.time();
  ExpiryReview review;
  review.set_next_check_ms(now.latest_ms() + std::min(notice_ms, expiry_check_interval_ms));
  if (*is_suspended)
    return review;
  if (request.expires_ms() == 0 || now.latest_ms() - request.check_ms() > max_expiry_lateness_ms) {
    const auto expires_ms = now.latest_ms() + notice_ms;
    // A failure is not retried at once, because other leagues wait behind this one.
    if (const auto sent = warn_unused_league(request.pyramid(), expires_ms, emails, client);
        !sent) {
      spdlog::warn("keeping the unused league {}, because it could not be warned: {}",
                   request.pyramid(), sent.error().text);
      return review;
    }
    spdlog::info("warned the unused league {} of its deletion", request.pyramid());
    review.set_expires_ms(expires_ms);
  } else if (now.earliest_ms() < request.expires_ms()) {
    review.set_expires_ms(request.expires_ms());
    review.set_next_check_ms(std::min(review.next_check_ms(), request.expires_ms()));
  } else {
    review.set_expired(true);
    review.set_next_check_ms(now.latest_ms() + expiry_check_interval_ms);
  }
  return review;
}

} // namespace

tl::expected<void, refusal> run_expiry(const ExpiryRun& request, const mail::sign_up_emails& emails,
                                       int64_t notice_ms) {
  const auto& host = emails.host;
  const auto sender = host.client();
  auto& client = *sender;
  const auto is_used = host.connect([stop = emails.stop] { return stop.stop_requested(); })
                         .and_then([&](const auto& access) {
                           return is_league_used(*access, client, request.pyramid());
                         });
  auto review = is_used.and_then([&](bool used) {
    return used ? ExpiryReview{} : review_unused_league(request, emails, notice_ms, client);
  });
  // Other leagues wait behind this one.
  if (!review && (review.error().code == DAMAGED || review.error().code == HANDLER_FAILED)) {
    spdlog::warn("keeping the league {}, because it cannot be read: {}", request.pyramid(),
                 review.error().text);
    review = ExpiryReview{};
    review->set_next_check_ms(host.time().latest_ms() + expiry_check_interval_ms);
  }
  if (!review)
    return tl::unexpected{review.error()};
  review->set_pyramid(request.pyramid());
  review->set_check_ms(request.check_ms());
  return client.ask(*review).map([](const auto&) {});
}

} // namespace touchline::server
