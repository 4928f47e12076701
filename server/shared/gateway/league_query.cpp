#include "server/shared/gateway/league_query.hpp"

#include "messages/league/administration/division_history.hpp"
#include "messages/league/administration/leagues.hpp"
#include "messages/league/field_names.hpp"
#include "messages/league/privacy/committee.hpp"
#include "messages/league/privacy/query_subject.hpp"
#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/permissions.hpp"
#include "messages/runtime/text.hpp"
#include "server/shared/reads/optional_reads.hpp"

namespace touchline::server {

league_query::league_query(query_context& running)
  : current{running},
    services{league_gateway::services_of(running)},
    access{*running.entities()},
    who{exchange().holder ? *exchange().holder : Grant::default_instance()} {}

std::optional<refusal> league_query::check_whole_league() const {
  const auto& x = exchange();
  optional_reads reads{access};
  const auto own = reads.of_league<League, PyramidDescribe>(
    subject_of(*x.where.found->info, *x.message).pyramid);
  // The query's permissions have already decided which committee role may send it.
  if (own.joined_to().empty() || keeps_accounts(who, own.joined_to())
      || is_secretary_in(who, own.joined_to()))
    return reads.failure();
  return refusal{FORBIDDEN, for_administrators_only()};
}

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): std::function frees its closure.
void admit_query(league_services& services, const front::shared_exchange& x,
                 const std::function<void()>& then) {
  const auto& info = *x->where.found->info;
  if (is_service(x->holder->account()) && !is_open_to_viewers(info))
    return x->refuse(
      problem_of(FORBIDDEN, info.name
                              + " can show personal data, so service tokens cannot use "
                                "it. Sign in as an administrator."));
  // minutes.get was released with 400 instead of 422, and with 403 instead of 401.
  const bool is_minutes = info.number == number_of<MinutesGet>;
  constexpr unsigned bad_request = 400;
  for (const auto& [field, name] : {std::pair{"pyramid", field_names::league_key},
                                    std::pair{"league", field_names::division_key}})
    if (const auto why = is_in_route(info, field)
                           ? check_key(name, touchline::text_field(*x->message, field))
                           : std::nullopt)
      return x->refuse({is_minutes ? bad_request : 0, INVALID_ARGUMENT, *why, field});
  const auto address = query_address(info, *x->message);
  if (address.empty())
    return then();
  // Queries read views and the store, which the partitions' locks do not cover during a load.
  services.sources_for(*x).published.find_league(
    pyramid_of_address(address), [&services, x, address, then, is_minutes](
                                   const tl::expected<publication, http_problem>& shown) {
      if (!shown && shown.error().code == CONFLICT)
        return x->refuse(shown.error());
      if (is_minutes && shown
          && !may_read(*x->holder, pyramid_of_address(address), shown->disclosure,
                       x->config.public_reads))
        return x->refuse(problem_of(FORBIDDEN, private_league(*x->holder).detail));
      services.when_shown(x, address, then);
    });
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

} // namespace touchline::server
