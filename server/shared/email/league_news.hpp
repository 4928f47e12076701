// What emails say about leagues and accounts, read from the league when an email is written.
#pragma once

#include "actors/league/cups/cup_model.hpp"
#include "messages/league/administration/leagues.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/league/clubs/transfers.hpp"
#include "messages/league/competitions/tables.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "messages/league/matches/grounds.hpp"
#include "messages/league/matches/match_desk.hpp"
#include "messages/league/matches/match_sheets.hpp"
#include "messages/league/money/ledger_links.hpp"
#include "messages/league/money/treasury.hpp"
#include "messages/league/privacy/retention.hpp"
#include "messages/runtime/accounts.hpp"
#include "messages/runtime/subscriptions.hpp"
#include "touchline/entity_access.hpp"

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace touchline::mail {

/// Reads from the league and caches the answers. A pointer is null if the thing does not exist or
/// could not be read, and is valid until `forget`. Belongs to one thread, as its client does.
class league_news {
public:
  /// League and season.
  using season_key = std::pair<std::string, std::string>;

  explicit league_news(entity_client& client) : client_{client} {}

  /// Empties the cache.
  void forget();

  /// Why a read has failed since the last call, or an empty text. What was written from the answers
  /// in that time is incomplete and must not be sent.
  std::string take_failure() { return std::exchange(failure_, {}); }

  /// Always read again, so that no email goes to an address that has just been erased. The pointer
  /// is valid until the next call for the same account.
  const AccountDetails* account(const std::string& name);

  const Retention& retention(const std::string& pyramid);
  const Subscription* subscription(const std::string& pyramid, const std::string& name);
  const FixtureList* fixtures(const season_key& season);
  const LeagueTable* table(const season_key& season);
  const TeamDetails* team(const std::string& division, const std::string& key);
  const Transfers* transfers(const std::string& division);
  const Treasury& treasury(const std::string& pyramid);

  /// A league's teams, with their clubs.
  const LeagueTeamList& directory(const std::string& pyramid);

  /// The league's view of a match desk, which includes private notes and reasons, or one team's.
  const Desk& desk(const season_key& season, const std::string& team = {});

  /// A referee's appointments and reports.
  const RefereeMatches& refereed(const season_key& season, const std::string& account);

  /// Whether the league still has this notice.
  bool has_notice(const std::string& pyramid, uint32_t number);

  /// The league that a tenant belongs to now. It has no divisions if it was never described.
  const League& league(const std::string& pyramid);

  /// The league's name, else that of its first competition; empty when it has neither.
  std::string name_of(const std::string& pyramid);

  /// Where a match is played, with its pitch; empty if that is not known.
  std::string venue(const std::string& division, const Fixture& match);

  /// The bracket of a cup's fixture list.
  const actors::cup_model& bracket(const FixtureList& cup);

  /// The seasons that the divisions of a tenant play now, in the league's order, and then its cups.
  std::vector<season_key> seasons_of(const std::string& pyramid);

  /// The league's time zone, else that of its first division; empty when neither has one.
  std::string time_zone_of(const std::string& pyramid);

private:
  template <class Reply, class Message>
  const Reply* ask(const Message& message);

  const FixtureList* first_competition(const std::string& pyramid);

  entity_client& client_;
  /// By the question's catalogue number and bytes.
  std::map<std::pair<uint32_t, std::string>, std::unique_ptr<google::protobuf::Message>> answers_;
  std::map<season_key, actors::cup_model> brackets_;
  std::string failure_;
};

} // namespace touchline::mail
