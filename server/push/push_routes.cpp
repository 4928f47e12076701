// Anyone can use these routes. Secrets travel only in request bodies, so that no log has them.
#include "server/push/push_routes.hpp"

#include "messages/league/field_names.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/front/accounts/credentials.hpp"
#include "nodes/front/api/json_schema.hpp"
#include "nodes/front/http/json_response.hpp"
#include "nodes/front/http/network_list.hpp"
#include "nodes/security/web_push.hpp"
#include "server/push/follower_rights.hpp"
#include "server/push/push_target.hpp"
#include "server/quotas/quota_demand.hpp"
#include "server/shared/formats/email_language.hpp"
#include "server/shared/gateway/league_query.hpp"
#include "server/shared/gateway/moved_teams.hpp"
#include "server/shared/settings/league_settings.hpp"
#include "touchline/entity_access.hpp"
#include "touchline/signing.hpp"

#include <array>
#include <sstream>
#include <vector>

namespace touchline::server {

namespace {

constexpr std::string_view receipt_purpose = "touchline push receipt 1";
constexpr std::string_view renewal_purpose = "touchline push renewal 1";

constexpr std::array alert_fields{
  front::credential_field{"endpoint", "string", true, "The URL of the browser's push subscription"},
  front::credential_field{"p256dh", "string", true, "Its public key, as Base64 for URLs"},
  front::credential_field{"auth", "string", true, "Its authentication secret, as Base64 for URLs"},
  front::credential_field{"language", "string", false, "The language of the alerts, such as de"},
  front::credential_field{"pyramid", "string", false, "The key of the team's league"},
  front::credential_field{"team", "string", false, "The team's key"},
  front::credential_field{"key", "string", false, "A team link's key, instead of pyramid and team"},
  front::credential_field{
    "renewal", "string", false,
    "From an earlier response, instead of pyramid, team, key and a token. It moves "
    "that subscription to this endpoint, and ends the old endpoint's alerts in the league"}};
constexpr std::array receipt_fields{
  front::credential_field{"receipt", "string", true, "The receipt for the subscription"},
  front::credential_field{
    "renewal", "string", false,
    "A secret that moves the subscription to a new endpoint. Cancelling does not need it"}};

/// Some browsers pad their keys.
std::string unpadded_key(const nlohmann::json& body, const char* field) {
  const auto text = body.value(field, "");
  return text.substr(0, text.find('='));
}

tl::expected<push::target, front::problem> read_push_target(const nlohmann::json& body,
                                                            const front::http_request& request,
                                                            const push_settings& settings) {
  const auto url = settings.allowed_url(body.value("endpoint", ""));
  if (!url)
    return tl::unexpected{front::wrong(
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
      front::wrong(INVALID_ARGUMENT,
                   phrase("push.invalid-keys",
                          "The browser's keys are not valid. Turn alerts off and on again."),
                   has_key ? "auth" : "p256dh")};
  return out;
}

/// See `PushDevice.network_group`. It differs between leagues, so it cannot link their followers.
uint32_t network_group_of(const nodes::identity_key& key, const std::string& pyramid,
                          const std::string& peer) {
  constexpr uint32_t byte_values = 256;
  const auto hash = key.sign("touchline push network 1", pyramid + ' ' + front::own_network(peer));
  return static_cast<uint8_t>(hash[0]) * byte_values + static_cast<uint8_t>(hash[1]) + 1;
}

/// Its functions block.
class push_handler {
public:
  explicit push_handler(league_services& services)
    : services_{services},
      base_{services.base},
      settings_{league_settings_in(base_.config.application).push},
      public_key_{settings_.enabled ? nodes::vapid_public_key(base_.key) : std::string{}} {}

  void serve_key(const front::shared_exchange& x) const {
    x->respond(front::json_response({{"key", public_key_}}));
  }

  front::http_response subscribe(const front::exchange& x) {
    if (!settings_.enabled)
      return front::response_of(front::wrong(
        CONFLICT, phrase("push.disabled", "This server does not send alerts. Add the team's "
                                          "fixtures to your calendar instead.")));
    const auto body = front::read_credentials(alert_fields, x.request);
    if (!body)
      return front::response_of(body.error());
    const auto to = read_push_target(*body, x.request, settings_);
    if (!to)
      return front::response_of(to.error());
    if (const auto why = take(by_ip_address_, front::own_network(x.request.peer)))
      return front::response_of(*why);
    const auto renewal = body->value("renewal", "");
    auto wanted = renewal.empty() ? admit_new(x, *body) : admit_renewal(renewal);
    if (!wanted)
      return front::response_of(wanted.error());
    auto& device = *wanted->mutable_device();
    const auto old_device = device.device();
    device.set_device(push::opaque_id(base_.key, to->endpoint + ' ' + to->secret));
    if (renewal.empty() || body->contains("language"))
      device.set_language(mail::language_tagged(body->value("language", "")).tag);
    if (const auto why = store(*wanted, *to, old_device))
      return front::response_of(*why);
    const auto& follow = device.follows(0);
    const auto receipt
      = wanted->pyramid() + ' ' + follow.team() + ' ' + device.device() + ' ' + follow.follow();
    // The renewal is complete in itself, because an endpoint that has expired is no longer stored.
    return front::json_response(
      {{"receipt", base_.key.seal(receipt_purpose, receipt)},
       {"renewal", base_.key.seal(renewal_purpose, wanted->SerializeAsString())}});
  }

  /// Needs no rights, so that it works after they have been lost.
  front::http_response unsubscribe(const front::exchange& x) const {
    const auto body = front::read_credentials(receipt_fields, x.request);
    if (!body)
      return front::response_of(body.error());
    const auto receipt = base_.key.unseal(receipt_purpose, body->value("receipt", ""));
    if (!receipt)
      return front::json_response({{"removed", false}});
    team_place first;
    PushUnsubscribe message;
    std::istringstream{*receipt} >> first.pyramid >> first.team >> *message.mutable_device()
      >> *message.mutable_follow();
    const auto places = places_of(first);
    if (!places && places.error().code != NOT_FOUND)
      return front::response_of(places.error());
    const auto removed = remove(places.value_or(std::vector{first}), std::move(message));
    return removed ? front::json_response({{"removed", *removed}})
                   : front::response_of(removed.error());
  }

private:
  /// Without the IP address, which would stay in the records.
  template <class Message>
  result_of_call<Message> ask(const Message& message) const {
    return base_.client_for({.account = {}, .from = "match alerts"})->ask(message);
  }

  std::optional<front::problem> take(front::rate_limiter& limiter,
                                     const std::string& caller) const {
    const auto wait_ms = limiter.take(caller, base_.time.steady_ms());
    if (wait_ms == 0)
      return std::nullopt;
    auto why
      = front::wrong(OVERLOADED, phrase("push.too-many-requests",
                                        "Too many people are turning on alerts at the moment. Try "
                                        "again in a few minutes."));
    why.retry_after_ms = wait_ms;
    return why;
  }

  /// A subscription to one team, as yet without the device's ID and address.
  tl::expected<PushSubscribe, front::problem> admit_new(const front::exchange& x,
                                                        const nlohmann::json& body) const {
    PushSubscribe out;
    auto& follow = *out.mutable_device()->add_follows();
    const auto link = body.value("key", "");
    const auto place = link.empty() ? admit_reader(x, body, follow) : admit_link(link, follow);
    if (!place)
      return tl::unexpected{place.error()};
    follow.set_follow(push::opaque_id(base_.key, place->pyramid + ' ' + place->team + ' ' + link));
    follow.set_team(place->team);
    out.set_pyramid(place->pyramid);
    out.mutable_device()->set_network_group(
      network_group_of(base_.key, place->pyramid, x.request.peer));
    return out;
  }

  /// The earlier subscription, with the rights that its link or session has now.
  tl::expected<PushSubscribe, front::problem> admit_renewal(const std::string& renewal) const {
    PushSubscribe out;
    if (!out.ParseFromString(base_.key.unseal(renewal_purpose, renewal).value_or(""))
        || out.device().follows_size() != 1)
      return tl::unexpected{
        front::wrong(INVALID_ARGUMENT,
                     phrase("push.invalid-renewal",
                            "These alerts cannot be renewed. Turn alerts off and on again."),
                     "renewal")};
    auto& follow = *out.mutable_device()->mutable_follows(0);
    if (!follow.sealed_link().empty()) {
      const auto link = base_.key.unseal(push::link_purpose, follow.sealed_link());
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

  tl::expected<team_place, front::problem> admit_reader(const front::exchange& x,
                                                        const nlohmann::json& body,
                                                        PushFollow& follow) const {
    team_place place{std::string{pyramid_of(body.value("pyramid", ""))}, body.value("team", "")};
    if (const auto why = check_key(field_names::league_key, place.pyramid))
      return tl::unexpected{front::wrong(INVALID_ARGUMENT, *why, "pyramid")};
    if (const auto why = check_key(field_names::team_key, place.team))
      return tl::unexpected{front::wrong(INVALID_ARGUMENT, *why, "team")};
    const auto who = rights_of_request(services_, x);
    if (!who)
      return tl::unexpected{who.error()};
    if (!services_.is_shown(*who, "team/" + place.pyramid + '/' + place.team))
      return tl::unexpected{private_league(*who)};
    follow.set_account(who->account());
    follow.set_signed_in_ms(who->issued_ms());
    return place;
  }

  tl::expected<team_place, front::problem> admit_link(const std::string& key,
                                                      PushFollow& follow) const {
    follow.set_sealed_link(base_.key.seal(push::link_purpose, key));
    return wait_for_team_link(services_, key).and_then([this](const shared_team& x) {
      return read_shared_fixtures(services_, x.maker, x.place).map([&x](const shared_fixtures&) {
        return x.place;
      });
    });
  }

  /// A team's league and key, followed by those that it has moved to.
  tl::expected<std::vector<team_place>, front::problem> places_of(const team_place& first) const {
    std::vector<team_place> out;
    for (std::optional next{team_request(first.pyramid, first.team)}; next;) {
      const auto team = ask(*next);
      if (!team)
        return tl::unexpected{front::problem_of(team.error())};
      out.push_back({std::string{pyramid_of(next->league())}, next->team()});
      next = moved_team(*team, static_cast<int>(out.size()) - 1);
    }
    return out;
  }

  /// `old_device` is the ID of the device that it replaces, if any.
  std::optional<front::problem> store(PushSubscribe message, const push::target& to,
                                      const std::string& old_device) {
    auto& device = *message.mutable_device();
    const auto places = places_of({message.pyramid(), device.follows(0).team()});
    if (!places)
      return places.error();
    const auto& place = places->back();
    if (auto why = take(by_league_, place.pyramid))
      return why;
    // Visitors must not learn about the league's quotas or suspension.
    if (services_.writes.check_room({}, place.pyramid, {}))
      return front::wrong(CONFLICT,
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
    device.set_sealed_target(push::seal_target(base_.key, to));
    device.mutable_follows(0)->set_team(place.team);
    const auto done = ask(message);
    if (done)
      return std::nullopt;
    auto why = front::problem_of(done.error());
    if (why.detail.code() == "push.league-full")
      ++services_.push_league_refusals;
    if (why.detail.code() == "push.network-full")
      ++services_.push_network_refusals;
    return why;
  }

  /// Whether any of the leagues had the subscription.
  tl::expected<bool, front::problem> remove(const std::vector<team_place>& places,
                                            PushUnsubscribe message) const {
    bool is_removed = false;
    for (const auto& place : places) {
      message.set_pyramid(place.pyramid);
      const auto done = ask(message);
      if (!done && done.error().code != NOT_FOUND)
        return tl::unexpected{front::problem_of(done.error())};
      is_removed = is_removed || done.has_value();
    }
    return is_removed;
  }

  league_services& services_;
  front::gateway& base_;
  const push_settings& settings_;
  const std::string public_key_;
  front::rate_limiter by_ip_address_{max_push_requests_per_ip_address, std::chrono::hours{1}};
  front::rate_limiter by_league_{max_push_requests_per_league, std::chrono::hours{1}};
};

} // namespace

void add_push_routes(front::route_list& routes, league_services& services) {
  using front::json_schema::object_of;
  const auto handler = std::make_shared<push_handler>(services);
  auto& pool = services.base.queries.queue_of(query_pool{}.name);
  const front::named_schema key{
    "AlertKey",
    object_of(
      {{"key", front::json_schema::text("Base64 for URLs. Empty if alerts are turned off.")}})};
  const front::named_schema receipt{"AlertReceipt", front::credentials_schema(receipt_fields)};
  const auto removed = front::json_schema::flag("False if the alerts were already off.");
  routes.add({"GET", "/v1/alerts/key", "alerts.key", permission::anyone,
              std::bind_front(&push_handler::serve_key, handler),
              front::route_description{
                .summary = "Get the server's public key for Web Push (VAPID)", .response = key}});
  routes.add(
    {"POST", "/v1/alerts/subscription", "alerts.subscribe", permission::anyone,
     front::on_queue(pool, std::bind_front(&push_handler::subscribe, handler)),
     front::route_description{.summary = "Turn on or renew a browser's alerts for a team. A "
                                         "private league needs a token or a team link",
                              .request = {"AlertRequest", front::credentials_schema(alert_fields)},
                              .response = receipt}});
  routes.add({"POST", "/v1/alerts/cancellation", "alerts.cancel", permission::anyone,
              front::on_queue(pool, std::bind_front(&push_handler::unsubscribe, handler)),
              front::route_description{
                .summary = "Turn off a browser's alerts for a team",
                .request = receipt,
                .response = {"AlertCancellation", object_of({{"removed", removed}})}}});
}

} // namespace touchline::server
