#include "server/retention/retention_check.hpp"

#include "actors/retention/retention.hpp"
#include "server/deletion/ask_entity.hpp"

namespace touchline::nodes {

tl::expected<size_t, refusal> check_retention(league_access& access, const actors::clock& time,
                                              const std::string& pyramid, uint32_t months,
                                              const std::function<bool()>&) {
  actors::client client{access.system(), access.routes(), time, access.sending()};
  RetentionReview review;
  review.set_pyramid(pyramid);
  review.set_months(months);
  return ask_entity<Retention>(client, review).map([](const Retention&) { return size_t{0}; });
}

} // namespace touchline::nodes
