// The routes that send an email to reset a lost password.

#include "server/mail/mail_routes.hpp"

#include "messages/league/administration/mail.hpp"
#include "nodes/front/accounts/credentials.hpp"
#include "nodes/front/accounts/email_directory.hpp"
#include "nodes/front/dispatch/gateway.hpp"
#include "touchline/signing.hpp"

#include <spdlog/spdlog.h>

#include <array>

namespace touchline::server {

namespace {

/// Password reset emails that one network may ask for at once; after that one a minute.
constexpr uint32_t letters_at_once = 5;
/// Counts minutes where a rate limiter counts seconds.
constexpr int64_t letter_slowness = 60;

constexpr std::array lost_password_fields{front::credential_field{
  "user", "string", true, "An email address or a user name, in any letter case"}};

front::http_response letter_is_on_its_way() {
  front::http_response out;
  out.body = "If that account exists and has an email address, a link to reset its password is on "
             "its way. If no email arrives, ask a league administrator for help.\n";
  out.set("Content-Type", "text/plain; charset=utf-8");
  out.set("Cache-Control", "no-store");
  return out;
}

/// Gives the same answer whether or not there is an account.
class password_resets {
public:
  explicit password_resets(front::gateway& services) : services_{services}, directory_{services} {}

  void serve(const front::shared_exchange& x, const std::string& user) {
    if (!admit(*x))
      return;
    if (front::is_email_address(user))
      return reset_by_email(x, user);
    send(*x, front::typed_user_name(user), [x](const answer& reply, int64_t retry_after_ms) {
      // NOT_FOUND would reveal that the account once existed.
      if (reply.ok() || reply.code == NOT_FOUND)
        return x->respond(letter_is_on_its_way());
      auto why = problem_of({reply.code, reply.text});
      why.retry_after_ms = retry_after_ms;
      x->refuse(why);
    });
  }

private:
  /// Counts the request for its network. Beyond the limit, refuses it and returns false.
  bool admit(front::exchange& x) {
    const auto wait_ms = limiter_.take(front::own_network(x.request.peer),
                                       services_.time.steady_ms() / letter_slowness);
    if (wait_ms == 0)
      return true;
    auto why
      = problem_of(OVERLOADED, phrase("email.too-many-resets",
                                      "Too many password resets were requested from your "
                                      "network. Check your inbox, or try again in a minute."));
    why.retry_after_ms = wait_ms * letter_slowness;
    x.refuse(why);
    return false;
  }

  /// Responds first, because waiting for the accounts would reveal that there are some.
  void reset_by_email(const front::shared_exchange& x, const std::string& address) {
    directory_.find(x, address, [this, x](const std::vector<AccountDetails>& accounts) {
      const auto client = services_.client_for(x->sender());
      x->respond(letter_is_on_its_way());
      for (const auto& account : accounts) {
        AccountLosePassword lost;
        lost.set_account(account.account());
        if (const auto reply = client->ask(reset_id(), lost); !reply.ok())
          spdlog::warn("no password reset email was queued for account {}: {}", lost.account(),
                       reply.text);
      }
    });
  }

  template <class Callback>
  void send(const front::exchange& x, const std::string& account, Callback done) {
    auto lost = std::make_shared<AccountLosePassword>();
    lost->set_account(account);
    services_.client.ask(reset_id(), *catalogue_data::find(number_of<AccountLosePassword>), lost,
                         std::move(done), {}, x.sender());
  }

  static std::string reset_id() {
    constexpr std::size_t id_bytes = 16;
    return random_hex(id_bytes);
  }

  front::gateway& services_;
  rate_limiter limiter_{rate_options{1, letters_at_once}};
  front::email_directory directory_;
};

} // namespace

void add_password_reset_routes(front::route_list& routes, front::gateway& services) {
  const auto resets = std::make_shared<password_resets>(services);
  auto by_name = [resets](const front::shared_exchange& x) {
    const auto account = x->path.field("account");
    if (front::is_email_address(account))
      return x->refuse(front::email_address_in_url("POST /v1/lost-password"));
    resets->serve(x, account);
  };
  routes.add(
    {"POST", "/v1/accounts/{account}/lost-password", "password.lost", permission::anyone, by_name,
     front::route_description{.summary = "Send a password reset email to the holder of an account",
                              .parameters = {{"account", "path", "The account's name"}},
                              .content_type = "text/plain"}});

  auto by_user = [resets](const front::shared_exchange& x) {
    const auto body = front::read_credentials(lost_password_fields, x->request);
    if (!body)
      return x->refuse(body.error());
    resets->serve(x, body->at("user").get<std::string>());
  };
  routes.add({"POST", "/v1/lost-password", "password.reset", permission::anyone, by_user,
              front::route_description{
                .summary = "Send a password reset email for an email address or a user name",
                .request = {"PasswordReset", front::credentials_schema(lost_password_fields)},
                .content_type = "text/plain"}});
}

} // namespace touchline::server
