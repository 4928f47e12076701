// What letters say about leagues and accounts, read from the league when a letter is written.
#pragma once

#include "actors/cups/cup_model.hpp"
#include "actors/runtime/client.hpp"
#include "messages/fixtures.hpp"
#include "messages/grounds.hpp"
#include "messages/leagues.hpp"
#include "messages/runtime/accounts.hpp"
#include "messages/tables.hpp"

#include <tl/expected.hpp>

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace touchline::mail {

/// Something that was asked for: nothing when it is not there, a sentence when nobody answers.
template <class Reply>
using asked = tl::expected<std::optional<Reply>, std::string>;

/// Asks each thing once: it lives as long as the letters of one moment are written. Waits for the
/// answers. Belongs to one thread, as its client does.
class league_news {
public:
  /// League and season.
  using season_key = std::pair<std::string, std::string>;

  explicit league_news(actors::client& client) : client_{client} {}

  asked<AccountDetails> account(const std::string& name);
  asked<FixtureList> fixtures(const season_key& season);
  asked<LeagueTable> table(const season_key& season);

  /// The league that a tenant belongs to now. It has no divisions if it was never described.
  tl::expected<League, std::string> league(const std::string& pyramid);

  /// Where a match is played, with its pitch; empty if that is not known.
  tl::expected<std::string, std::string> venue(const std::string& division, const Fixture& match);

  /// The bracket of a cup's fixture list.
  const actors::cup_model& bracket(const FixtureList& cup);

  /// The seasons that the divisions of a tenant play now, in the league's order, and then its cups.
  tl::expected<std::vector<season_key>, std::string> seasons_of(const std::string& pyramid);

  /// The league's time zone, else that of its first division; empty when neither has one.
  std::string time_zone_of(const std::string& pyramid);

private:
  template <class Reply, class Message>
  asked<Reply> ask(const Message& message);

  actors::client& client_;
  std::map<season_key, std::optional<FixtureList>> fixtures_;
  std::map<season_key, std::optional<LeagueTable>> tables_;
  std::map<std::string, std::vector<season_key>> seasons_;
  std::map<season_key, actors::cup_model> brackets_;
  std::map<std::string, League> leagues_;
  std::map<std::string, Grounds> grounds_;
};

} // namespace touchline::mail
