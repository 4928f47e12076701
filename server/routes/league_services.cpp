#include "server/routes/league_services.hpp"

#include "messages/runtime/text.hpp"

#include <algorithm>

namespace touchline::front {

league_services::league_services(gateway& runtime)
  : base{runtime},
    index{base.models},
    leagues{index},
    directory{base.models, index},
    shown{base.reader, consistency::leader, base.time},
    published{base.access, shown, base.time},
    joined{base.client, base.time},
    homes{base, base.access, consistency::leader, published},
    from_replicas{base.replicas ? std::make_unique<replica_services>(base, *base.replicas)
                                : nullptr},
    histories{base.access} {}

league_sources league_services::leader_sources() {
  return {consistency::leader, shown, published, homes, base.models, index, leagues, directory};
}

league_sources league_services::public_sources() {
  if (!from_replicas)
    return leader_sources();
  auto& x = *from_replicas;
  const auto level = consistency::replica;
  if (base.replicas->are_all_led())
    return {level, x.shown, x.published, x.homes, base.models, index, leagues, directory};
  return {level, x.shown, x.published, x.homes, x.models, x.index, x.leagues, x.directory};
}

league_sources league_services::sources_for(const exchange& x) {
  const bool is_visitor = x.request.header("authorization").empty() && x.url_credential.empty();
  return is_visitor && x.wanted.level == consistency::replica ? public_sources() : leader_sources();
}

void league_services::note_staleness(exchange& x, const league_sources& used) const {
  if (used.level == consistency::replica)
    x.stale_ms = std::max(x.stale_ms, base.replicas->staleness_since(x.began - rules_lifetime));
}

void league_services::forget_rules(const std::string& pyramid) {
  shown.forget(pyramid);
  if (from_replicas)
    from_replicas->shown.forget(pyramid);
}

void league_services::note_command(const message_info& info,
                                   const google::protobuf::Message& body) {
  published.note_command(info, body);
  if (from_replicas)
    from_replicas->published.note_command(info, body);
}

void league_services::when_shown(const shared_exchange& x, const std::string& address,
                                 std::function<void()> then) {
  const auto pyramid = address.empty() ? std::string{} : pyramid_of_address(address);
  if (pyramid.empty() || is_insider(*x->holder, pyramid))
    return then();
  sources_for(*x).published.find_access(
    address,
    [this, x, pyramid, then = std::move(then)](const tl::expected<publication, problem>& rules) {
      if (!rules)
        return x->refuse(rules.error());
      x->wanted.changed_until_ms = rules->covers_until_ms;
      note_staleness(*x, sources_for(*x));
      if (const auto why = check_reader(*x->holder, pyramid, *rules, base.config.public_reads))
        return x->refuse(*why);
      then();
    });
}

bool league_services::is_shown(const Grant& who, const std::string& address) {
  const auto pyramid = pyramid_of_address(address);
  return is_insider(who, pyramid)
         || may_read_entity(who, pyramid, published.wait_for(address), base.config.public_reads);
}

} // namespace touchline::front
