#include "server/people/requests/referee_check.hpp"

#include "messages/league/matches/match_sheets.hpp"
#include "messages/league/privacy/committee.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/account_name.hpp"
#include "messages/runtime/permissions.hpp"
#include "messages/runtime/text.hpp"
#include "server/people/account_holders.hpp"
#include "server/shared/reads/optional_reads.hpp"
#include "touchline/http_problem.hpp"

#include <optional>
#include <string>
#include <utility>

namespace touchline::server {

namespace {

http_problem unknown_referee(const std::string& account) {
  return problem_of(
    INVALID_ARGUMENT,
    phrase("sheet.referee-unknown",
           "The account {account, api} cannot be appointed, because it is a read-only "
           "link or belongs to another league. Choose one of this league's accounts.",
           {{"account", excerpt(account)}}),
    "account");
}

http_problem referee_without_access(const std::string& name) {
  return problem_of(
    CONFLICT,
    phrase("sheet.referee-without-access",
           "{name} cannot be appointed, because their account cannot be used to report "
           "matches. Choose another referee, or ask an administrator to check the "
           "account.",
           {{"name", name}}),
    "account");
}

/// The rights that the account's holder gets by signing in. Blocks.
tl::expected<Grant, http_problem> rights_of_referee(league_services& services,
                                                    const AccountDetails& account) {
  Grant stored;
  stored.set_account(account.account());
  stored.set_role(account.role());
  *stored.mutable_teams() = account.teams();
  *stored.mutable_duties() = account.duties();
  if (tenant_of_account(account.account()).empty())
    return stored;
  return wait_for_extended_grant(services.rules, std::move(stored));
}

/// Blocks.
std::optional<http_problem> check_referee(league_services& services,
                                          const RefereeAppoint& command) {
  optional_reads reads{services.base.access};
  AccountGet question;
  question.set_account(command.account());
  const auto account = reads.read<AccountDetails>(question);
  if (const auto& failure = reads.failure())
    return problem_of(*failure);
  if (people::is_link_account(command.account()))
    return unknown_referee(command.account());
  // Released clients may appoint a referee before they invite them.
  if (const auto tenant = tenant_of_account(command.account()); account.account().empty())
    return tenant.empty() || tenant == pyramid_of(command.league())
             ? std::nullopt
             : std::optional{unknown_referee(command.account())};
  const auto rights = rights_of_referee(services, account);
  if (!rights)
    return rights.error().code == FORBIDDEN ? referee_without_access(account.name())
                                            : rights.error();
  if (!tenant_of_account(account.account()).empty()
      && !belongs_to(*rights, pyramid_of(command.league())))
    return unknown_referee(command.account());
  if (sees_no_players(*rights))
    return problem_of(CONFLICT,
                      phrase("sheet.referee-is-treasurer",
                             "{name} cannot be appointed, because a treasurer cannot see players' "
                             "details. Choose another referee, or give them a separate account.",
                             {{"name", account.name()}}),
                      "account");
  MatchReport report;
  report.set_league(command.league());
  report.set_season(command.season());
  report.set_account(command.account());
  if (account.suspended()
      || check_permission(*rights, *catalogue_data::find(number_of<MatchReport>), report))
    return referee_without_access(account.name());
  return std::nullopt;
}

} // namespace

bool is_referee_appointment(const front::exchange& x) {
  const auto* command = dynamic_cast<const RefereeAppoint*>(x.message.get());
  // The match desk explains what is wrong with a malformed user name.
  return command && !command->account().empty() && !check_account(command->account());
}

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): std::function frees its closure.
void admit_appointment(league_services& services, const front::shared_exchange& x,
                       std::function<void()> then) {
  const auto check = [&services, x, then = std::move(then)] {
    if (const auto why = check_referee(services, static_cast<const RefereeAppoint&>(*x->message)))
      return x->refuse(*why);
    then();
  };
  if (!services.league_reads.post(check, x->request.share))
    x->refuse(problem_of(OVERLOADED, server_busy()));
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

} // namespace touchline::server
