#include "server/retention/retention_check.hpp"

#include "actors/league/retention/retention.hpp"
#include "actors/runtime/time/clock.hpp"
#include "nodes/access/connect_access.hpp"
#include "nodes/access/league_access.hpp"
#include "nodes/erasure/erasure_job.hpp"
#include "server/people/person_erasure.hpp"
#include "server/retention/departed_people.hpp"
#include "touchline/entity_access.hpp"

#include <algorithm>
#include <set>

namespace touchline::server {

namespace {

constexpr int64_t retention_settle_ms = 5'000;

class league_check {
public:
  league_check(nodes::league_access& access, const actors::clock& time,
               const std::function<bool()>& stop)
    : access_{access},
      time_{time},
      stop_{stop},
      client_{access.system(), access.routes(), time, access.sending()} {}

  tl::expected<size_t, refusal> run(const std::string& pyramid, uint32_t months) {
    review_.set_pyramid(pyramid);
    review_.set_months(months);
    return finish_earlier_erasures()
      .and_then([this] { return find_people(); })
      .and_then([this] { return client_.ask(review_); })
      .and_then([this](const Retention& league) { return erase_people(league); });
  }

private:
  /// A check that was interrupted must not order the same erasures again.
  tl::expected<void, refusal> finish_earlier_erasures() {
    const auto queue = nodes::pending_erasures(access_);
    if (!queue)
      return tl::unexpected{queue.error()};
    if (std::ranges::count(queue->pending(), review_.pyramid(), &Erasure::tenant) == 0)
      return {};
    return nodes::finish_erasures(access_, stop_).map([](const nodes::purge_report&) {});
  }

  tl::expected<void, refusal> find_people() {
    // Makes the latest registrations readable. Another league's flows may be stuck.
    access_.settle(retention_settle_ms);
    auto directory = people::read_directory(nodes::background_store_of(access_), review_.pyramid());
    if (!directory)
      return tl::unexpected{std::move(directory.error())};
    directory_ = std::move(*directory);
    // A league that has joined another one follows that league's retention period.
    if (directory_.tenants.front() != review_.pyramid())
      return {};
    const auto departed = departed_people(nodes::background_store_of(access_), directory_);
    if (!departed)
      return tl::unexpected{departed.error()};
    const auto reached_ms = time_.read().earliest_ms();
    for (const auto* who : *departed) {
      if (actors::retention_notice_ms(who->left_ms, review_.months()) > reached_ms)
        continue;
      if (review_.people_size() == actors::max_reviewed_people) {
        review_.set_omitted(review_.omitted() + 1);
        continue;
      }
      auto& added = *review_.add_people();
      added.mutable_ids()->Add(who->ids.begin(), who->ids.end());
      added.set_left_ms(who->left_ms);
    }
    return {};
  }

  /// All erasures are ordered first, so that they share their passes over the records.
  tl::expected<size_t, refusal> erase_people(const Retention& league) {
    std::set<std::string> erased;
    for (const auto& due : league.people()) {
      const auto* who = due.erasing() ? people::find_by_id(directory_, due.person()) : nullptr;
      if (!who)
        continue;
      if (stop_ && stop_())
        return refuse(UNAVAILABLE, "The retention check was interrupted.");
      if (auto ordered = people::erase_person(access_, directory_, *who); !ordered)
        return tl::unexpected{std::move(ordered.error())};
      erased.insert(due.person());
    }
    if (erased.empty())
      return 0;
    if (auto done = nodes::finish_erasures(access_, stop_); !done)
      return tl::unexpected{std::move(done.error())};
    auto& rest = *review_.mutable_people();
    rest.erase(std::remove_if(rest.begin(), rest.end(),
                              [&erased](const auto& x) { return erased.contains(x.ids(0)); }),
               rest.end());
    return client_.ask(review_).map([&erased](const Retention&) { return erased.size(); });
  }

  nodes::league_access& access_;
  const actors::clock& time_;
  const std::function<bool()>& stop_;
  actors::client client_;
  people::people_directory directory_;
  RetentionReview review_;
};

} // namespace

tl::expected<size_t, refusal> check_retention(nodes::league_access& access,
                                              const actors::clock& time, const std::string& pyramid,
                                              uint32_t months, const std::function<bool()>& stop) {
  return league_check{access, time, stop}.run(pyramid, months);
}

} // namespace touchline::server
