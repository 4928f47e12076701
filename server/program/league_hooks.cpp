#include "server/program/league_hooks.hpp"

#include "actors/league/pyramid/league_description.hpp"
#include "messages/league/administration/imports.hpp"
#include "messages/league/administration/joining.hpp"
#include "messages/league/privacy/committee.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/league/site/site.hpp"
#include "messages/runtime/queries.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/front/dispatch/gateway_hooks.hpp"
#include "nodes/telemetry/shown_metrics.hpp"
#include "server/accounts/account_routes.hpp"
#include "server/accounts/confirmations.hpp"
#include "server/entries/entry_routes.hpp"
#include "server/exports/accept_header.hpp"
#include "server/exports/export_routes.hpp"
#include "server/exports/renderings.hpp"
#include "server/history/queries/history_services.hpp"
#include "server/history/queries/league_chat.hpp"
#include "server/league_data/league_data_routes.hpp"
#include "server/mail/mail_routes.hpp"
#include "server/people/requests/people_cache.hpp"
#include "server/people/requests/people_routes.hpp"
#include "server/people/requests/referee_check.hpp"
#include "server/push/push_routes.hpp"
#include "server/quotas/usage_queries.hpp"
#include "server/quotas/write_gate.hpp"
#include "server/seasons/clash_warnings.hpp"
#include "server/shared/gateway/league_query.hpp"
#include "server/shared/gateway/link_keys.hpp"
#include "server/shared/reads/optional_reads.hpp"
#include "server/shared/settings/league_settings.hpp"
#include "server/sign_up/sign_up_routes.hpp"
#include "server/site/site_routes.hpp"
#include "server/site/site_services.hpp"
#include "text/percent_encoding.hpp"
#include "touchline/http_problem.hpp"
#include "touchline/signing.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <thread>

namespace touchline::server {

namespace {

/// A damaged key applies wherever a key is accepted, so that the error says what is wrong with it.
bool link_applies(const signing_key& key, const front::exchange& x) {
  if (!x.is_reading || (x.where.found && is_for_built_in(*x.where.found->info)))
    return false;
  return x.operation.ends_with(".ics") || has_scope(key, x.url_credential, link_scope::league)
         || !has_scope(key, x.url_credential, link_scope::calendars);
}

/// The copies of a person.hide for the leagues that are joined with its own, because each shows the
/// seasons that were played under its keys. An administrator hides the name there, and an official
/// hides it at the other address of their team. Blocks.
tl::expected<std::vector<PersonHide>, refusal> hides_in_joined_leagues(front::gateway& services,
                                                                       const Grant& caller,
                                                                       const PersonHide& hide) {
  optional_reads reads{services.access};
  const std::string own{pyramid_of(hide.league())};
  auto head = reads.of_league<League, PyramidDescribe>(own);
  if (!head.joined_to().empty())
    head = reads.of_league<League, PyramidDescribe>(head.joined_to());
  std::vector<PersonHide> out;
  const auto add = [&](const std::string& league, const std::string& team) {
    auto& copy = out.emplace_back();
    copy.set_league(league);
    copy.set_name(hide.name());
    copy.set_team(team);
  };
  for (const auto& key : actors::member_pyramids(head)) {
    if (reads.of_league<League, PyramidDescribe>(key).joined_to() != head.pyramid())
      continue;
    const auto& other = key == own ? head.pyramid() : key;
    if (sees_all(caller, own)) {
      if (sees_all(caller, other))
        add(other, {});
      continue;
    }
    CarriedTeamList question;
    question.set_league(key);
    for (const auto carried = reads.read<CarriedTeams>(question); const auto& x : carried.teams())
      if (own == key && x.team() == hide.team())
        add(other, x.to_team());
      else if (own == head.pyramid() && x.to_team() == hide.team())
        add(other, x.team());
  }
  if (const auto& failure = reads.failure())
    return tl::unexpected{*failure};
  return out;
}

std::optional<refusal> forward_hide(league_services& services, const front::exchange& x) {
  const auto copies
    = hides_in_joined_leagues(services.base, *x.holder, static_cast<const PersonHide&>(*x.message));
  if (!copies)
    return copies.error();
  for (const auto& copy : *copies) {
    constexpr size_t id_bytes = 16;
    const auto reply = services.base.client_for(x.sender())->ask(random_hex(id_bytes), copy);
    if (!reply.ok())
      return refusal{reply.code, reply.text};
    services.rules.forget(copy.league());
  }
  return std::nullopt;
}

/// Hiding a person twice changes nothing, so the caller can try again.
http_problem hidden_in_part(const refusal& why) {
  return problem_of(why.code,
                    phrase("route.hidden-in-part",
                           "The person is now hidden in this league, but may still appear in "
                           "the seasons of joined leagues. {problem}",
                           {{"problem", why.text}}));
}

/// See gateway_hooks.
class league_hooks final : public league_gateway {
public:
  explicit league_hooks(front::gateway& runtime);

  void add_routes(front::route_list& routes, front::message_handler& messages) override;
  bool adopt_route(front::custom_route& route) override;
  bool serve_unknown_path(const front::shared_exchange& x) override;
  std::string tenant_in_url(const front::http_request& request) const override;
  void admit_visitor(const front::shared_exchange& x, std::function<void(bool)> done) override;
  void complete_grant(Grant stored, front::grant_callback done) override;
  std::string take_url_credential(front::http_request& request) const override;
  tl::expected<front::grant_source, http_problem> accept_url_credential(
    const front::exchange& x) override;
  std::optional<front::rendering> rendering_for(const message_info& info,
                                                const front::http_request& request) const override;
  void when_writable(const front::shared_exchange& x, std::function<void()> then) override;
  void when_readable(const front::shared_exchange& x, std::function<void()> then) override;
  void note_command(const front::exchange& x) override;
  void filter_answer(const front::shared_exchange& x, const answer& reply,
                     std::function<void(const answer&)> then) override;
  bool may_follow(const Grant& who, const std::string& address) override;
  front::entity_view view_of(const std::string& address) override;
  void find_named_tenants(const Grant& who, front::tenant_set tenants,
                          std::function<void(front::tenant_set)> done) override;
  bool holds_webhooks(const std::string& tenant) override;
  std::shared_ptr<front::chat_writer> make_chat_writer(const std::string& tenant,
                                                       const std::string& language,
                                                       const std::string& topic) override;
  void show_metrics(caf::actor_system& system) const override;
  void close() override;

private:
  bool offers_sign_up() const;
  /// Adds the checks that all hand-written routes share.
  void guard(front::custom_route& route);
  void complete_answer(const front::shared_exchange& x, const answer& reply,
                       std::function<void(const answer&)> then);
  void conceal_answer(const front::shared_exchange& x, const answer& reply,
                      std::function<void(const answer&)> then);

  write_gate& writes_;
};

} // namespace

std::shared_ptr<front::gateway_hooks> start_league_hooks(front::gateway& runtime) {
  return std::make_shared<league_hooks>(runtime);
}

// The write gate's checks pass jobs to the shared queues, so it is added after them and closes
// first.
league_hooks::league_hooks(front::gateway& runtime)
  : league_gateway{runtime},
    writes_{services_.add<write_gate>(runtime, services_.hosting)} {
  services_.add<site_services>(services_);
  services_.add<people_cache>(runtime);
  services_.add<history_services>(services_);
  if (offers_sign_up())
    start_sign_ups(services_);
  start_entries(services_);
  start_push(services_);
}

bool league_hooks::offers_sign_up() const {
  return league_settings_in(services_.base.config.application).hosting.sign_up;
}

void league_hooks::add_routes(front::route_list& routes, front::message_handler& messages) {
  add_league_list_route(routes, services_);
  add_home_routes(routes, services_);
  add_export_routes(routes, services_, messages);
  add_league_data_routes(routes, services_);
  add_account_list_route(routes, services_);
  add_confirmation_route(routes, services_.base);
  add_team_link_routes(routes, services_);
  add_person_routes(routes, services_);
  if (services_.base.config.sends_mail)
    add_password_reset_routes(routes, services_.base);
  add_push_key_route(routes, services_);
  add_league_page_routes(routes, services_);
  for (auto& route : routes.all)
    guard(route);
}

bool league_hooks::adopt_route(front::custom_route& route) {
  if ((route.operation.starts_with("mail-link.") && !services_.base.config.sends_mail)
      || (route.operation.starts_with("sign-up.") && !offers_sign_up()))
    return false;
  guard(route);
  return true;
}

void league_hooks::guard(front::custom_route& route) {
  refuse_reads_during_load(route, services_);
  writes_.guard(route);
  if (route.allowed == permission::reader && route.description)
    route.description->parameters.push_back({"key", "query", link_key_description});
}

bool league_hooks::serve_unknown_path(const front::shared_exchange& x) {
  const auto& request = x->request;
  const bool is_from_browser = (request.method == "GET" || request.method == "HEAD")
                               && request.header("accept").starts_with("text/html");
  if (!is_from_browser || request.path.starts_with("/v1/"))
    return false;
  x->operation = "page";
  serve_league_page(services_, x);
  return true;
}

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): std::function frees its closure.
void league_hooks::admit_visitor(const front::shared_exchange& x, std::function<void(bool)> done) {
  const auto from = services_.sources_for(*x);
  for (const auto& [name, value] : x->where.found ? x->where.fields : x->path.fields)
    if ((name == "league" || name == "pyramid") && !check_key(name, value))
      return from.published.find_league(std::string{pyramid_of(value)}, [done](const auto& shown) {
        done(shown && shown->disclosure.audience() == EVERYBODY);
      });
  // These are filtered league by league, so they are open while any league is public.
  if (x->operation != "league.list" && x->operation != "league.search"
      && x->operation != "events.follow")
    return done(false);
  auto query = x->request.query;
  services_.directory.find_public_league(from.level, take_parameter(query, "pyramid"), done);
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

std::string league_hooks::tenant_in_url(const front::http_request& request) const {
  static constexpr auto prefixes = std::to_array<std::string_view>(
    {"/v1/leagues/", "/v1/pyramids/", "/league/", "/team/", "/embed/", "/notices/", "/privacy/",
     "/legal/", "/manifest/"});
  const std::string_view path = request.path;
  for (const auto prefix : prefixes)
    if (path.starts_with(prefix)) {
      const auto rest = path.substr(prefix.size());
      return std::string{pyramid_of(rest.substr(0, rest.find('/')))};
    }
  if (request.method != "GET")
    return {};
  auto query = request.query;
  return std::string{
    pyramid_of(take_parameter(query, path == "/v1/events" ? "league" : "pyramid"))};
}

void league_hooks::complete_grant(Grant stored, front::grant_callback done) {
  extend_grant(services_.rules, std::move(stored), std::move(done));
}

std::string league_hooks::take_url_credential(front::http_request& request) const {
  return take_parameter(request.query, "key");
}

tl::expected<front::grant_source, http_problem> league_hooks::accept_url_credential(
  const front::exchange& x) {
  if (has_scope(services_.base.key, x.url_credential, link_scope::team))
    return tl::unexpected{problem_of(
      UNAUTHENTICATED,
      "This link's key gives access only to one team's fixtures, at /v1/team-link.", "key")};
  if (!link_applies(services_.base.key, x))
    return tl::unexpected{problem_of(
      UNAUTHENTICATED,
      "This link's key gives access only to calendars. To read tables, files and events, "
      R"(create a link with "reads": "league".)",
      "key")};
  return front::grant_source{[this, link = x.url_credential](front::grant_callback done) {
    check_link(
      services_, link, link_scope::calendars,
      [this, done = std::move(done)](const tl::expected<checked_link, http_problem>& found) {
        if (!found)
          return done(tl::unexpected{found.error()});
        Grant grant;
        grant.set_account(found->link.account());
        grant.set_role(VIEWER);
        grant.set_token(link_token);
        complete_grant(std::move(grant), done);
      });
  }};
}

std::optional<front::rendering> league_hooks::rendering_for(
  const message_info& info, const front::http_request& request) const {
  return prefers_csv(request.header("accept")) ? csv_of(info.number) : std::nullopt;
}

void league_hooks::when_writable(const front::shared_exchange& x, std::function<void()> then) {
  // The record alone would forget the import and leave what it did.
  if (x->where.found->info->number
        == number_of<ImportRecord> && static_cast<const ImportRecord&>(*x->message).undone())
    return x->refuse(
      problem_of(INVALID_ARGUMENT,
                 "To undo an import, use POST /v1/imports?undo=ID&into=LEAGUE&season=SEASON."));
  if (const auto why = check_entry_command(*x))
    return x->refuse(problem_of(*why));
  then = [this, x, send = std::move(then)] { free_erased_places(services_, x, send); };
  if (is_referee_appointment(*x))
    return admit_appointment(services_, x,
                             [this, x, then = std::move(then)] { writes_.admit_command(x, then); });
  if (!may_need_confirmation(*x))
    return writes_.admit_command(x, std::move(then));
  writes_.admit_command(
    x, [this, x, then = std::move(then)] { when_confirmed(services_.base, x, then); });
}

void league_hooks::when_readable(const front::shared_exchange& x, std::function<void()> then) {
  const auto& info = *x->where.found->info;
  if (is_query(info))
    return admit_query(services_, x, then);
  // Accounts have their own rules.
  if (is_for_built_in(info))
    return then();
  services_.when_shown(x, published_address(info, *x->message), std::move(then));
}

void league_hooks::note_command(const front::exchange& x) {
  forget_changed_rules(services_.rules, *x.where.found->info, *x.message);
  note_hosting_command(services_, x);
}

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): std::function frees its closure.
void league_hooks::filter_answer(const front::shared_exchange& x, const answer& reply,
                                 std::function<void(const answer&)> then) {
  if (!services_.base.replicas || !may_hide(*x->where.found->info, *x->message))
    return complete_answer(x, reply, std::move(then));
  complete_answer(x, reply, [this, then = std::move(then)](const answer& seen) {
    const auto end = std::chrono::steady_clock::now() + std::chrono::milliseconds{rules_lease_ms};
    const auto wait = [end, seen, then] {
      std::this_thread::sleep_until(end);
      then(seen);
    };
    // The command has taken effect, so it is answered even when it cannot wait.
    if (!services_.lease_delays.post(wait))
      then(seen);
  });
}

void league_hooks::complete_answer(const front::shared_exchange& x, const answer& reply,
                                   std::function<void(const answer&)> then) {
  const auto& info = *x->where.found->info;
  if (info.number == number_of<PersonHide>) {
    const auto forward = [this, x, reply, then] {
      if (const auto why = forward_hide(services_, *x))
        return x->refuse(hidden_in_part(*why));
      conceal_answer(x, reply, then);
    };
    if (!services_.league_reads.post(forward, x->request.share))
      x->refuse(hidden_in_part({UNAVAILABLE, server_busy()}));
    return;
  }
  if (may_make_duplicates(info))
    return warn_of_duplicates(services_, x, reply,
                              [this, x, reply, then] { conceal_answer(x, reply, then); });
  if (info.number == number_of<SiteGet>)
    return services_.sources_for(*x).published.find_earlier_choice(
      subject_of(info, *x->message).pyramid,
      [this, x, seen = reply, then](bool has_chosen) mutable {
        if (Site site; has_chosen && site.ParseFromString(seen.body)) {
          site.set_youth_names(true);
          seen.body = site.SerializeAsString();
        }
        conceal_answer(x, seen, then);
      });
  if (!may_book_matches(info.number))
    return conceal_answer(x, reply, std::move(then));
  const auto review = [this, x, &info, reviewed = reply, then]() mutable {
    add_clash_warnings(services_.base.access, info, *x->message, reviewed.body);
    conceal_answer(x, reviewed, std::move(then));
  };
  if (services_.league_reads.post(review, x->request.share))
    return;
  // The command has taken effect, so it is answered even when the check has to be skipped.
  auto unchecked = reply;
  skip_clash_warnings(info, unchecked.body);
  conceal_answer(x, unchecked, std::move(then));
}

void league_hooks::conceal_answer(const front::shared_exchange& x, const answer& reply,
                                  std::function<void(const answer&)> then) {
  const auto& info = *x->where.found->info;
  if (!may_filter_answer(info))
    return then(reply);
  auto about = subject_of(info, *x->message);
  if (sees_all(*x->holder, about.pyramid))
    return then(reply);
  services_.sources_for(*x).published.find_filter(
    published_address(info, *x->message), *info.reply_descriptor,
    [this, x, about, seen = reply, then = std::move(then)](const publication& rules) mutable {
      services_.note_staleness(*x, services_.sources_for(*x));
      touchline::filter_answer(*x->holder, *x->where.found->info, about, rules, seen.body);
      then(seen);
    });
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

bool league_hooks::may_follow(const Grant& who, const std::string& address) {
  return !sees_no_players(who) && services_.is_shown(who, address);
}

front::entity_view league_hooks::view_of(const std::string& address) {
  const auto rules = std::make_shared<const publication>(
    for_events(services_.published.wait_for(address), address));
  const auto pyramid = pyramid_of_address(address);
  return {[rules, pyramid, is_public = services_.base.config.public_reads](const Grant& who) {
            return !sees_no_players(who) && may_read_entity(who, pyramid, *rules, is_public);
          },
          [rules, pyramid, team = team_of_address(address)](const Grant& who,
                                                            google::protobuf::Message& event) {
            return filter_message(who, pyramid, *rules, event, team);
          },
          rules->is_assumed, rules->is_withheld_from({}, pyramid)};
}

void league_hooks::find_named_tenants(const Grant& who, front::tenant_set tenants,
                                      std::function<void(front::tenant_set)> done) {
  if (is_insider(who, {}))
    return done(std::move(tenants));
  services_.base.queries.post(
    query_pool{}.name, [this, who, tenants, done](const auto& refused) mutable {
      if (refused)
        return done({});
      directory_reader leagues{services_.directory, front::consistency::leader, who};
      std::erase_if(tenants, [&leagues](const std::string& key) { return !leagues.find(key); });
      done(std::move(tenants));
    });
}

bool league_hooks::holds_webhooks(const std::string& tenant) {
  const auto terms = services_.hosting.wait_for(tenant);
  return !terms || (*terms)->has_suspension();
}

std::shared_ptr<front::chat_writer> league_hooks::make_chat_writer(const std::string& tenant,
                                                                   const std::string& language,
                                                                   const std::string& topic) {
  return make_league_chat(services_, tenant, language, topic);
}

void league_hooks::show_metrics(caf::actor_system& system) const {
  services_.rules.show_metrics(system);
  writes_.show_metrics(system);
  nodes::show_total(system, "front-pages-without-content",
                    "Pages that were sent without their content, which the browser then reads.",
                    services_.get<site_services>().pages_without_content);
  nodes::show_total(system, "front-push-league-refusals",
                    "Subscriptions to match alerts that were refused because the league was full.",
                    services_.get<push_refusals>().by_league);
  nodes::show_total(system, "front-push-network-refusals",
                    "Subscriptions to match alerts that were refused because their IP address had "
                    "too many devices.",
                    services_.get<push_refusals>().by_network);
  nodes::show_total(system, "front-people-reads-refused",
                    "Requests about people that were refused because too many were waiting.",
                    services_.base.queries.queue_of(people_pool.name).refused());
  nodes::show_total(system, "front-people-cache-misses",
                    "Requests about people whose league's directory was not in memory.",
                    services_.get<people_cache>().misses());
  nodes::show_gauge(system, "front-listed-leagues", "Leagues in the cache for lists and search.",
                    services_.directory.size());
  const auto& history = services_.get<history_services>().history.cache();
  const auto& minutes = services_.get<history_services>().minutes.cache();
  nodes::show_gauge(system, "front-history-cache-bytes",
                    "Estimated memory of the cached histories and minutes.",
                    history.cached_bytes() + minutes.cached_bytes());
  nodes::show_total(system, "front-history-records-read",
                    "Records that were read to bring histories and minutes up to date.",
                    history.records_read() + minutes.records_read());
}

void league_hooks::close() {
  services_.is_closing = true;
  // The remaining requests may need the rules.
  services_.base.pools.finish_requests();
  services_.rules.close();
}

} // namespace touchline::server
