#include "server/people/duplicates.hpp"

#include "actors/league/people/people.pb.h"
#include "actors/league/people/person_index.hpp"
#include "actors/league/team_manager/team_manager.pb.h"
#include "messages/league/privacy/removed_person.hpp"
#include "server/people/account_holders.hpp"
#include "server/shared/structure/league_view.hpp"

namespace touchline::people {

namespace {

using server::PlayerRow;

constexpr view<PlayerRow> players_view{"players", server::league_group};

bool changes_squad(const actors::TeamEvent& event) {
  return !(event.has_fixture_changed() || event.has_season_opened() || event.has_fined()
           || event.has_sponsors_paid() || event.has_balance_carried());
}

/// Keys have a hash of the likeness, because a folded name can be longer than a key may be.
rows<PlayerRow> player_rows(const std::string&, const actors::TeamState& state) {
  rows<PlayerRow> out;
  const auto& team = state.details();
  const auto add = [&](const Player& player, bool has_left) {
    if (player.date_of_birth().empty() || is_removed_name(player.name()))
      return;
    PlayerRow row;
    row.set_likeness(comparable_name(player.name()) + '/' + player.date_of_birth());
    auto& listed = *row.mutable_player();
    listed.set_player(player.player());
    listed.set_name(player.name());
    listed.set_date_of_birth(player.date_of_birth());
    listed.set_team(team.team());
    listed.set_team_name(team.name());
    listed.set_has_left(has_left);
    out.push_back({{"alike", hashed_id({}, row.likeness())}, row});
    if (!has_left)
      out.push_back({{"squad", team.team()}, row});
  };
  for (const auto& player : team.squad())
    add(player, team.relegated());
  for (const auto& former : team.former_players())
    add(former.player(), true);
  return out;
}

rows<PlayerRow> decision_rows(const std::string&, const actors::PeopleState& state) {
  rows<PlayerRow> out;
  for (const auto& merged : state.links().people())
    for (const auto& id : merged.ids()) {
      out.push_back({{"merged", id}, {}});
      out.back().value.set_person(merged.ids(0));
    }
  const actors::person_index index{state.links()};
  for (const auto& x : state.different()) {
    const auto [first, second]
      = std::minmax({index.person_of(x.person()), index.person_of(x.other())});
    out.push_back({{"different", first, second}, {}});
  }
  return out;
}

/// Keeps the first failure of its reads.
class duplicate_finder {
public:
  duplicate_finder(view_reader& views, const std::string& pyramid)
    : views_{views},
      pyramid_{pyramid} {}

  /// The players whose keys begin like this, by likeness.
  std::map<std::string, std::vector<DuplicatePlayer>> players(const view_key& key) {
    std::map<std::string, std::vector<DuplicatePlayer>> out;
    visit(key, [&out](const PlayerRow& row) { out[row.likeness()].push_back(row.player()); });
    return out;
  }

  /// One entry for each person: the one in a squad, if there is one.
  std::map<std::string, DuplicatePlayer> by_person(const std::vector<DuplicatePlayer>& alike) {
    std::map<std::string, DuplicatePlayer> out;
    if (alike.size() < 2)
      return out;
    for (const auto& player : alike) {
      auto id = player.player();
      visit({"merged", id}, [&id](const PlayerRow& row) { id = row.person(); });
      if (!out.contains(id) || out[id].has_left())
        out[id] = player;
    }
    return out;
  }

  bool is_undecided(const std::string& a, const std::string& b) {
    auto out = a != b;
    visit({"different", std::min(a, b), std::max(a, b)}, [&out](auto&) { out = false; });
    return out;
  }

  template <class Reply>
  tl::expected<Reply, refusal> unless_failed(Reply reply) const {
    return done_.map([&reply] { return std::move(reply); });
  }

private:
  void visit(const view_key& key, const std::function<void(const PlayerRow&)>& take) {
    if (done_)
      done_ = views_.each(players_view, {.prefix = {pyramid_, key}}, [&take](const PlayerRow& row) {
        take(row);
        return true;
      });
  }

  view_reader& views_;
  const std::string& pyramid_;
  tl::expected<void, refusal> done_;
};

} // namespace

void add_players_view(application& app) {
  app.view(players_view, "team", player_rows, {.changed_by = changes_squad});
  app.view(players_view, "people", decision_rows);
}

tl::expected<Duplicates, refusal> league_duplicates(view_reader& views,
                                                    const std::string& pyramid) {
  duplicate_finder finder{views, pyramid};
  Duplicates out;
  for (const auto& [likeness, alike] : finder.players("alike")) {
    const auto all = finder.by_person(alike);
    for (auto a = all.begin(); a != all.end(); ++a)
      for (auto b = std::next(a); b != all.end(); ++b) {
        if (!finder.is_undecided(a->first, b->first))
          continue;
        out.set_has_more(out.pairs_size() == max_duplicate_pairs);
        if (out.has_more())
          return finder.unless_failed(std::move(out));
        auto& pair = *out.add_pairs();
        *pair.mutable_first() = a->second;
        *pair.mutable_second() = b->second;
      }
  }
  return finder.unless_failed(std::move(out));
}

tl::expected<TeamDuplicates, refusal> team_duplicates(view_reader& views,
                                                      const std::string& pyramid,
                                                      const std::string& team) {
  duplicate_finder finder{views, pyramid};
  TeamDuplicates out;
  for (const auto& [likeness, own] : finder.players({"squad", team})) {
    const auto all = finder.by_person(finder.players({"alike", hashed_id({}, likeness)})[likeness]);
    for (const auto& a : all)
      if (a.second.team() == team && !a.second.has_left() && std::ranges::any_of(all, [&](auto& b) {
            return finder.is_undecided(a.first, b.first);
          }))
        out.add_players(a.second.player());
  }
  std::sort(out.mutable_players()->begin(), out.mutable_players()->end());
  return finder.unless_failed(std::move(out));
}

} // namespace touchline::people
