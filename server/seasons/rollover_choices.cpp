#include "server/seasons/rollover_choices.hpp"

#include "actors/league/pyramid/league_task.hpp"
#include "nodes/front/client/written_records.hpp"
#include "nodes/records/stream_folds.hpp"
#include "server/seasons/schedule_phrases.hpp"

#include <memory>
#include <utility>

namespace touchline::nodes {

namespace {

class choices_fold final : public stream_fold {
public:
  explicit choices_fold(std::string season) : season_{std::move(season)} {}

  void take(const Record& record) override {
    for (const auto& event : events_in<actors::PyramidEvent>(record))
      if (event.has_task_started()) {
        attempt_ = event.task_started().rollover();
      } else if (event.has_rolled_over() && attempt_.season() == season_) {
        confirmed_ = attempt_;
        confirmed_.set_next_season(event.rolled_over().next_season());
      }
  }

  std::size_t bytes() const override { return sizeof(*this); }

  RolloverConfirm choices() const {
    auto choices = confirmed_;
    choices.clear_fingerprint();
    for (auto& x : *choices.mutable_fixtures())
      x.clear_fixtures();
    return choices;
  }

private:
  std::string season_;
  RolloverConfirm attempt_;
  RolloverConfirm confirmed_;
};

} // namespace

tl::expected<RolloverConfirm, refusal> read_rollover_choices(
  league_access& access, const RolloverChoicesRequest& request) {
  if (auto wrong = actors::check_league_key(request.pyramid()))
    return tl::unexpected{*wrong};
  const auto address = "pyramid/" + request.pyramid();
  front::wait_for_records(access, address);
  const auto fold = std::make_shared<choices_fold>(request.season());
  stream_folds reader{access.store(), fold->bytes()};
  const auto last = access.store().last_position(address);
  if (!last || !reader.advance(address, *last, [&fold] { return fold; }))
    return refuse(UNAVAILABLE, league_unreadable());
  return fold->choices();
}

} // namespace touchline::nodes
