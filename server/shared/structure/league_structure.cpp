#include "server/shared/structure/league_structure.hpp"

#include "actors/league/pyramid/league_description.hpp"
#include "actors/league/pyramid/parallel_divisions.hpp"
#include "messages/league/pyramid.hpp"

#include <algorithm>
#include <set>

namespace touchline::server {

tl::expected<stored_league, refusal> read_stored_league(view_reader& views,
                                                        const std::string& pyramid) {
  stored_league out;
  out.described.set_pyramid(pyramid);
  const auto add = [&out](LeagueRow& row) {
    if (row.has_description())
      out.described = std::move(*row.mutable_description());
    out.is_suspended |= row.suspended();
    out.has_rules |= row.has_disclosure();
    if (row.has_disclosure())
      out.disclosure = std::move(*row.mutable_disclosure());
    if (row.has_season()) {
      auto& competition = out.competitions[row.season().league()];
      competition.seasons.push_back(row.season().season());
      competition.newest = std::move(*row.mutable_season());
    }
    return true;
  };
  return views.each(league_view, {.prefix = {pyramid, "structure"}}, add).map([&out] {
    out.disclosure = actors::with_shared_play_offs(std::move(out.disclosure), out.described);
    return std::move(out);
  });
}

namespace {

/// No league describes its cups, so a cup goes where the divisions of its tenant have gone.
void add_undescribed_competitions(league_structure& to) {
  const auto described = actors::listed_keys(to.league);
  std::vector<actors::undescribed_division> found;
  const auto add = [&](const stored_league& from, bool takes_divisions, bool takes_cups) {
    for (const auto& [key, x] : from.competitions)
      if (!described.contains(key) && (x.newest.rules().cup() ? takes_cups : takes_divisions))
        found.push_back({key, x.newest.name(), x.newest.rules()});
  };
  add(to.own(), true, to.league.joined_to().empty());
  for (const auto& [key, member] : to.tenants)
    if (key != to.league.pyramid())
      add(member, false, true);
  actors::add_undescribed(to.league, std::move(found));
}

} // namespace

const stored_competition* league_structure::find(const std::string& competition) const {
  const auto tenant = tenants.find(pyramid_of(competition));
  if (tenant == tenants.end())
    return nullptr;
  const auto found = tenant->second.competitions.find(competition);
  return found == tenant->second.competitions.end() ? nullptr : &found->second;
}

tl::expected<league_structure, refusal> read_structure(view_reader& views,
                                                       const std::string& pyramid) {
  auto own = read_stored_league(views, pyramid);
  if (!own)
    return tl::unexpected{own.error()};
  league_structure out{own->described, {}};
  if (!out.league.joined_to().empty()) {
    const auto joined = read_stored_league(views, out.league.joined_to());
    if (!joined)
      return tl::unexpected{joined.error()};
    if (!std::ranges::binary_search(actors::member_pyramids(joined->described), pyramid))
      out.league.clear_joined_to();
    for (const auto& moved : actors::listed_keys(joined->described))
      own->competitions.erase(moved);
  }
  out.tenants.emplace(pyramid, std::move(*own));
  for (const auto& key : actors::member_pyramids(out.league)) {
    auto member = read_stored_league(views, key);
    if (!member)
      return tl::unexpected{member.error()};
    if (member->described.joined_to() == pyramid)
      out.tenants.emplace(key, std::move(*member));
  }
  add_undescribed_competitions(out);
  return out;
}

tl::expected<league_structure, refusal> read_joined_structure(view_reader& views,
                                                              const std::string& pyramid) {
  auto own = read_structure(views, pyramid);
  if (!own || own->league.joined_to().empty())
    return own;
  return read_structure(views, own->league.joined_to());
}

} // namespace touchline::server
