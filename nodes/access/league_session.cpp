#include "nodes/access/league_session.hpp"

#include "messages/runtime/account_deletion.hpp"
#include "messages/runtime/permissions.hpp"
#include "messages/runtime/queries.hpp"
#include "nodes/access/last_administrator.hpp"
#include "nodes/access/open_access.hpp"
#include "nodes/access/query_client.hpp"

namespace touchline::nodes {

league_session::league_session(std::unique_ptr<league_access> access,
                               const actors::client_options& sending)
  : access_{std::move(access)},
    client_{access_->system(), access_->routes(), actors::system_clock(), sending} {}

tl::expected<std::unique_ptr<league_session>, refusal> league_session::start(
  const common_options& options, const std::string& token) {
  auto access = open_access(options);
  if (!access)
    return tl::unexpected<refusal>{access.error()};
  const auto sending = (*access)->sending();
  return start(std::move(*access), token, command_line_origin, sending);
}

tl::expected<std::unique_ptr<league_session>, refusal> league_session::start(
  std::unique_ptr<league_access> access, const std::string& token, std::string_view from,
  const actors::client_options& sending) {
  std::unique_ptr<league_session> result{new league_session{std::move(access), sending}};
  auto signer = result->access_->signer(result->client_);
  if (!signer)
    return tl::unexpected<refusal>{signer.error()};
  result->signer_ = std::move(*signer);
  result->door_.emplace(result->client_, *result->signer_);
  result->client_.speak_for({{}, 0, std::string{from}});
  if (token.empty())
    return result;
  auto holder = result->door_->authenticate(token);
  if (!holder)
    return tl::unexpected<refusal>{holder.error()};
  result->holder_ = std::move(*holder);
  result->client_.speak_for(
    {result->holder_->account(), result->holder_->role(), std::string{from}});
  return result;
}

std::optional<refusal> check_not_internal(const message_info& info) {
  if (info.is_effect)
    return refusal{UNSUPPORTED, info.name + " is an effect, which only entities can call."};
  if (info.is_sent_by("operations"))
    return refusal{UNSUPPORTED, info.name + " is an internal message that only nodes can send."};
  return std::nullopt;
}

std::optional<refusal> league_session::check(const message_info& info,
                                             const google::protobuf::Message& body) const {
  if (auto wrong = check_not_internal(info))
    return wrong;
  // The gateway checks it, with any rights that the application adds to the grant.
  if (is_query(info))
    return std::nullopt;
  if (auto wrong = holder_ ? check_permission(*holder_, info, body) : std::nullopt)
    return wrong;
  if (const auto* deletion = dynamic_cast<const AccountDelete*>(&body))
    return check_last_administrator(access_->store(), holder_.value_or(Grant{}),
                                    deletion->account());
  return std::nullopt;
}

answer league_session::ask(const std::string& id,
                           std::shared_ptr<const google::protobuf::Message> body,
                           const message_info& info, bool is_linearizable) {
  if (auto wrong = check(info, *body))
    return {id, wrong->code, wrong->text, {}, 0, false};
  if (is_query(info))
    return ask_gateway(*access_, info, *body, is_linearizable, holder_);
  answer reply;
  client_.post(
    id, info.number, std::move(body), [&reply](const answer& x) { reply = x; }, is_linearizable);
  client_.finish();
  return reply;
}

} // namespace touchline::nodes
