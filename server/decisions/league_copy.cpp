#include "server/decisions/league_copy.hpp"

#include "actors/league/compatibility/old_records.hpp"
#include "server/seasons/rollover_preview.hpp"

namespace touchline::server {

const std::string& league_copy::bytes_of(const std::string& address) {
  const auto [at, is_new] = states_.try_emplace(address);
  if (!is_new || failure_)
    return at->second;
  auto bytes
    = access_->wait_for(address).and_then([&] { return access_->stored().state_bytes(address); });
  if (bytes)
    at->second = std::move(*bytes);
  else
    failure_ = bytes.error();
  return at->second;
}

actors::FixtureManagerState league_copy::season(const std::string& league,
                                                const std::string& season) {
  return actors::with_typed_causes(read<actors::fixture_manager>(league + '/' + season));
}

tl::expected<RolloverPlan, refusal> league_copy::rollover_plan(const std::string& pyramid,
                                                               const std::string& season) {
  RolloverRequest request;
  request.set_pyramid(pyramid);
  request.set_season(season);
  request.set_next_season(any_next_season(season));
  return plan_from_states([this](const std::string& address) { return bytes_of(address); },
                          request);
}

} // namespace touchline::server
