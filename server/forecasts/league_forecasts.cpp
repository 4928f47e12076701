#include "server/forecasts/league_forecasts.hpp"

#include "server/forecasts/forecast_desk.hpp"

namespace touchline {

namespace {

class forecast_factory final : public nodes::side_read_factory {
public:
  std::unique_ptr<nodes::side_read_worker> start(
    caf::actor_system& system, const nodes::whole_store_opener& open_store) const override {
    return std::make_unique<nodes::forecast_desk>(system, open_store);
  }
};

} // namespace

void add_forecasts(application& app) {
  app.extend<nodes::side_read_factory>(std::make_shared<forecast_factory>());
}

} // namespace touchline
