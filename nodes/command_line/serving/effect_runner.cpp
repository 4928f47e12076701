#include "nodes/command_line/serving/effect_runner.hpp"

#include "messages/runtime/catalogue.hpp"
#include "nodes/command_line/serving/effect_clients.hpp"
#include "nodes/command_line/serving/effect_failures.hpp"
#include "nodes/command_line/serving/effect_threads.hpp"
#include "nodes/configuration/effect_settings.hpp"
#include "text/counted.hpp"

#include <spdlog/spdlog.h>

#include <future>
#include <map>
#include <mutex>
#include <utility>

namespace touchline::nodes {

namespace {

/// The executor of a stopping node: it runs nothing, and learns when all results are stored. The
/// dispatcher receives it after the last result, so its reports cannot be out of date.
class recording_watch final : public actors::effect_executor {
public:
  void start(actors::effect_job) override {}

  /// Its clock stands still, so that nothing times out.
  int64_t now_ms() const override { return 0; }

  bool is_stopping() const override { return true; }

  bool offers(uint32_t) const override { return false; }

  void note_progress(bool is_busy, std::optional<int64_t>) override {
    if (!is_busy && !std::exchange(is_done_, true))
      done_.set_value();
  }

  std::future<void> done() { return done_.get_future(); }

private:
  std::promise<void> done_;
  bool is_done_ = false;
};

/// Several effects can share a job.
std::string job_subject(uint32_t effect, const std::string& work) {
  return std::to_string(effect) + ' ' + work;
}

} // namespace

struct hosted_effect {
  hosted_effect(job_retries& its_job, const std::string& name, bool has_services)
    : job{its_job},
      failures{its_job, name},
      uses_services{has_services} {}

  job_retries& job;
  /// Not for an effect that uses services, whose job has a subject for each piece of work.
  effect_failures failures;
  const bool uses_services;
  effect_threads threads;
};

/// The dispatcher can still call it after `close`, when it does nothing.
class effect_runner::executor final : public actors::effect_executor {
public:
  executor(const configuration& config, const task_host& host,
           std::shared_ptr<node_services> services)
    : settings_{std::make_shared<const effect_settings>(load_effect_settings(config))},
      services_{std::move(services)},
      clients_{std::in_place, host} {
    for (const auto& wrong : settings_->mistakes)
      spdlog::error("{}", wrong.text);
    for (const auto& effect : actors::installed_effects()) {
      const auto& name = catalogue_data::find(effect.number)->name;
      const auto own = services_ ? services_->job_of(effect.number) : std::nullopt;
      const auto options = own.value_or(job_options{name});
      auto& job = jobs_.try_emplace(options.name, host.system, host.jobs, options).first->second;
      effects_.try_emplace(effect.number, job, name, own.has_value());
    }
  }

  void start(actors::effect_job job) override {
    const std::lock_guard guard{mutex_};
    if (is_closed_)
      return;
    has_started_ = true;
    const auto number = job.effect->number;
    auto& effect = effects_.at(number);
    job.attempt.settings = {settings_, &settings_->values};
    job.client = clients_->make(job.attempt.stop);
    std::string subject;
    if (effect.uses_services) {
      job.attempt.services = services_;
      subject = job_subject(number, services_->work_of(number, job.attempt.caller));
    }
    job.done = [this, &retries = effect.job, subject,
                done = std::move(job.done)](actors::attempt_result result) {
      if (!result)
        result.error().text = settings_->without_secrets(result.error().text);
      else if (!subject.empty())
        retries.clear(subject);
      done(std::move(result));
    };
    effect.threads.start(std::move(job));
  }

  int64_t now_ms() const override { return actors::system_clock().steady_ms(); }

  bool offers(uint32_t number) const override {
    const std::lock_guard guard{mutex_};
    return !is_closed_ && (!services_ || services_->offers(number));
  }

  void note_failure(uint32_t number, const std::string& caller, uint32_t attempts,
                    const std::string& error) override {
    const std::lock_guard guard{mutex_};
    if (is_closed_)
      return;
    auto& effect = effects_.at(number);
    if (!effect.uses_services)
      return effect.failures.fail(attempts, error, now_ms());
    const auto work = services_->work_of(number, caller);
    effect.job.fail(job_subject(number, work), work, error);
  }

  void note_recovery(uint32_t number) override {
    const std::lock_guard guard{mutex_};
    if (is_closed_)
      return;
    auto& effect = effects_.at(number);
    effect.failures.clear();
    effect.job.clear_if(
      [prefix = job_subject(number, {})](const std::string& x) { return x.starts_with(prefix); });
  }

  void note_standing(const std::string& caller, const google::protobuf::Message* body) override {
    const std::lock_guard guard{mutex_};
    if (!is_closed_ && services_)
      services_->note_standing(caller, body);
  }

  /// Ends or abandons all attempts. Returns whether there has ever been one.
  bool close() {
    {
      const std::lock_guard guard{mutex_};
      is_closed_ = true;
    }
    for (auto& [number, effect] : effects_)
      effect.threads.request_stop();
    const std::optional deadline{std::chrono::steady_clock::now() + effect_stop_timeout};
    for (auto& [number, effect] : effects_)
      if (const auto left = effect.threads.wait(effect.uses_services ? std::nullopt : deadline))
        spdlog::warn("abandoning {} of the effect {}, which did not stop in time; pending calls "
                     "will be repeated",
                     counted(left, "attempt"), catalogue_data::find(number)->name);
    clients_.reset();
    effects_.clear();
    jobs_.clear();
    services_.reset();
    return has_started_;
  }

private:
  const std::shared_ptr<const effect_settings> settings_;
  mutable std::mutex mutex_;
  bool is_closed_ = false;
  bool has_started_ = false;
  std::shared_ptr<node_services> services_;
  std::optional<effect_clients> clients_;
  std::map<std::string, job_retries> jobs_;
  std::map<uint32_t, hosted_effect> effects_;
};

effect_runner::effect_runner(const configuration& config, const task_host& host,
                             std::shared_ptr<node_services> services)
  : runtime_{host.runtime},
    executor_{std::make_shared<executor>(config, host, std::move(services))} {
  runtime_.run_effects(executor_);
}

effect_runner::~effect_runner() {
  runtime_.run_effects(nullptr);
  if (!executor_->close())
    return;
  const auto watch = std::make_shared<recording_watch>();
  const auto done = watch->done();
  runtime_.run_effects(watch);
  done.wait_for(effect_recording_timeout);
  runtime_.run_effects(nullptr);
}

} // namespace touchline::nodes
