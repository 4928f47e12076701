#include "server/alerts/alert_mailer.hpp"

#include "nodes/access/job_retries.hpp"
#include "nodes/access/periodic_thread.hpp"
#include "nodes/cluster/cluster_node.hpp"
#include "nodes/cluster/health/problem_board.hpp"
#include "nodes/cluster/health/troubles.hpp"
#include "nodes/command_line/serving/server_observer.hpp"
#include "nodes/configuration/configuration.hpp"
#include "nodes/telemetry/shown_metrics.hpp"
#include "server/alerts/alert_email.hpp"
#include "server/alerts/alert_file.hpp"
#include "server/shared/email/smtp_connection.hpp"
#include "server/shared/settings/league_settings.hpp"
#include "touchline/retry_policy.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <atomic>
#include <limits>
#include <mutex>
#include <optional>
#include <utility>

namespace touchline::operator_alerts {

namespace {

constexpr std::chrono::milliseconds check_interval{200};
constexpr int64_t no_deadline = std::numeric_limits<int64_t>::max();
constexpr const char* job_name = "alerts";

int64_t steady_ms() {
  return actors::system_clock().steady_ms();
}

problem_texts texts_of(const std::vector<cluster::Trouble>& problems, uint32_t self) {
  const auto has = [&problems](std::string_view kind) {
    return std::ranges::count(problems, kind, &cluster::Trouble::kind) > 0;
  };
  const auto is_stopped_by_disk
    = (has(cluster::full_disk_trouble) || has(cluster::lost_files_trouble))
      && !has(cluster::unreachable_problem);
  problem_texts out;
  for (const auto& x : problems) {
    if (is_stopped_by_disk && x.kind() == cluster::no_leader_trouble)
      continue;
    const auto is_job = x.kind() == cluster::job_trouble;
    // The operator blocks entities on purpose, and an email cannot report its own failure.
    if (x.kind() == cluster::blocked_trouble || (is_job && x.subject() == job_name))
      continue;
    // Other subjects are the addresses of entities, which can name people.
    auto& text
      = out[{x.kind(), self == 0 || x.node() == self ? 0 : x.node(), is_job ? x.subject() : ""}];
    text.append(text.empty() ? "" : ". Also, ").append(x.text());
  }
  return out;
}

class alert_mailer final : public nodes::server_observer {
public:
  alert_mailer(server::mail_settings settings, const std::filesystem::path& directory, uint32_t id)
    : settings_{std::move(settings)},
      id_{id},
      book_{*settings_.alerts},
      file_{directory} {
    if (!take_file())
      return;
    save();
    // A process that keeps crashing may never live long enough for its thread to send anything.
    if (keeps_crashing_) {
      deadline_ms_ = steady_ms() + failure_timeout_ms;
      check();
      deadline_ms_ = no_deadline;
    }
  }

  alert_mailer(const alert_mailer&) = delete;
  alert_mailer& operator=(const alert_mailer&) = delete;

  ~alert_mailer() override {
    deadline_ms_ = steady_ms() + (failure_ ? failure_timeout_ms : stop_timeout_ms);
    thread_.reset();
    state_.is_running = false;
    if (failure_) {
      check();
      if (book_.unsent() > 0 && !save())
        spdlog::warn("no alert email was sent, and {} cannot be written", file_.path().string());
    }
    save();
  }

  void on_delay(const refusal& why) override {
    const std::lock_guard guard{mutex_};
    const auto kind = why.code == DISK_FULL ? cluster::full_disk_trouble : start_problem;
    start_problems_ = {{{std::string{kind}}, "The server cannot start: " + why.text.text()}};
    start_thread();
  }

  void on_failure(const refusal& why) override {
    const std::lock_guard guard{mutex_};
    failure_ = why;
  }

  void on_start(nodes::cluster_node& node) override {
    const std::lock_guard guard{mutex_};
    node_ = &node;
    start_problems_.clear();
    retries_.emplace(node.system(), &node.jobs(), nodes::job_options{.name = job_name});
    start_thread();
  }

  void on_end() override {
    const std::lock_guard guard{mutex_};
    retries_.reset();
    node_ = nullptr;
  }

private:
  void start_thread() {
    if (thread_)
      return;
    // A first start has only now created the directory. Reserve the file before the disk can fill.
    if (take_file())
      save();
    checked_ms_ = steady_ms();
    thread_.emplace(check_interval, [this] { check(); });
  }

  /// False while another process is sending the alerts of this data directory.
  bool take_file() {
    if (file_.is_open())
      return true;
    const auto outcome = file_.open();
    if (outcome != alert_file::outcome::opened)
      return outcome != alert_file::outcome::in_use;
    const auto saved = file_.read();
    state_.attempts = saved.attempts;
    state_.attempted_ms = saved.attempted_ms;
    book_.load(saved.book);
    if (saved.is_running) {
      const problem_key key{std::string{crash_problem}};
      keeps_crashing_ = book_.all().contains(key) && book_.all().at(key).news == alert_news::began;
      book_.raise(key, "The previous process ended without shutting down.");
    }
    return true;
  }

  /// Returns whether the next process will know the current state.
  bool save() {
    state_.book = book_.save();
    if (written_ != state_ && file_.write(state_))
      written_ = state_;
    return written_ == state_;
  }

  void check() {
    const auto now_ms = steady_ms();
    // Nothing is known about the time that was spent waiting for the mail server.
    const auto elapsed_ms
      = std::min<int64_t>(now_ms - std::exchange(checked_ms_, now_ms), 5 * check_interval.count());
    if (!take_file())
      return;
    observe(elapsed_ms);
    // Without the file, every process of a restart loop would send the same email.
    const auto may_send = save() || now_ms - started_ms_ >= settings_.alerts->delay_ms;
    if (may_send && book_.unsent() > 0 && !is_paused(now_ms) && now_ms < deadline_ms_)
      send();
  }

  void observe(int64_t elapsed_ms) {
    const std::lock_guard guard{mutex_};
    if (failure_)
      book_.raise({std::string{exit_problem}, 0, ErrorCode_Name(failure_->code)},
                  failure_->text.text());
    if (!node_) {
      book_.observe(start_problems_, elapsed_ms, false);
      return;
    }
    if (const auto problems = node_->problems().current())
      book_.observe(texts_of(*problems, id_), elapsed_ms, !failure_);
    const auto time = node_->runtime().time().read();
    trusted_offset_ms_ = time.earliest_ms() + time.doubt.behind_ms - steady_ms();
    nodes::show_total(node_->system(), "alert-emails-sent",
                      "Alert emails that the mail server accepted.", sent_);
    nodes::show_gauge(node_->system(), "alerts-unsent",
                      "Problems with news that has yet to be emailed to the operator.",
                      book_.unsent());
    if (book_.unsent() == 0)
      retries_->clear();
  }

  /// The pause must outlast the process, so `job_retries` only reports the failures.
  bool is_paused(int64_t now_ms) const {
    if (state_.attempts == 0 || now_ms < state_.attempted_ms)
      return false;
    const auto first_ms = settings_.alerts->delay_ms;
    const retry_policy pauses{first_ms, first_ms << max_retry_doublings};
    return now_ms - state_.attempted_ms < pauses.delay_ms(state_.attempts);
  }

  void send() {
    ++state_.attempts;
    state_.attempted_ms = steady_ms();
    save();
    auto result = hand_over(actors::system_clock().now_ms());
    // A wrong clock makes the mail server's certificate look expired, or not yet valid.
    if (result.has_bad_certificate && trusted_offset_ms_)
      result = hand_over(steady_ms() + *trusted_offset_ms_);
    if (result.outcome == DELIVERED) {
      ++sent_;
      state_.attempts = 0;
      book_.mark_sent();
      save();
      return;
    }
    const std::lock_guard guard{mutex_};
    if (retries_)
      retries_->fail({}, "the alert email", result.reason);
    else
      spdlog::warn("the alert email failed: {}", result.reason);
  }

  mail::handover hand_over(int64_t time_ms) {
    const auto email = alert_email(settings_, server_name(id_), book_.all(), time_ms);
    mail::smtp_connection connection{settings_, [this] { return steady_ms() >= deadline_ms_; }};
    connection.verify_certificate_at(time_ms);
    auto result = connection.send(email);
    if (result.outcome == DELIVERED)
      spdlog::info("emailed the operator: {}", email.subject);
    return result;
  }

  const server::mail_settings settings_;
  const uint32_t id_;
  const int64_t started_ms_ = steady_ms();
  std::atomic<int64_t> deadline_ms_ = no_deadline;

  // While the thread runs, it alone uses these.
  alert_book book_;
  alert_file file_;
  saved_alerts state_{.is_running = true};
  std::optional<saved_alerts> written_;
  bool keeps_crashing_ = false;
  int64_t checked_ms_ = started_ms_;
  /// The node's last trusted time, less the steady clock's.
  std::optional<int64_t> trusted_offset_ms_;
  uint64_t sent_ = 0;

  // The server's thread sets these.
  std::mutex mutex_;
  nodes::cluster_node* node_ = nullptr;
  std::optional<nodes::job_retries> retries_;
  problem_texts start_problems_;
  std::optional<refusal> failure_;

  std::optional<nodes::periodic_thread> thread_;
};

} // namespace

std::shared_ptr<nodes::server_observer> start_alert_mailer(const nodes::configuration& config,
                                                           uint32_t id) {
  const auto& settings = server::league_settings_of(config).mail;
  if (!settings || !settings->alerts)
    return nullptr;
  return std::make_shared<alert_mailer>(
    *settings, id == 0 ? config.data_directory : config.cluster->find(id)->data_directory, id);
}

} // namespace touchline::operator_alerts
