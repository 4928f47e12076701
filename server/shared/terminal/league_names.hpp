// The names of leagues, seasons and teams, for commands and completion.
#pragma once

#include "nodes/shell/command.hpp"
#include "nodes/shell/session.hpp"

namespace touchline::server {

/// The league of a line, which limits the seasons and teams that are offered.
inline constexpr shell::word_kind league_word = shell::word_kind::scope;
inline constexpr shell::word_kind other_league_word = shell::application_word(1);
inline constexpr shell::word_kind season_word = shell::application_word(2);
inline constexpr shell::word_kind team_word = shell::application_word(3);

/// The divisions and cups that have a season, and whose keys start with `prefix`.
tl::expected<std::vector<std::string>, std::string> known_leagues(const shell::session& with,
                                                                  const std::string& prefix = {},
                                                                  size_t limit = SIZE_MAX);

/// The season that was named, or else the league's current or last one.
tl::expected<std::string, std::string> season_of(shell::session& with, const std::string& league,
                                                 const std::string& named);

/// Names of one of the kinds above. Empty if the cluster does not answer.
std::vector<std::string> league_names(const shell::session& with, shell::word_kind kind,
                                      const std::string& prefix, const std::string& league);

/// A message with its fields `league` and `season` set.
template <class Message>
Message about_season(const std::string& league, const std::string& season) {
  Message out;
  out.set_league(league);
  out.set_season(season);
  return out;
}

/// Reads the season that a command's first two arguments name.
template <class Reply, class Message>
tl::expected<Reply, std::string> read_season(shell::session& with, const shell::invocation& how) {
  return season_of(with, how.argument(0), how.argument(1)).and_then([&](const std::string& season) {
    return with.read<Reply>(about_season<Message>(how.argument(0), season));
  });
}

} // namespace touchline::server
