#include "nodes/front/accounts/gatekeeper.hpp"

#include "actors/runtime/identity/identity.hpp"

#include <algorithm>
#include <cctype>

namespace touchline::front {

gatekeeper::gatekeeper(guarded_client& client, const nodes::identity_key& key,
                       const actors::clock& time, int64_t remember_ms)
  : client_{client},
    key_{key},
    time_{time},
    remember_ms_{remember_ms} {}

std::optional<std::string> gatekeeper::token_of(const http_request& request) {
  constexpr std::string_view scheme = "bearer ";
  auto value = request.header("authorization");
  auto same = [](char a, char b) { return std::tolower(static_cast<unsigned char>(a)) == b; };
  if (value.size() < scheme.size()
      || !std::ranges::equal(value.substr(0, scheme.size()), scheme, same))
    return std::nullopt;
  value.remove_prefix(scheme.size());
  value.remove_prefix(std::min(value.find_first_not_of(' '), value.size()));
  return std::string{value};
}

tl::expected<Grant, refusal> gatekeeper::read(const std::string& token) {
  auto now = time_.now_ms();
  {
    std::lock_guard guard{mutex_};
    if (auto* x = read_.find(token);
        x && actors::is_token_current(x->issued_ms(), x->expires_ms(), now))
      return *x;
  }
  auto shown = nodes::read_token(key_, token, now);
  if (shown) {
    std::lock_guard guard{mutex_};
    read_.put(token, *shown);
  }
  return shown;
}

std::optional<std::string> gatekeeper::account_of(const std::string& token) {
  auto shown = read(token);
  return shown ? std::optional{shown->account()} : std::nullopt;
}

std::optional<std::string> gatekeeper::caller_of(const std::string& token) {
  if (!nodes::is_service_token(token)) {
    const auto account = account_of(token);
    return account ? std::optional{"account " + *account} : std::nullopt;
  }
  std::lock_guard guard{mutex_};
  const auto* known = grants_.find(token);
  return known ? std::optional{"service token " + known->grant.token()} : std::nullopt;
}

std::string gatekeeper::device_of(const std::string& token, const std::string& account) const {
  // As of long ago, before it expired.
  auto shown = nodes::read_token(key_, token, 0);
  return shown && shown->account() == account ? shown->token() : std::string{};
}

void gatekeeper::authenticate(const std::string& token, grant_callback done) {
  if (!nodes::is_service_token(token))
    if (const auto shown = read(token); !shown)
      return done(tl::unexpected{problem_of(shown.error())});
  std::optional<Grant> known;
  {
    std::lock_guard guard{mutex_};
    auto* x = grants_.find(token);
    if (x && time_.steady_ms() < x->until_ms)
      known = x->grant;
  }
  if (known)
    return done(std::move(*known));
  const auto query = nodes::query_for_token(key_, token, time_.now_ms());
  if (!query)
    return done(tl::unexpected{problem_of(query.error())});
  client_.ask("token-check", *catalogue_data::find(query->number), query->body,
              [this, token, done = std::move(done)](const answer& x, int64_t retry_after_ms) {
                Grant grant;
                if (x.ok() && grant.ParseFromString(x.body)) {
                  if (remember_ms_ > 0 || nodes::is_service_token(token)) {
                    std::lock_guard guard{mutex_};
                    grants_.put(token, {grant, time_.steady_ms() + remember_ms_});
                  }
                  return done(std::move(grant));
                }
                auto why = problem_of(
                  {x.ok() ? DAMAGED : x.code,
                   x.ok() ? "The server could not decode the result of the token check." : x.text});
                why.retry_after_ms = retry_after_ms;
                done(tl::unexpected{std::move(why)});
              });
}

void gatekeeper::forget(const std::string& account) {
  std::lock_guard guard{mutex_};
  grants_.erase_if([&account](const remembered& x) { return x.grant.account() == account; });
}

} // namespace touchline::front
