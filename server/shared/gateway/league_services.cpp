#include "server/shared/gateway/league_services.hpp"

#include "messages/runtime/text.hpp"

#include <algorithm>

namespace touchline::server {

league_services::~league_services() {
  while (!features_.empty())
    features_.pop_back();
}

league_sources league_services::leader_sources() {
  return {front::consistency::leader, published};
}

league_sources league_services::public_sources() {
  if (!base.replicas)
    return leader_sources();
  return {front::consistency::replica, published_by_replicas};
}

league_sources league_services::sources_for(const front::exchange& x) {
  const bool is_visitor = x.request.header("authorization").empty() && x.url_credential.empty();
  return is_visitor && x.wanted.level == front::consistency::replica ? public_sources()
                                                                     : leader_sources();
}

void league_services::note_staleness(front::exchange& x, const league_sources& used) const {
  if (used.level == front::consistency::replica)
    x.stale_ms = std::max(x.stale_ms, base.replicas->staleness_since(x.began - rules_lifetime));
}

void league_services::when_shown(const front::shared_exchange& x, const std::string& address,
                                 std::function<void()> then) {
  const auto pyramid = address.empty() ? std::string{} : pyramid_of_address(address);
  if (pyramid.empty() || is_insider(*x->holder, pyramid))
    return then();
  sources_for(*x).published.find_access(
    address, [this, x, pyramid,
              then = std::move(then)](const tl::expected<publication, http_problem>& found) {
      if (!found)
        return x->refuse(found.error());
      x->wanted.changed_until_ms = found->covers_until_ms;
      note_staleness(*x, sources_for(*x));
      if (const auto why = check_reader(*x->holder, pyramid, *found, base.config.public_reads))
        return x->refuse(*why);
      then();
    });
}

bool league_services::is_shown(const Grant& who, const std::string& address) {
  const auto pyramid = pyramid_of_address(address);
  return is_insider(who, pyramid)
         || may_read_entity(who, pyramid, published.wait_for(address), base.config.public_reads);
}

front::http_response read_response_for(const front::exchange& x, std::string body,
                                       std::string content_type) {
  return front::read_response({std::move(body), std::move(content_type)}, x.request,
                              x.is_for_everybody);
}

} // namespace touchline::server
