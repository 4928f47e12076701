// Anyone can use these routes. Secrets travel only in request bodies, so that no log has them.
#include "server/push/push_routes.hpp"

#include "messages/league/field_names.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/front/http/json_response.hpp"
#include "nodes/security/web_push.hpp"
#include "server/push/follower_rights.hpp"
#include "server/push/push_target.hpp"
#include "server/quotas/quota_demand.hpp"
#include "server/quotas/write_gate.hpp"
#include "server/shared/formats/email_language.hpp"
#include "server/shared/gateway/league_route.hpp"
#include "server/shared/gateway/moved_teams.hpp"
#include "server/shared/settings/league_settings.hpp"
#include "text/json_schema.hpp"
#include "touchline/entity_access.hpp"
#include "touchline/rate_limiter.hpp"
#include "touchline/signing.hpp"

#include <array>
#include <sstream>
#include <vector>

namespace touchline::server {

namespace {

constexpr std::string_view receipt_purpose = "touchline push receipt 1";
constexpr std::string_view renewal_purpose = "touchline push renewal 1";

constexpr std::array alert_fields{
  body_field{"endpoint", true, "The URL of the browser's push subscription"},
  body_field{"p256dh", true, "Its public key, as Base64 for URLs"},
  body_field{"auth", true, "Its authentication secret, as Base64 for URLs"},
  body_field{"language", false, "The language of the alerts, such as de"},
  body_field{"pyramid", false, "The key of the team's league"},
  body_field{"team", false, "The team's key"},
  body_field{"key", false, "A team link's key, instead of pyramid and team"},
  body_field{
    "renewal", false,
    "From an earlier response, instead of pyramid, team, key and a token. It moves "
    "that subscription to this endpoint, and ends the old endpoint's alerts in the league"}};
constexpr std::array receipt_fields{
  body_field{"receipt", true, "The receipt for the subscription"},
  body_field{
    "renewal", false,
    "A secret that moves the subscription to a new endpoint. Cancelling does not need it"}};

/// Some browsers pad their keys.
std::string unpadded_key(const body_values& body, const char* field) {
  const auto text = body.text(field);
  return text.substr(0, text.find('='));
}

tl::expected<push::target, http_problem> read_push_target(const body_values& body,
                                                          const route_request& request,
                                                          const push_settings& settings) {
  const auto url = settings.allowed_url(body.text("endpoint"));
  if (!url)
    return tl::unexpected{problem_of(
      INVALID_ARGUMENT,
      phrase("push.unknown-service", "This server does not send alerts to your browser's push "
                                     "service. Try Chrome, Edge, Firefox or Safari."),
      "endpoint")};
  const auto site = front::parse_webhook_url(request.header("origin"));
  push::target out{url->text(), unpadded_key(body, "p256dh"), unpadded_key(body, "auth"),
                   site && site->is_https ? "https://" + site->where.host : std::string{}};
  const bool has_key = nodes::is_push_public_key(from_base64(out.public_key).value_or(""));
  if (!has_key || from_base64(out.secret).value_or("").size() != nodes::push_secret_bytes)
    return tl::unexpected{
      problem_of(INVALID_ARGUMENT,
                 phrase("push.invalid-keys",
                        "The browser's keys are not valid. Turn alerts off and on again."),
                 has_key ? "auth" : "p256dh")};
  return out;
}

/// See `PushDevice.network_group`. It differs between leagues, so it cannot link their followers.
uint32_t network_group_of(const signing_key& key, const std::string& pyramid,
                          const std::string& network) {
  constexpr uint32_t byte_values = 256;
  const auto hash = key.sign("touchline push network 1", pyramid + ' ' + network);
  return static_cast<uint8_t>(hash[0]) * byte_values + static_cast<uint8_t>(hash[1]) + 1;
}

/// Its functions block.
class push_handler {
public:
  explicit push_handler(league_services& services)
    : services_{services},
      settings_{league_settings_in(services_.base.config.application).push},
      public_key_{settings_.enabled ? nodes::vapid_public_key(services_.base.key) : std::string{}} {
  }

  void serve_key(const front::shared_exchange& x) const {
    x->respond(front::json_response({{"key", public_key_}}));
  }

  route_response subscribe(const route_request& request, const league_query& query) {
    if (!settings_.enabled)
      return problem_response(problem_of(
        CONFLICT, phrase("push.disabled", "This server does not send alerts. Add the team's "
                                          "fixtures to your calendar instead.")));
    const auto body = read_body(request, alert_fields);
    if (!body)
      return problem_response(body.error());
    const auto to = read_push_target(*body, request, settings_);
    if (!to)
      return problem_response(to.error());
    if (const auto why = take(by_ip_address_, request.client_network))
      return problem_response(*why);
    const auto renewal = body->text("renewal");
    auto wanted = renewal.empty() ? admit_new(request, query, *body) : admit_renewal(renewal);
    if (!wanted)
      return problem_response(wanted.error());
    auto& device = *wanted->mutable_device();
    const auto old_device = device.device();
    device.set_device(push::opaque_id(services_.base.key, to->endpoint + ' ' + to->secret));
    if (renewal.empty() || body->all.contains("language"))
      device.set_language(mail::language_tagged(body->text("language")).tag);
    if (const auto why = store(*wanted, *to, old_device))
      return problem_response(*why);
    const auto& follow = device.follows(0);
    const auto receipt
      = wanted->pyramid() + ' ' + follow.team() + ' ' + device.device() + ' ' + follow.follow();
    // The renewal is complete in itself, because an endpoint that has expired is no longer stored.
    return json_reply(
      {{"receipt", services_.base.key.seal(receipt_purpose, receipt)},
       {"renewal", services_.base.key.seal(renewal_purpose, wanted->SerializeAsString())}});
  }

  /// Needs no rights, so that it works after they have been lost.
  route_response unsubscribe(const route_request& request, const league_query&) const {
    const auto body = read_body(request, receipt_fields);
    if (!body)
      return problem_response(body.error());
    const auto receipt = services_.base.key.unseal(receipt_purpose, body->text("receipt"));
    if (!receipt)
      return json_reply({{"removed", false}});
    team_place first;
    PushUnsubscribe message;
    std::istringstream{*receipt} >> first.pyramid >> first.team >> *message.mutable_device()
      >> *message.mutable_follow();
    const auto places = places_of(first);
    if (!places && places.error().code != NOT_FOUND)
      return problem_response(places.error());
    const auto removed = remove(places.value_or(std::vector{first}), std::move(message));
    return removed ? json_reply({{"removed", *removed}}) : problem_response(removed.error());
  }

private:
  /// Without the IP address, which would stay in the records.
  template <class Message>
  result_of_call<Message> ask(const Message& message) const {
    return services_.client({.account = {}, .from = "match alerts"})->ask(message);
  }

  std::optional<http_problem> take(rate_limiter& limiter, const std::string& caller) const {
    const auto wait_ms = limiter.take(caller, services_.base.time.steady_ms());
    if (wait_ms == 0)
      return std::nullopt;
    auto why
      = problem_of(OVERLOADED, phrase("push.too-many-requests",
                                      "Too many people are turning on alerts at the moment. Try "
                                      "again in a few minutes."));
    why.retry_after_ms = wait_ms;
    return why;
  }

  /// A subscription to one team, as yet without the device's ID and address.
  tl::expected<PushSubscribe, http_problem> admit_new(const route_request& request,
                                                      const league_query& query,
                                                      const body_values& body) const {
    PushSubscribe out;
    auto& follow = *out.mutable_device()->add_follows();
    const auto link = body.text("key");
    const auto place = link.empty() ? admit_reader(query, body, follow) : admit_link(link, follow);
    if (!place)
      return tl::unexpected{place.error()};
    follow.set_follow(
      push::opaque_id(services_.base.key, place->pyramid + ' ' + place->team + ' ' + link));
    follow.set_team(place->team);
    out.set_pyramid(place->pyramid);
    out.mutable_device()->set_network_group(
      network_group_of(services_.base.key, place->pyramid, request.client_network));
    return out;
  }

  /// The earlier subscription, with the rights that its link or session has now.
  tl::expected<PushSubscribe, http_problem> admit_renewal(const std::string& renewal) const {
    PushSubscribe out;
    if (!out.ParseFromString(services_.base.key.unseal(renewal_purpose, renewal).value_or(""))
        || out.device().follows_size() != 1)
      return tl::unexpected{
        problem_of(INVALID_ARGUMENT,
                   phrase("push.invalid-renewal",
                          "These alerts cannot be renewed. Turn alerts off and on again."),
                   "renewal")};
    auto& follow = *out.mutable_device()->mutable_follows(0);
    if (!follow.sealed_link().empty()) {
      const auto link = services_.base.key.unseal(push::link_purpose, follow.sealed_link());
      return admit_link(link.value_or(""), follow).map([&out](const team_place&) { return out; });
    }
    auto who = anonymous_follower();
    if (!follow.account().empty()) {
      auto rights = rights_of_follower(services_, follow);
      if (!rights && rights.error().code != UNAUTHENTICATED)
        return tl::unexpected{rights.error()};
      if (rights) {
        who = std::move(*rights);
      } else {
        follow.clear_account();
        follow.clear_signed_in_ms();
      }
    }
    if (!services_.is_shown(who, "team/" + out.pyramid() + '/' + follow.team()))
      return tl::unexpected{private_league(who)};
    return out;
  }

  tl::expected<team_place, http_problem> admit_reader(const league_query& query,
                                                      const body_values& body,
                                                      PushFollow& follow) const {
    team_place place{std::string{pyramid_of(body.text("pyramid"))}, body.text("team")};
    if (const auto why = check_key(field_names::league_key, place.pyramid))
      return tl::unexpected{problem_of(INVALID_ARGUMENT, *why, "pyramid")};
    if (const auto why = check_key(field_names::team_key, place.team))
      return tl::unexpected{problem_of(INVALID_ARGUMENT, *why, "team")};
    const auto who = rights_of_request(services_, query.exchange());
    if (!who)
      return tl::unexpected{who.error()};
    if (!services_.is_shown(*who, "team/" + place.pyramid + '/' + place.team))
      return tl::unexpected{private_league(*who)};
    follow.set_account(who->account());
    follow.set_signed_in_ms(who->issued_ms());
    return place;
  }

  tl::expected<team_place, http_problem> admit_link(const std::string& key,
                                                    PushFollow& follow) const {
    follow.set_sealed_link(services_.base.key.seal(push::link_purpose, key));
    return wait_for_team_link(services_, key).and_then([this](const shared_team& x) {
      return read_shared_fixtures(services_, x.maker, x.place).map([&x](const shared_fixtures&) {
        return x.place;
      });
    });
  }

  /// A team's league and key, followed by those that it has moved to.
  tl::expected<std::vector<team_place>, http_problem> places_of(const team_place& first) const {
    std::vector<team_place> out;
    for (std::optional next{team_request(first.pyramid, first.team)}; next;) {
      const auto team = ask(*next);
      if (!team)
        return tl::unexpected{problem_of(team.error())};
      out.push_back({std::string{pyramid_of(next->league())}, next->team()});
      next = moved_team(*team, static_cast<int>(out.size()) - 1);
    }
    return out;
  }

  /// `old_device` is the ID of the device that it replaces, if any.
  std::optional<http_problem> store(PushSubscribe message, const push::target& to,
                                    const std::string& old_device) {
    auto& device = *message.mutable_device();
    const auto places = places_of({message.pyramid(), device.follows(0).team()});
    if (!places)
      return places.error();
    const auto& place = places->back();
    if (auto why = take(by_league_, place.pyramid))
      return why;
    // Visitors must not learn about the league's quotas or suspension.
    if (services_.get<write_gate>().check_room({}, place.pyramid, {}))
      return problem_of(CONFLICT,
                        phrase("push.not-accepting", "This league cannot turn on alerts at the "
                                                     "moment. Try again tomorrow."));
    // This comes first, so that the new device has room in a league that is full.
    if (!old_device.empty() && old_device != device.device()) {
      PushUnsubscribe ended;
      ended.set_device(old_device);
      if (const auto done = remove(*places, std::move(ended)); !done)
        return done.error();
    }
    message.set_pyramid(place.pyramid);
    device.set_sealed_target(push::seal_target(services_.base.key, to));
    device.mutable_follows(0)->set_team(place.team);
    const auto done = ask(message);
    if (done)
      return std::nullopt;
    auto why = problem_of(done.error());
    if (why.detail.code() == "push.league-full")
      ++services_.get<push_refusals>().by_league;
    if (why.detail.code() == "push.network-full")
      ++services_.get<push_refusals>().by_network;
    return why;
  }

  /// Whether any of the leagues had the subscription.
  tl::expected<bool, http_problem> remove(const std::vector<team_place>& places,
                                          PushUnsubscribe message) const {
    bool is_removed = false;
    for (const auto& place : places) {
      message.set_pyramid(place.pyramid);
      const auto done = ask(message);
      if (!done && done.error().code != NOT_FOUND)
        return tl::unexpected{problem_of(done.error())};
      is_removed = is_removed || done.has_value();
    }
    return is_removed;
  }

  league_services& services_;
  const push_settings& settings_;
  const std::string public_key_;
  rate_limiter by_ip_address_{max_push_requests_per_ip_address, std::chrono::hours{1}};
  rate_limiter by_league_{max_push_requests_per_league, std::chrono::hours{1}};
};

} // namespace

void start_push(league_services& services) {
  services.add<push_refusals>();
  services.add<push_handler>(services);
}

void add_push_key_route(front::route_list& routes, league_services& services) {
  const auto key = json_schema::text("Base64 for URLs. Empty if alerts are turned off.");
  routes.add(
    {"GET", "/v1/alerts/key", "alerts.key", permission::anyone,
     std::bind_front(&push_handler::serve_key, &services.get<push_handler>()),
     front::route_description{.summary = "Get the server's public key for Web Push (VAPID)",
                              .response = {"AlertKey", json_schema::object_of({{"key", key}})}}});
}

void add_push_routes(application& app) {
  const route_schema receipt{"AlertReceipt", schema_of_body(receipt_fields)};
  add_league_route(
    app, "POST /v1/alerts/subscription", service_member<push_handler>(&push_handler::subscribe),
    {.name = "alerts.subscribe",
     .allow = permission::anyone,
     .content_type = json_media_type,
     .description = "Turn on or renew a browser's alerts for a team. A private league needs a "
                    "token or a team link",
     .queue = default_pool_queue,
     .api = {.request = {"AlertRequest", schema_of_body(alert_fields)}, .response = receipt}});
  const auto cancellation = json_schema::object_of(
    {{"removed", json_schema::flag("False if the alerts were already off.")}});
  add_league_route(
    app, "POST /v1/alerts/cancellation", service_member<push_handler>(&push_handler::unsubscribe),
    {.name = "alerts.cancel",
     .allow = permission::anyone,
     .content_type = json_media_type,
     .description = "Turn off a browser's alerts for a team",
     .queue = default_pool_queue,
     .api = {.request = receipt, .response = {"AlertCancellation", cancellation.dump()}}});
}

} // namespace touchline::server
