// The telephone numbers that the officials of one match may see (ADR 124).
#include "messages/league/matches/match_contacts.hpp"

#include "actors/league/local_date.hpp"
#include "actors/league/season_phrases.hpp"
#include "messages/league/administration/joining.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "messages/league/matches/match_desk.hpp"
#include "messages/league/pyramid.hpp"
#include "server/accounts/account_lookups.hpp"
#include "server/accounts/account_matches.hpp"
#include "server/accounts/account_routes.hpp"
#include "server/shared/gateway/league_query.hpp"
#include "server/shared/reads/optional_reads.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace touchline::server {

namespace {

/// Officials may still need to discuss a result for this many days after the match.
constexpr int64_t match_contact_days = 7;

/// Who the officials of one match are.
struct match_officials {
  std::string pyramid;
  const Fixture& match;
  std::string referee;

  /// The account's team, an empty key for the referee, or nothing for anyone else.
  std::optional<std::string> side_of(const Grant& who) const {
    if (!referee.empty() && who.account() == referee)
      return std::string{};
    for (const auto& team : {match.home(), match.away()})
      if (acts_for(who, pyramid, team))
        return team;
    return std::nullopt;
  }
};

std::string read_match_referee(optional_reads& reads, const MatchContactList& asked,
                               const Fixture& match) {
  DeskGet question;
  question.set_league(asked.league());
  question.set_season(asked.season());
  question.set_team(match.home());
  const auto desk = reads.read<Desk>(question);
  const auto at = std::ranges::find(desk.appointments(), match.number(), &Appointment::number);
  return at == desk.appointments().end() || at->state() == REFUSED ? std::string{} : at->account();
}

query_result<MatchContactList> read_shared_phones(const match_officials& officials,
                                                  const league_query& query) {
  std::vector<AccountDetails> sharing;
  const auto collect = [&](const AccountDetails& x) {
    if (x.account() != query.who.account())
      sharing.push_back(x);
    return true;
  };
  const auto rights = rights_of(query.who);
  for (const auto& league : rights.leagues())
    if (const auto done = each_shared_phone(query.current.views(), league.pyramid(), collect);
        !done)
      return tl::unexpected{done.error()};
  MatchContacts reply;
  for (const auto& x : sharing) {
    Grant stored;
    stored.set_account(x.account());
    stored.set_role(x.role());
    *stored.mutable_teams() = x.teams();
    const auto grant = wait_for_extended_grant(query.services.rules, std::move(stored));
    const auto side = grant ? officials.side_of(*grant) : std::nullopt;
    if (!side)
      continue;
    auto& shown = *reply.add_officials();
    shown.set_name(x.name());
    shown.set_team(*side);
    shown.set_phone(x.contact());
  }
  return reply;
}

query_result<MatchContactList> list_match_contacts(const MatchContactList& asked,
                                                   const league_query& query) {
  optional_reads reads{query.access};
  const auto list = reads.of_season<FixtureList, FixtureListGet>(asked.league(), asked.season());
  const auto match = std::ranges::find(list.fixtures(), asked.number(), &Fixture::number);
  if (match == list.fixtures().end())
    return tl::unexpected{reads.failure().value_or(
      refusal{NOT_FOUND, actors::no_such_match(asked.season(), asked.number())})};
  const match_officials officials{std::string{pyramid_of(asked.league())}, *match,
                                  read_match_referee(reads, asked, *match)};
  if (const auto& failure = reads.failure())
    return tl::unexpected{*failure};
  const auto since = actors::local_date(query.current.now_ms() - match_contact_days * 86'400'000,
                                        list.rules().time_zone());
  if (!officials.side_of(query.who) || !is_open_or_recent(list, *match, since))
    return MatchContacts{};
  return read_shared_phones(officials, query);
}

} // namespace

void add_contact_query(application& app) {
  add_shared_phone_view(app);
  add_league_query<MatchContactList>(app, list_match_contacts, league_pool);
}

} // namespace touchline::server
