#include "server/routes/league_services.hpp"

#include "messages/runtime/text.hpp"

namespace touchline::front {

league_services::league_services(gateway& runtime)
  : base{runtime},
    index{base.models},
    leagues{index},
    directory{base.models, index},
    shown{base.client, base.time},
    published{base.access, shown, base.time},
    joined{base.client, base.time},
    open_to_all{base, shown, index},
    homes{base, published},
    histories{base.access} {}

void league_services::when_shown(const shared_exchange& x, const std::string& address,
                                 std::function<void()> then) {
  const auto pyramid = address.empty() ? std::string{} : pyramid_of_address(address);
  if (pyramid.empty() || is_insider(*x->holder, pyramid))
    return then();
  published.find_access(address, [this, x, pyramid, then = std::move(then)](
                                   const tl::expected<publication, problem>& rules) {
    if (!rules)
      return x->refuse(rules.error());
    if (may_read(*x->holder, pyramid, rules->disclosure, base.config.public_reads))
      return rules->is_removed ? x->refuse(removed_league()) : then();
    x->refuse(private_league(*x->holder));
  });
}

bool league_services::is_shown(const Grant& who, const std::string& address) {
  const auto pyramid = pyramid_of_address(address);
  return is_insider(who, pyramid)
         || may_read_entity(who, pyramid, published.wait_for(address), base.config.public_reads);
}

} // namespace touchline::front
