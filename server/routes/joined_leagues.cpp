#include "server/routes/joined_leagues.hpp"

#include "messages/account_rights.hpp"
#include "messages/joining.hpp"
#include "messages/leagues.hpp"
#include "messages/pyramid.hpp"
#include "messages/runtime/account_name.hpp"
#include "server/routes/shown_leagues.hpp"

#include <set>
#include <vector>

namespace touchline::front {

struct joined_leagues::organisation {
  /// The leagues besides the one that was asked about.
  std::vector<std::string> joined;
  CarriedTeams carried;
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
        return check_divisions(own_, league);
      describe(league.joined_to(), [this, head = league.joined_to()](const League& of_head) {
        if (!other_leagues_in(head, of_head).contains(own_))
          return done_({});
        found_.joined.push_back(head);
        auto list = std::make_shared<CarriedTeamList>();
        list->set_league(own_);
        read<CarriedTeams>(std::move(list), [this, head, of_head](const CarriedTeams& carried) {
          found_.carried = carried;
          check_divisions(head, of_head);
        });
      });
    });
  }

private:
  /// The separate leagues that the divisions of `head` are or were.
  static std::set<std::string> other_leagues_in(const std::string& head, const League& league) {
    std::set<std::string> out;
    for (const auto& division : league.divisions()) {
      out.emplace(pyramid_of(division.league()));
      for (const auto& key : division.former_keys())
        out.emplace(pyramid_of(key));
    }
    out.erase(head);
    return out;
  }

  /// A failure gives an empty reply.
  template <class Reply, class Message>
  void read(std::shared_ptr<Message> message, std::function<void(const Reply&)> then) {
    client_.ask("joined-leagues", *catalogue_data::find(number_of<Message>), std::move(message),
                [self = shared_from_this(), then = std::move(then)](const answer& x, int64_t) {
                  Reply reply;
                  then(x.ok() && reply.ParseFromString(x.body) ? reply : Reply{});
                });
  }

  void describe(const std::string& pyramid, std::function<void(const League&)> then) {
    auto message = std::make_shared<PyramidDescribe>();
    message->set_pyramid(pyramid);
    read<League>(std::move(message), std::move(then));
  }

  void check_divisions(const std::string& head, const League& league) {
    unchecked_ = other_leagues_in(head, league);
    unchecked_.erase(own_);
    check_next(head);
  }

  void check_next(const std::string& head) {
    if (unchecked_.empty())
      return done_(std::move(found_));
    const auto pyramid = unchecked_.extract(unchecked_.begin()).value();
    describe(pyramid, [this, head, pyramid](const League& league) {
      if (league.joined_to() == head)
        found_.joined.push_back(pyramid);
      check_next(head);
    });
  }

  guarded_client& client_;
  const std::string own_;
  std::function<void(organisation)> done_;
  std::set<std::string> unchecked_;
  organisation found_;
};

joined_leagues::joined_leagues(guarded_client& client, const actors::clock& time)
  : client_{client},
    time_{time},
    known_{max_shown_leagues} {}

void joined_leagues::extend(Grant stored, grant_callback done) {
  const std::string own{tenant_of_account(stored.account())};
  if (own.empty())
    return done(std::move(stored));
  find(own, [grant = std::move(stored), done = std::move(done)](const organisation& x) mutable {
    extend_rights(grant, x.joined, x.carried);
    done(std::move(grant));
  });
}

void joined_leagues::forget() {
  const std::lock_guard guard{mutex_};
  ++generation_;
  known_.erase_if([](const auto&) { return true; });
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
