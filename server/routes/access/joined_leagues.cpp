#include "server/routes/access/joined_leagues.hpp"

#include "actors/league/pyramid/league_description.hpp"
#include "messages/league/administration/joining.hpp"
#include "messages/league/administration/leagues.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/account_name.hpp"
#include "server/routes/access/shown_leagues.hpp"

#include <algorithm>
#include <vector>

namespace touchline::front {

namespace {

/// A failure gives an empty reply.
template <class Reply, class Message>
void read_for_rights(guarded_client& client, Message message,
                     std::function<void(const Reply&)> then) {
  client.ask("joined-leagues", *catalogue_data::find(number_of<Message>),
             std::make_shared<Message>(std::move(message)),
             [then = std::move(then)](const answer& x, int64_t) {
               Reply reply;
               then(x.ok() && reply.ParseFromString(x.body) ? reply : Reply{});
             });
}

} // namespace

struct joined_leagues::organisation {
  /// The leagues besides the one that was asked about.
  std::vector<std::string> joined;
  carried_places carried;
  /// Whether pyramid.update has described it. In other leagues an account that a person was given
  /// keeps its rights when its teams leave, as in release 0.2.
  bool is_described = false;
  int64_t until_ms = 0;
};

/// Asks one question after another; keeps itself alive until the last answer.
class joined_leagues::lookup : public std::enable_shared_from_this<lookup> {
public:
  lookup(guarded_client& client, std::string own, std::function<void(organisation)> done)
    : client_{client},
      own_{std::move(own)},
      done_{std::move(done)} {}

  void start() {
    describe(own_, [this](const League& league) {
      if (league.joined_to().empty())
        return check_divisions(league);
      describe(league.joined_to(), [this](const League& head) {
        if (std::ranges::count(actors::member_pyramids(head), own_) == 0)
          return done_({});
        found_.joined.push_back(head.pyramid());
        check_divisions(head);
      });
    });
  }

private:
  template <class Reply, class Message>
  void read(Message message, std::function<void(const Reply&)> then) {
    read_for_rights<Reply>(
      client_, std::move(message),
      [self = shared_from_this(), then = std::move(then)](const Reply& x) { then(x); });
  }

  void describe(const std::string& pyramid, std::function<void(const League&)> then) {
    PyramidDescribe message;
    message.set_pyramid(pyramid);
    read<League>(std::move(message), std::move(then));
  }

  void check_divisions(const League& head) {
    head_ = head.pyramid();
    unchecked_ = actors::member_pyramids(head);
    found_.is_described = !head.divisions().empty() && !head.automatic_rollover();
    check_next();
  }

  void check_next() {
    if (unchecked_.empty())
      return done_(std::move(found_));
    const auto pyramid = unchecked_.front();
    unchecked_.erase(unchecked_.begin());
    if (pyramid == own_)
      return add_carried_teams(pyramid);
    describe(pyramid, [this, pyramid](const League& league) {
      if (league.joined_to() != head_)
        return check_next();
      found_.joined.push_back(pyramid);
      add_carried_teams(pyramid);
    });
  }

  void add_carried_teams(const std::string& pyramid) {
    CarriedTeamList message;
    message.set_league(pyramid);
    read<CarriedTeams>(std::move(message), [this, pyramid](const CarriedTeams& carried) {
      for (const auto& x : carried.teams())
        found_.carried[team_id(head_, pyramid, x.team())]
          = {std::string{pyramid_of(x.to_league())}, x.to_team()};
      check_next();
    });
  }

  guarded_client& client_;
  const std::string own_;
  std::function<void(organisation)> done_;
  std::string head_;
  std::vector<std::string> unchecked_;
  organisation found_;
};

joined_leagues::joined_leagues(guarded_client& client, const actors::clock& time)
  : client_{client},
    time_{time},
    known_{max_shown_leagues},
    playing_until_ms_{max_remembered_grants} {}

void joined_leagues::extend(Grant stored, grant_callback done) {
  const std::string own{tenant_of_account(stored.account())};
  if (own.empty())
    return done(std::move(stored));
  find(own,
       [this, grant = std::move(stored), done = std::move(done)](const organisation& x) mutable {
         std::vector<team_place> teams;
         if (x.is_described && grant.role() == TEAM_OWNER)
           teams = present_teams(grant, x.joined, x.carried);
         extend_rights(grant, x.joined, x.carried);
         if (teams.empty())
           return done(std::move(grant));
         admit_if_any_plays(std::move(teams), std::move(grant), std::move(done));
       });
}

void joined_leagues::admit_if_any_plays(std::vector<team_place> teams, Grant grant,
                                        grant_callback done) {
  if (teams.empty())
    return done(tl::unexpected{
      wrong(FORBIDDEN, phrase("route.teams-have-left",
                              "The account {account} no longer has access, because its teams have "
                              "left the league. Contact a league administrator.",
                              {{"account", grant.account()}}))});
  TeamGet question;
  question.set_league(teams.back().pyramid);
  question.set_team(teams.back().team);
  teams.pop_back();
  const auto id = question.league() + '/' + question.team();
  std::unique_lock guard{mutex_};
  const auto* until_ms = playing_until_ms_.find(id);
  const auto is_known = until_ms != nullptr && time_.steady_ms() < *until_ms;
  guard.unlock();
  if (is_known)
    return done(std::move(grant));
  read_for_rights<TeamDetails>(client_, std::move(question),
                               [this, id, teams = std::move(teams), grant = std::move(grant),
                                done = std::move(done)](const TeamDetails& team) mutable {
                                 if (team.relegated())
                                   return admit_if_any_plays(std::move(teams), std::move(grant),
                                                             std::move(done));
                                 {
                                   const std::lock_guard lock{mutex_};
                                   playing_until_ms_.put(id, time_.steady_ms() + shown_memory_ms);
                                 }
                                 done(std::move(grant));
                               });
}

void joined_leagues::forget() {
  const std::lock_guard guard{mutex_};
  ++generation_;
  known_.erase_if([](const auto&) { return true; });
  playing_until_ms_.erase_if([](const auto&) { return true; });
}

void joined_leagues::find(const std::string& pyramid, organisation_callback done) {
  std::shared_ptr<const organisation> cached;
  uint64_t generation = 0;
  {
    const std::lock_guard guard{mutex_};
    generation = generation_;
    if (const auto* x = known_.find(pyramid); x && time_.steady_ms() < (*x)->until_ms)
      cached = *x;
  }
  if (cached)
    return done(*cached);
  auto store = [this, pyramid, generation, done = std::move(done)](organisation found) {
    found.until_ms = time_.steady_ms() + shown_memory_ms;
    const auto shared = std::make_shared<const organisation>(std::move(found));
    {
      const std::lock_guard guard{mutex_};
      if (generation == generation_)
        known_.put(pyramid, shared);
    }
    done(*shared);
  };
  std::make_shared<lookup>(client_, pyramid, std::move(store))->start();
}

} // namespace touchline::front
