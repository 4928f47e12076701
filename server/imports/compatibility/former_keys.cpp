#include "server/imports/compatibility/former_keys.hpp"

#include "server/imports/divisions/season_update.hpp"
#include "server/imports/stored_seasons.hpp"

#include <map>
#include <string>

namespace touchline::server {

tl::expected<void, refusal> keep_former_keys(entity_access& access,
                                             std::span<imported_season> seasons,
                                             const import_permission& check_permission,
                                             league::interpretation& how) {
  // The former key for each key, or empty if it is not in use.
  std::map<std::string, std::string> replaced;
  for (auto& x : seasons) {
    const auto own = target_of(x.file, x.choice);
    if (!own || !x.choice.league.empty())
      continue;
    if (!x.file.former_key.empty() && !replaced.contains(own->league)) {
      auto& key = replaced[own->league];
      auto earlier = x.file;
      earlier.league_key = x.file.former_key;
      const auto former = target_of(earlier, x.choice);
      if (!former || (check_permission && check_permission(former->league, former->season)))
        continue;
      stored_seasons stored{access, former->league};
      const auto is_former
        = stored.is_called(x.file.league) ? is_new_division(access, own->league) : false;
      if (const auto& failure = stored.failure())
        return tl::unexpected{*failure};
      if (!is_former)
        return tl::unexpected{is_former.error()};
      if (*is_former)
        key = former->league;
    }
    if (const auto at = replaced.find(own->league); at != replaced.end() && !at->second.empty())
      x.choice.league = how.decide(
        {league::topic::into, x.into_subject, at->second, league::basis::certain}, x.file.league);
  }
  return {};
}

} // namespace touchline::server
