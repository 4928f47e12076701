// Decides what each subscriber is told, by the same rules as their pages.
#include "server/push/alert_text.hpp"
#include "server/push/follower_rights.hpp"
#include "server/push/push_routes.hpp"
#include "server/push/push_target.hpp"
#include "server/shared/formats/page_address.hpp"
#include "server/shared/gateway/league_query.hpp"
#include "touchline/entity_access.hpp"
#include "touchline/http_problem.hpp"
#include "touchline/signing.hpp"

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

namespace touchline::server {

namespace {

constexpr query_pool alert_pool{"alerts", 2, max_waiting_league_reads};

/// What the followers of one team are told, if they have the same rights.
struct team_alerts {
  bool is_revoked = false;
  std::vector<push::match_alert> alerts = {};
};

/// Writes one batch. Its functions block.
class alert_composer {
public:
  alert_composer(league_services& services, entity_client& client, const PushCompose& asked,
                 const PushBatch& batch)
    : services_{services},
      pyramid_{asked.pyramid()},
      mailing_{asked.mailing()},
      batch_{batch},
      news_{client},
      league_{services.published.wait_for_league(pyramid_)} {}

  tl::expected<PushAlerts, refusal> run() {
    if (league_.is_assumed)
      return refuse(UNAVAILABLE, records_unavailable());
    PushAlerts out;
    if (!league_.is_suspended)
      for (const auto& device : batch_.devices())
        add_device(device, out);
    if (has_failed_ || !news_.take_failure().empty())
      return refuse(UNAVAILABLE, records_unavailable());
    return out;
  }

private:
  using change_list = std::vector<const PushChange*>;

  void add_device(const PushDevice& device, PushAlerts& out) {
    std::vector<push::match_alert> alerts;
    for (const auto& follow : device.follows()) {
      const auto& found = alerts_for(follow);
      if (found.is_revoked) {
        auto& ended = *out.add_ended();
        ended.set_device(device.device());
        ended.set_follow(follow.follow());
      }
      for (const auto& x : found.alerts)
        if (!x.lines.empty()
            && std::ranges::count(alerts, x.subject, &push::match_alert::subject) == 0)
          alerts.push_back(x);
    }
    if (alerts.empty())
      return;
    auto& recipient = *out.add_recipients();
    recipient.set_device(device.device());
    recipient.set_sealed_target(device.sealed_target());
    push::write_alerts(alerts, device.language(), mailing_, recipient);
  }

  const team_alerts& alerts_for(const PushFollow& follow) {
    const auto [at, is_new] = written_.try_emplace(follow.SerializeAsString());
    if (!is_new || has_failed_)
      return at->second;
    change_list changes;
    for (const auto& x : batch_.changes())
      if (std::ranges::count(x.teams(), follow.team()) > 0)
        changes.push_back(&x);
    if (!changes.empty())
      at->second
        = follow.sealed_link().empty() ? for_reader(follow, changes) : for_link(follow, changes);
    return at->second;
  }

  /// Someone who has lost their account or session still gets what any visitor may see.
  team_alerts for_reader(const PushFollow& follow, const change_list& changes) {
    const bool is_public = services_.base.config.public_reads;
    auto who = anonymous_follower();
    if (!follow.account().empty()) {
      if (auto rights = rights_of_follower(services_, follow))
        who = std::move(*rights);
      else if (rights.error().code != UNAUTHENTICATED
               || !may_read_entity(who, pyramid_, league_, is_public))
        return refused(rights.error());
    }
    team_alerts out;
    for (const auto* change : changes) {
      const auto rules = services_.published.wait_for("fixture-manager/" + change->league() + '/'
                                                      + change->season());
      has_failed_ = has_failed_ || rules.is_assumed;
      const auto* list = news_.fixtures({change->league(), change->season()});
      if (!list || !may_read_entity(who, pyramid_, rules, is_public))
        continue;
      auto shown = with_one_match(*list, change->before().number());
      filter_message(who, pyramid_, rules, shown);
      auto earlier = shown;
      earlier.clear_fixtures();
      *earlier.add_fixtures() = change->before();
      filter_message(who, pyramid_, rules, earlier);
      const bool saw_result = std::ranges::any_of(earlier.fixtures(), &Fixture::has_score);
      auto& alert = out.alerts.emplace_back(
        push::describe_change(news_, *change, shown, league_.people, saw_result));
      alert.summary_url = pages::path_of({"team", pyramid_, follow.team()});
    }
    return out;
  }

  team_alerts for_link(const PushFollow& follow, const change_list& changes) {
    const auto key
      = services_.base.key.unseal(push::link_purpose, follow.sealed_link()).value_or("");
    const auto shared = wait_for_team_link(services_, key).and_then([this](const shared_team& x) {
      return read_shared_fixtures(services_, x.maker, x.place);
    });
    if (!shared)
      return refused(shared.error());
    team_alerts out;
    for (const auto* change : changes)
      for (const auto& part : shared->parts) {
        if (part.list.league() != change->league() || part.list.season() != change->season())
          continue;
        auto& alert = out.alerts.emplace_back(
          push::describe_change(news_, *change, part.list, league_.people, false));
        alert.url = alert.summary_url = "/parents#" + key;
      }
    return out;
  }

  team_alerts refused(const http_problem& why) {
    // One damaged or blocked account must not hold up everybody else's alerts.
    has_failed_ = has_failed_ || why.code == UNAVAILABLE || why.code == OVERLOADED
                  || why.code == DEADLINE_EXCEEDED;
    return {.is_revoked = why.code == UNAUTHENTICATED};
  }

  static FixtureList with_one_match(const FixtureList& list, uint32_t number) {
    FixtureList out;
    out.set_league(list.league());
    out.set_season(list.season());
    *out.mutable_rules() = list.rules();
    if (const auto at = std::ranges::find(list.fixtures(), number, &Fixture::number);
        at != list.fixtures().end())
      *out.add_fixtures() = *at;
    return out;
  }

  league_services& services_;
  const std::string& pyramid_;
  const uint64_t mailing_;
  const PushBatch& batch_;
  mail::league_news news_;
  const publication league_;
  /// By the bytes of a PushFollow.
  std::map<std::string, team_alerts> written_;
  bool has_failed_ = false;
};

query_result<PushCompose> compose_alerts(const PushCompose& asked, const league_query& query) {
  const auto client = query.services.client();
  PushBatchGet question;
  question.set_pyramid(asked.pyramid());
  question.set_mailing(asked.mailing());
  const auto batch = client->ask(question);
  if (!batch)
    return tl::unexpected{batch.error()};
  return alert_composer{query.services, *client, asked, *batch}.run();
}

} // namespace

void add_push_query(application& app) {
  add_league_query<PushCompose>(app, compose_alerts, alert_pool);
}

} // namespace touchline::server
