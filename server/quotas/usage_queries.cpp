// Leagues' usage, and the gateway's part in an operator's changes to quotas and suspensions.
#include "server/quotas/usage_queries.hpp"

#include "actors/league/league_hosting/league_hosting.hpp"
#include "messages/league/administration/usage.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/access_policy.hpp"
#include "server/quotas/usage_view.hpp"
#include "server/shared/gateway/league_query.hpp"
#include "touchline/signing.hpp"

#include <algorithm>

namespace touchline::server {

namespace {

constexpr uint32_t default_usage_rows = 20;
constexpr uint32_t max_usage_rows = 100;

void add_league_contact(const std::vector<AccountDetails>& accounts, LeagueUsage& to) {
  const auto best = std::ranges::max_element(accounts, {}, [](const AccountDetails& x) {
    return std::tuple{x.role() == LEAGUE_ADMINISTRATOR, !x.suspended(), !x.mail().empty(),
                      x.active()};
  });
  if (best == accounts.end() || best->role() != LEAGUE_ADMINISTRATOR)
    return;
  auto& contact = *to.mutable_contact();
  contact.set_account(best->account());
  contact.set_name(best->name());
  contact.set_mail(best->mail());
}

/// A league that cannot be read in full is still listed, so that the operator can suspend it.
LeagueUsage usage_of(const listed_league& listed, const league_query& query) {
  LeagueUsage out;
  out.set_pyramid(listed.pyramid);
  out.set_name(listed.name);
  auto& records = query.services.hosting;
  const auto terms = records.wait_for(listed.pyramid);
  if (terms) {
    *out.mutable_hosting() = **terms;
    *out.mutable_defaults() = actors::default_quotas(**terms, records.configured());
    *out.mutable_quotas() = actors::effective_quotas(**terms, records.configured());
  }
  auto& used = *out.mutable_used();
  const auto league = read_inventory(query.current.views(), listed.pyramid);
  if (league) {
    used.set_teams(league->present_teams);
    used.set_competitions(league->competitions);
    used.set_players(league->players);
    used.set_accounts(static_cast<uint32_t>(league->accounts.size()));
    add_league_contact(league->accounts, out);
  }
  const auto stored = read_storage_usage(query.current.views(), listed.pyramid);
  if (stored) {
    used.set_storage_bytes(stored->bytes());
    out.set_last_activity_ms(stored->last_activity_ms());
  }
  MailCount question;
  question.set_pyramid(listed.pyramid);
  const auto sent = query.current.ask(question);
  used.set_emails_today(sent ? sent->today() : 0);
  out.set_incomplete(!terms || !league || !stored || !sent);
  return out;
}

query_result<UsageGet> get_usage(const UsageGet& asked, const league_query& query) {
  directory_reader leagues{query.services.directory, front::consistency::leader, query.who};
  const auto found = leagues.find(pyramid_of(asked.pyramid()));
  if (const auto& failure = leagues.failure())
    return tl::unexpected{*failure};
  if (found)
    return usage_of(*found, query);
  // Its administrator may be about to create it.
  listed_league empty;
  empty.pyramid = pyramid_of(asked.pyramid());
  return usage_of(empty, query);
}

query_result<UsageList> list_usage(const UsageList& asked, const league_query& query) {
  if (asked.limit() > max_usage_rows)
    return query.invalid("limit",
                         "The limit must be at most " + std::to_string(max_usage_rows) + '.');
  const size_t limit = asked.limit() == 0 ? default_usage_rows : asked.limit();
  const auto words = searchable_words(asked.search());
  const auto matches = [&](const listed_league& x) {
    return x.pyramid != asked.after() && (x.is_suspended || !asked.suspended())
           && (x.pyramid.find(asked.search()) != std::string::npos
               || (!words.empty() && x.words.find(words.substr(1)) != std::string::npos));
  };
  std::vector<directory_reader::shared_league> found;
  directory_reader leagues{query.services.directory, front::consistency::leader, query.who};
  leagues.each(asked.after(), [&](const directory_reader::shared_league& x) {
    if (matches(*x))
      found.push_back(x);
    return found.size() <= limit;
  });
  if (const auto& failure = leagues.failure())
    return tl::unexpected{*failure};
  UsagePage out;
  if (found.size() > limit) {
    found.pop_back();
    out.set_next(found.back()->pyramid);
  }
  for (const auto& x : found)
    *out.add_leagues() = usage_of(*x, query);
  return out;
}

} // namespace

void add_usage_queries(application& app) {
  add_league_query<UsageGet>(app, get_usage, league_pool);
  add_league_query<UsageList>(app, list_usage, league_pool);
}

void note_hosting_command(league_services& services, const front::exchange& x) {
  const auto& info = *x.where.found->info;
  if (info.receivers.front().kind != actors::league_hosting::kind)
    return;
  const auto pyramid = touchline::text_field(*x.message, "pyramid");
  services.hosting.note_change(pyramid);
  if (info.number == number_of<HostingSuspend>)
    return;
  // If this is lost, the hold ends automatically.
  auto release = std::make_shared<MailHold>();
  release->set_pyramid(pyramid);
  release->set_release(true);
  constexpr size_t id_bytes = 16;
  services.base.client.ask(random_hex(id_bytes), *catalogue_data::find(number_of<MailHold>),
                           std::move(release), [](const answer&, int64_t) {});
}

} // namespace touchline::server
