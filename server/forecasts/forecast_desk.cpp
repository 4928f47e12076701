#include "server/forecasts/forecast_desk.hpp"

#include "actors/runtime/client.hpp"
#include "actors/runtime/recent_table.hpp"
#include "messages/runtime/codec.hpp"
#include "nodes/cluster/side_read_worker.hpp"
#include "nodes/telemetry/shown_metrics.hpp"
#include "server/forecasts/cup_forecast.hpp"
#include "server/forecasts/forecast_answer.hpp"
#include "server/forecasts/forecast_material.hpp"
#include "server/forecasts/forecast_queue.hpp"
#include "server/forecasts/league_material.hpp"
#include "storage/store.hpp"

#include <spdlog/spdlog.h>

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <exception>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <utility>

namespace touchline::server {

namespace {

actors::side_result refused_forecast(ErrorCode code, phrase text) {
  return tl::unexpected{refusal{code, std::move(text)}};
}

actors::side_result node_is_ending() {
  return refused_forecast(
    UNAVAILABLE,
    phrase("forecast.shutting-down", "The server is shutting down. Try again in a moment."));
}

/// Null when the read is another one.
const ForecastGet* as_forecast_get(const actors::side_read& read) {
  return dynamic_cast<const ForecastGet*>(body_of_message(read.content));
}

const CupForecastGet* as_cup_forecast(const actors::side_read& read) {
  return dynamic_cast<const CupForecastGet*>(body_of_message(read.content));
}

/// Whether a read asks for a forecast without any options.
bool is_plain_forecast(const actors::side_read& read) {
  if (const auto* cup = as_cup_forecast(read))
    return !cup->has_runs() && !cup->has_seed();
  const auto* get = as_forecast_get(read);
  return get != nullptr && get->after().empty() && get->if__size() == 0 && !get->has_days()
         && !get->has_runs() && !get->has_seed();
}

/// The keys of the league and of the season that a read is about.
std::pair<std::string, std::string> season_of(const actors::side_read& read) {
  if (const auto* get = as_forecast_get(read))
    return {get->league(), get->season()};
  if (const auto* cup = as_cup_forecast(read))
    return {cup->league(), cup->season()};
  const auto& quality = read.content.get_as<ForecastQualityGet>(1);
  return {quality.league(), quality.season()};
}

actors::side_result make_answer(const actors::side_read& read, const forecast_material& from) {
  if (const auto* cup = as_cup_forecast(read))
    return from.cup ? forecast_stored_cup(*cup, from).SerializeAsString()
                    : refused_forecast(CONFLICT, division_has_no_cup_forecast(from));
  if (from.cup)
    return refused_forecast(CONFLICT, cup_has_no_table_forecast(from));
  const auto* asked = as_forecast_get(read);
  if (!asked)
    return to_message(forecast::evaluate(from.seasons)).SerializeAsString();
  auto question = read_question(*asked, from);
  if (!question)
    return refused_forecast(INVALID_ARGUMENT, question.error());
  auto found = forecast::forecast_season(*question);
  if (!found)
    return refused_forecast(INVALID_ARGUMENT, found.error());
  return to_message(*question, *found).SerializeAsString();
}

} // namespace

/// It has no thread and no connection before the first question.
class forecast_desk final : public nodes::side_read_worker {
public:
  forecast_desk(caf::actor_system& system, nodes::whole_store_opener open_store);
  forecast_desk(const forecast_desk&) = delete;
  forecast_desk& operator=(const forecast_desk&) = delete;
  ~forecast_desk() override;

  /// OVERLOADED when too many wait.
  void take(actors::side_read read) override;

  /// Ends the thread. What waits, and what comes later, is refused with UNAVAILABLE.
  void close() override;

private:
  using turn = forecast_queue<actors::side_read>::turn;

  /// Of a league and of its season.
  using season_keys = std::pair<std::string, std::string>;

  /// What a season was last read as.
  struct season_read {
    season_keys keys;
    /// It is new enough for who had come by then.
    std::uint64_t arrivals = 0;
    forecast_material material;
  };

  struct kept_answer {
    std::uint64_t content = 0;
    std::string bytes;
  };

  void run();
  actors::side_result answer_to(const turn& asked, std::uint64_t arrivals);
  tl::expected<forecast_material, refusal> read_season(const season_keys& keys,
                                                       const actors::router& routes);
  void show_metrics() const;

  caf::actor_system& system_;
  nodes::whole_store_opener open_store_;

  std::mutex mutex_;
  std::condition_variable came_;
  forecast_queue<actors::side_read> waiting_;
  std::uint64_t refused_ = 0;
  std::uint64_t made_ = 0;
  std::atomic<bool> ending_ = false;
  /// Of the question whose turn it is.
  std::atomic<std::chrono::steady_clock::time_point> give_up_at_;
  std::thread thread_;

  // The thread's own.
  std::shared_ptr<const storage::store> store_;
  std::optional<season_read> last_;
  actors::recent_table<kept_answer> kept_{max_kept_forecasts};
};

forecast_desk::forecast_desk(caf::actor_system& system, nodes::whole_store_opener open_store)
  : system_{system},
    open_store_{std::move(open_store)} {
  show_metrics();
}

forecast_desk::~forecast_desk() {
  close();
}

void forecast_desk::take(actors::side_read read) {
  const auto is_plain = is_plain_forecast(read);
  const auto& body = *body_of_message(read.content);
  auto question = body.GetTypeName() + ' ' + stable_bytes(body);
  const auto share = actors::share_of_side_read(read.content.get_as<header>(0).to);
  std::unique_lock guard{mutex_};
  if (ending_) {
    guard.unlock();
    return read.done(node_is_ending());
  }
  const auto is_taken = waiting_.add(std::move(question), is_plain, read, share);
  refused_ += is_taken ? 0 : 1;
  show_metrics();
  if (!thread_.joinable())
    thread_ = std::thread{[this] { run(); }};
  guard.unlock();
  if (is_taken)
    came_.notify_one();
  else
    read.done(tl::unexpected{actors::too_many_side_reads()});
}

void forecast_desk::close() {
  {
    const std::scoped_lock guard{mutex_};
    ending_ = true;
  }
  came_.notify_one();
  if (thread_.joinable())
    thread_.join();
}

void forecast_desk::run() {
  std::unique_lock guard{mutex_};
  for (;;) {
    came_.wait(guard, [this] { return ending_ || waiting_.size() > 0; });
    if (waiting_.size() == 0)
      break;
    const auto asked = waiting_.next();
    const auto arrivals = waiting_.arrivals();
    show_metrics();
    guard.unlock();
    actors::side_result result;
    try {
      result = ending_ ? node_is_ending() : answer_to(asked, arrivals);
    } catch (const std::exception& failure) {
      spdlog::error("could not calculate a forecast: {}", failure.what());
      result = refused_forecast(
        HANDLER_FAILED,
        phrase("forecast.failed",
               "The forecast could not be calculated. The server's log has the details."));
    }
    for (const auto& caller : asked.callers)
      caller.done(result);
    guard.lock();
  }
  guard.unlock();
  store_.reset();
}

actors::side_result forecast_desk::answer_to(const turn& asked, std::uint64_t arrivals) {
  const auto& first = asked.callers.front();
  // So that a long line is soon short again, and nobody's forecast is made after he has left.
  give_up_at_ = asked.callers.back().arrived + std::chrono::milliseconds{forecast_patience_ms};
  if (std::chrono::steady_clock::now() > give_up_at_.load()) {
    const std::scoped_lock guard{mutex_};
    refused_ += asked.callers.size();
    show_metrics();
    return tl::unexpected{actors::too_many_side_reads()};
  }
  const auto keys = season_of(first);
  // Who asks after a result was acknowledged must find it: nothing read before that will do.
  if (!last_ || last_->keys != keys || last_->arrivals < asked.newest) {
    auto read = read_season(keys, *first.routes);
    if (!read)
      return tl::unexpected{read.error()};
    last_ = {keys, arrivals, std::move(*read)};
  }
  const auto& material = last_->material;
  if (const auto* known = kept_.find(asked.question); known && known->content == material.content)
    return known->bytes;
  auto made = make_answer(first, material);
  if (made && asked.question.size() + made->size() <= max_kept_forecast_bytes)
    kept_.put(asked.question, {material.content, *made});
  const std::scoped_lock guard{mutex_};
  made_ += made ? 1U : 0U;
  show_metrics();
  return made;
}

tl::expected<forecast_material, refusal> forecast_desk::read_season(const season_keys& keys,
                                                                    const actors::router& routes) {
  const auto stop
    = [this] { return ending_ || std::chrono::steady_clock::now() > give_up_at_.load(); };
  if (!store_) {
    auto opened = open_store_(stop);
    if (!opened)
      return tl::unexpected{refusal{UNAVAILABLE, opened.error().text}};
    store_ = std::move(*opened);
  }
  actors::client client{system_, routes, actors::system_clock()};
  return read_forecast_material({client, *store_, stop}, keys.first, keys.second);
}

/// With the lock held.
void forecast_desk::show_metrics() const {
  nodes::show_gauge(system_, "waiting-forecasts", "Distinct forecasts waiting to be calculated.",
                    waiting_.size());
  nodes::show_total(system_, "forecasts", "Forecasts calculated, excluding cached replies.", made_);
  nodes::show_total(system_, "refused-forecasts",
                    "Forecast requests rejected because the queue was full or too slow.", refused_);
}

/// Gives each node a `forecast_desk`.
class forecast_factory final : public nodes::side_read_factory {
public:
  std::unique_ptr<nodes::side_read_worker> start(
    caf::actor_system& system, const nodes::whole_store_opener& open_store) const override {
    return std::make_unique<forecast_desk>(system, open_store);
  }
};

void add_forecasts(application& app) {
  app.extend<nodes::side_read_factory>(std::make_shared<forecast_factory>());
}

} // namespace touchline::server
