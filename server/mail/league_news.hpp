// What letters say about leagues and accounts, read from the league when a letter is written.
#pragma once

#include "actors/runtime/client.hpp"
#include "messages/fixtures.hpp"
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

  /// The seasons that the leagues of a pyramid play now, from the highest league down.
  tl::expected<std::vector<season_key>, std::string> seasons_of(const std::string& pyramid);

  /// The time zone of the highest of them; empty when it has none.
  std::string time_zone_of(const std::string& pyramid);

private:
  template <class Reply, class Message>
  asked<Reply> ask(const Message& message);

  actors::client& client_;
  std::map<season_key, std::optional<FixtureList>> fixtures_;
  std::map<season_key, std::optional<LeagueTable>> tables_;
  std::map<std::string, std::vector<season_key>> seasons_;
};

} // namespace touchline::mail
