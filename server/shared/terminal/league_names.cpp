#include "server/shared/terminal/league_names.hpp"

#include "messages/league/clubs/teams.hpp"
#include "messages/league/pyramid.hpp"
#include "server/shared/reads/known_seasons.hpp"

namespace touchline::server {

namespace {

/// A part of "kind/first/second", from 0.
std::string part_of(const std::string& address, size_t place) {
  size_t begin = 0;
  for (; place > 0 && begin != std::string::npos; --place)
    begin = address.find('/', begin) == std::string::npos ? std::string::npos
                                                          : address.find('/', begin) + 1;
  if (begin == std::string::npos)
    return {};
  return address.substr(begin, address.find('/', begin) - begin);
}

tl::expected<std::vector<std::string>, std::string> seasons_in(const shell::session& with,
                                                               const std::string& league) {
  auto found = seasons_of(with.store(), league, shell::max_names);
  if (!found)
    return tl::unexpected{with.explain(found.error())};
  return *found;
}

} // namespace

tl::expected<std::vector<std::string>, std::string> known_leagues(const shell::session& with,
                                                                  const std::string& prefix,
                                                                  size_t limit) {
  const std::string kind = "fixture-manager/";
  std::vector<std::string> out;
  // Past all seasons of one league to the next: 0xff is in no address.
  for (std::string after; out.size() < limit && !with.stopped();) {
    auto next = with.addresses(kind + prefix, after, 1);
    if (!next)
      return tl::unexpected{next.error()};
    if (next->empty())
      break;
    auto league = part_of(next->front(), 1);
    after = kind + league + "/\xff";
    auto known = seasons_in(with, league);
    if (!known)
      return tl::unexpected{known.error()};
    if (!known->empty())
      out.push_back(std::move(league));
  }
  return out;
}

tl::expected<std::string, std::string> season_of(shell::session& with, const std::string& league,
                                                 const std::string& named) {
  if (!named.empty())
    return named;
  TeamList question;
  question.set_league(league);
  auto teams = with.read<Teams>(question);
  if (teams && !teams->season().empty())
    return teams->season();
  // Also of a league whose teams are not known.
  auto all = seasons_in(with, league);
  if (!all)
    return tl::unexpected{all.error()};
  if (with.stopped())
    return tl::unexpected{std::string{"Stopped."}};
  if (!all->empty())
    return all->back();
  return tl::unexpected{"No season was found for the division " + league
                        + ". List the divisions with `leagues`."};
}

std::vector<std::string> league_names(const shell::session& with, shell::word_kind kind,
                                      const std::string& prefix, const std::string& league) {
  std::vector<std::string> out;
  if (kind == league_word || kind == other_league_word)
    return known_leagues(with, prefix, shell::max_names).value_or(out);
  if (league.empty())
    return out;
  if (kind == season_word)
    return seasons_in(with, league).value_or(out);
  const auto teams = "team/" + std::string{pyramid_of(league)} + '/' + prefix;
  for (const auto& address : with.addresses(teams, {}, shell::max_names).value_or(out))
    out.push_back(part_of(address, 2));
  return out;
}

} // namespace touchline::server
