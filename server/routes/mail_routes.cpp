// Routes about email that need no token.
#include "server/routes/route_groups.hpp"

#include "messages/mail.hpp"
#include "nodes/security/password.hpp"
#include "server/routes/mail_links.hpp"

namespace touchline::front {

namespace {

/// Password reset emails that one network may ask for at once; after that one a minute.
constexpr uint32_t letters_at_once = 5;
/// Counts minutes where a rate limiter counts seconds.
constexpr int64_t letter_slowness = 60;

/// The same answer for every name, and the same wait for all who ask from one place.
void serve_lost_password(gateway& services, rate_limiter& letters, const shared_exchange& x) {
  if (auto wait_ms
      = letters.take(own_network(x->request.peer), services.time.steady_ms() / letter_slowness);
      wait_ms > 0) {
    auto why = wrong(OVERLOADED, phrase("email.too-many-resets",
                                        "Too many password resets were requested from your "
                                        "network. Check your inbox, or try again in a minute."));
    why.retry_after_ms = wait_ms * letter_slowness;
    return x->refuse(why);
  }
  auto lost = std::make_shared<AccountLosePassword>();
  lost->set_account(x->path.field("account"));
  services.client.ask(
    nodes::random_hex(16), *catalogue_data::find(number_of<AccountLosePassword>), lost,
    [x](const answer& reply, int64_t retry_after_ms) {
      if (reply.ok())
        return x->respond(letter_is_on_its_way());
      auto why = problem_of({reply.code, reply.text});
      why.retry_after_ms = retry_after_ms;
      x->refuse(why);
    },
    {}, x->sender());
}

} // namespace

void add_mail_routes(route_list& routes, gateway& services) {
  auto lost
    = [&services, letters = std::make_shared<rate_limiter>(rate_options{1, letters_at_once})](
        const shared_exchange& x) { serve_lost_password(services, *letters, x); };
  routes.add(
    {"POST", "/v1/accounts/{account}/lost-password", "password.lost", permission::anyone, lost,
     route_description{.summary = "Send a password reset email to the holder of an account",
                       .parameters = {{"account", "path", "The account's name"}},
                       .content_type = "text/plain"}});

  const auto link = on_worker(services.account_worker, [&services](const exchange& x) {
    return answer_mail_link(x.request, x.path.field("key"), services.key,
                            *services.client_for(x.sender()));
  });
  const route_parameter key{"key", "path", "The last part of the unsubscribe link in an email"};
  routes.add(
    {"GET", "/v1/mail/{key}", "mail-link.get", permission::anyone, link,
     route_description{
       .summary = "Show a page that says whether an account is subscribed to one kind of email",
       .parameters = {key},
       .content_type = "text/html"}});
  routes.add(
    {"POST", "/v1/mail/{key}", "mail-link.turn-off", permission::anyone, link,
     route_description{
       .summary = "Unsubscribe from one kind of email, or subscribe again with on=1 in the body",
       .parameters = {key},
       .content_type = "text/html"}});
}

} // namespace touchline::front
