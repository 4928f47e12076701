#include "server/accounts/confirmations.hpp"

#include "actors/runtime/identity/identity.hpp"
#include "messages/league/administration/mail.hpp"
#include "messages/league/administration/own_account.hpp"
#include "messages/league/privacy/disclosure.hpp"
#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/account_name.hpp"
#include "messages/runtime/mail_address.hpp"
#include "nodes/front/accounts/credentials.hpp"
#include "nodes/front/dispatch/gateway.hpp"
#include "nodes/front/dispatch/password_messages.hpp"
#include "nodes/front/http/json_response.hpp"
#include "text/json_schema.hpp"
#include "touchline/entity_access.hpp"
#include "touchline/http_problem.hpp"
#include "touchline/signing.hpp"

#include <array>
#include <charconv>
#include <memory>
#include <utility>

namespace touchline::server {

namespace {

constexpr std::string_view confirmation_purpose = "touchline confirmation 1";

constexpr std::array confirmation_fields{front::credential_field{
  "code", "string", true, "A code from the authenticator app, or a recovery code"}};

/// A confirmation is this text and the time of its issue, so it works only with the same token.
std::string confirmed_session(const Grant& who) {
  return who.account() + ' ' + who.token() + ' ';
}

bool has_confirmation(const front::gateway& services, const front::exchange& x) {
  const auto content
    = services.key.unseal(confirmation_purpose, x.request.header("touchline-confirmation"));
  const auto session = confirmed_session(*x.holder);
  if (!content || !content->starts_with(session))
    return false;
  int64_t issued_ms = 0;
  std::from_chars(content->data() + session.size(), std::to_address(content->end()), issued_ms);
  return actors::is_token_current(issued_ms, issued_ms + confirmation_lifetime_ms,
                                  services.time.now_ms());
}

bool manages_accounts(Role role) {
  return role == LEAGUE_ADMINISTRATOR || role == OPERATOR;
}

/// Whoever sets an account's address can reset its password.
template <class Message>
bool sets_other_address(const Message& message, const AccountDetails& account) {
  const auto address = tidy_mail_address(message.mail());
  return !address.empty() && address != account.mail();
}

/// Whether a command lets somebody new sign in as an administrator. `account` is the one that the
/// command is about, and is empty if it does not exist.
bool opens_administrator_account(const google::protobuf::Message& command,
                                 const AccountDetails& account) {
  if (const auto* create = dynamic_cast<const AccountCreate*>(&command))
    return manages_accounts(create->role());
  if (const auto* update = dynamic_cast<const AccountUpdate*>(&command)) {
    const auto role = update->role() == ROLE_UNSPECIFIED ? account.role() : update->role();
    const bool reinstates = account.suspended() && update->has_suspended() && !update->suspended();
    return manages_accounts(role)
           && (role != account.role() || reinstates || sets_other_address(*update, account));
  }
  const auto* set = dynamic_cast<const AccountSetMail*>(&command);
  return manages_accounts(account.role()) && (!set || sets_other_address(*set, account));
}

/// Empty for an account that does not exist, so that the command gets its own refusal.
tl::expected<AccountDetails, refusal> read_account_if_any(actors::client& client,
                                                          const std::string& account) {
  AccountGet question;
  question.set_account(account);
  auto found = client.ask(std::move(question));
  if (!found && (found.error().code == NOT_FOUND || found.error().code == INVALID_ARGUMENT))
    return AccountDetails{};
  return found;
}

/// Whether the account has a second factor whose codes can be checked. None can until an upgrade is
/// finished. Blocks.
tl::expected<bool, refusal> can_confirm(actors::client& client, const std::string& account) {
  return read_account_if_any(client, account).map([&](const AccountDetails& found) {
    // An empty code is refused without a record.
    AccountConfirm probe;
    probe.set_account(account);
    constexpr size_t id_bytes = 16;
    return found.has_second_factor()
           && client.ask(random_hex(id_bytes), std::move(probe)).code != UNSUPPORTED;
  });
}

/// Returns `why` if the account can enter a code.
std::optional<refusal> refuse_if_confirmable(actors::client& client, const std::string& account,
                                             phrase why) {
  const auto has_factor = can_confirm(client, account);
  if (!has_factor)
    return has_factor.error();
  return *has_factor ? std::optional{refusal{FORBIDDEN, std::move(why)}} : std::nullopt;
}

phrase confirmation_required() {
  return phrase("account.confirmation-required",
                "Enter a code from your authenticator app before you add an administrator or "
                "change how one signs in. Over the API, first send it to POST "
                "/v1/accounts/ACCOUNT/second-factor/confirmation.");
}

/// For a command that comes without a confirmation. Blocks.
std::optional<refusal> check_unconfirmed(const front::gateway& services, const front::exchange& x) {
  const auto client = services.client_for(x.sender());
  const auto account = read_account_if_any(*client, touchline::text_field(*x.message, "account"));
  if (!account)
    return account.error();
  if (!opens_administrator_account(*x.message, *account))
    return std::nullopt;
  return refuse_if_confirmable(*client, x.holder->account(), confirmation_required());
}

front::http_response issue_confirmation(const front::gateway& services, const front::exchange& x,
                                        nodes::authentication& accounts) {
  const auto body = front::read_credentials(confirmation_fields, x.request);
  if (!body)
    return front::response_of(body.error());
  AccountConfirm command;
  command.set_account(x.holder->account());
  command.set_code(body->value("code", ""));
  command.set_wrapping_key(nodes::factor_wrapping_key(services.key, command.account()));
  constexpr size_t id_bytes = 16;
  if (const auto reply = accounts.client().ask(random_hex(id_bytes), command); !reply.ok())
    return front::response_of(front::password_problem({reply.code, reply.text}, accounts));
  const auto now_ms = services.time.now_ms();
  const auto content = confirmed_session(*x.holder) + std::to_string(now_ms);
  auto out
    = front::json_response({{"confirmation", services.key.seal(confirmation_purpose, content)},
                            {"expires_ms", now_ms + confirmation_lifetime_ms}});
  out.set("Cache-Control", "no-store");
  return out;
}

} // namespace

void add_confirmation_route(front::route_list& routes, front::gateway& services) {
  const auto serve = [&services](const front::shared_exchange& x) {
    if (x->path.field("account") != x->holder->account())
      return x->refuse(
        problem_of(FORBIDDEN, phrase("account.confirm-own-only",
                                     "You can enter a code only for your own account.")));
    front::serve_password(services, x, x->holder->account(),
                          [&services, x](const std::string&, nodes::authentication& accounts) {
                            return issue_confirmation(services, *x, accounts);
                          });
  };
  const auto reply = json_schema::object_of(
    {{"confirmation",
      json_schema::text("Send this in the header Touchline-Confirmation, with the same token.")},
     {"expires_ms", json_schema::number("When it expires, in milliseconds since 1970.")}});
  routes.add({"POST", "/v1/accounts/{account}/second-factor/confirmation", "factor.confirm",
              permission::signed_in, serve,
              front::route_description{
                .summary = "Enter a code from your second factor, before you add an administrator",
                .parameters = {{"account", "path", "The caller's own account"}},
                .request = {"FactorCode", front::credentials_schema(confirmation_fields)},
                .response = {"FactorConfirmation", reply}}});
}

bool may_need_confirmation(const front::exchange& x) {
  const auto number = x.where.found->info->number;
  if (number == number_of<AccountCreate>)
    return opens_administrator_account(*x.message, {});
  // The caller's own account keeps its second factor whatever these commands do.
  return (number
            == number_of<
              AccountUpdate> || number == number_of<AccountInvite> || number == number_of<AccountSetMail> || number == number_of<AccountResetFactor>)&&touchline::
           text_field(*x.message, "account")
         != x.holder->account();
}

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): std::function frees its closure.
void when_confirmed(front::gateway& services, const front::shared_exchange& x,
                    std::function<void()> then) {
  if (has_confirmation(services, *x))
    return then();
  const auto check = [&services, x, then = std::move(then)] {
    if (const auto why = check_unconfirmed(services, *x))
      return x->refuse(problem_of(*why));
    then();
  };
  if (!services.pools.account_jobs.post(check, x->request.share))
    x->refuse(problem_of(OVERLOADED, server_busy()));
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

std::optional<refusal> check_join_confirmed(const front::gateway& services,
                                            const front::exchange& x,
                                            const std::string& other_token) {
  const auto& caller = x.holder->account();
  // No league's administrators can change an account that belongs to no league.
  if (tenant_of_account(caller).empty())
    return std::nullopt;
  const auto client = services.client_for(x.sender());
  // A browser's session lasts for hours, and so cannot pass as such a sign-in.
  if (const auto other = nodes::read_token(services.key, other_token, 0);
      other && other->expires_ms() - other->issued_ms() > actors::default_token_lifetime_ms)
    if (auto why = refuse_if_confirmable(
          *client, other->account(),
          phrase("route.join-needs-new-sign-in",
                 "The other league's administrator uses two-step sign-in, so they must sign in "
                 "again to agree. Use a token that lasts for at most 15 minutes.")))
      return why;
  if (has_confirmation(services, x))
    return std::nullopt;
  return refuse_if_confirmable(*client, caller, confirmation_required());
}

bool is_administrator_token(const front::gateway& services, const front::exchange& x,
                            const std::string& other_token, const std::string& pyramid) {
  const auto client = services.client_for(x.sender());
  nodes::authentication tokens{*client, services.key, services.time};
  const auto other = tokens.authenticate(other_token);
  return other && sees_all(*other, pyramid);
}

} // namespace touchline::server
