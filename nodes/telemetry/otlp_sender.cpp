#include "nodes/telemetry/otlp_sender.hpp"

#include "messages/runtime/log_context.hpp"
#include "messages/runtime/text.hpp"
#include "touchline/retry_policy.hpp"

#include <curl/curl.h>
#include <nlohmann/json.hpp>
#include <spdlog/spdlog.h>

#include <algorithm>
#include <charconv>
#include <chrono>
#include <csignal>
#include <memory>
#include <random>
#include <utility>

namespace touchline::nodes {

namespace {

constexpr long connect_ms = 2'000;
constexpr long request_ms = 10'000;
/// What the end of the process waits for a collector. libcurl looks once a second.
constexpr std::chrono::seconds last_patience{1};

constexpr unsigned attempts = 4;
constexpr retry_policy export_retries{.first_delay_ms = 500, .longest_delay_ms = 2'000};
/// What a collector may ask for at most.
constexpr int64_t longest_pause_ms = 30'000;

/// Of an answer; what is behind is not looked at.
constexpr size_t max_answer_bytes = size_t{256} << 10;

size_t keep_body(char* bytes, size_t size, size_t count, void* to) {
  auto& kept = *static_cast<std::string*>(to);
  kept.append(bytes, std::min(size * count, max_answer_bytes - kept.size()));
  return size * count;
}

/// What OTLP calls a partial success: how many items were not taken though the request was, and the
/// collector's word on it. Protobuf's JSON has such numbers as texts.
std::pair<size_t, std::string> rejected_by(const std::string& answer, std::string_view field) {
  auto body = nlohmann::json::parse(answer, nullptr, false);
  if (!body.is_object())
    return {};
  const auto partial = body.value("partialSuccess", nlohmann::json{});
  if (!partial.is_object())
    return {};
  const auto count = partial.value(std::string{field}, nlohmann::json{});
  const auto why = partial.value("errorMessage", nlohmann::json{});
  auto text = count.is_string() ? count.get<std::string>() : count.dump();
  size_t rejected = 0;
  std::from_chars(text.data(), text.data() + text.size(), rejected);
  return {rejected, why.is_string() ? why.get<std::string>() : std::string{}};
}

/// What OTLP says is worth another attempt.
bool may_try_again(long status) {
  return status == 429 || (status >= 502 && status <= 504);
}

/// Nodes that were refused together do not come back together.
int64_t some_of(int64_t ms) {
  thread_local std::minstd_rand draws{std::random_device{}()};
  return std::uniform_int_distribution<int64_t>{ms / 2, ms}(draws);
}

/// On this thread, a collector that has gone causes an error instead of a signal.
void block_broken_pipe() {
  sigset_t pipe;
  ::sigemptyset(&pipe);
  ::sigaddset(&pipe, SIGPIPE);
  ::pthread_sigmask(SIG_BLOCK, &pipe, nullptr);
}

} // namespace

/// Kept alive between requests.
class otlp_sender::connection {
public:
  /// `owner` says when what is under way has to end.
  explicit connection(otlp_sender& owner)
    : rejected_field_{owner.signal_.rejected_field},
      curl_{curl_easy_init(), curl_easy_cleanup} {
    headers_.reset(curl_slist_append(nullptr, "Content-Type: application/json"));
    const auto url = owner.endpoint_ + std::string{owner.signal_.path};
    curl_easy_setopt(curl_.get(), CURLOPT_URL, url.c_str());
    curl_easy_setopt(curl_.get(), CURLOPT_HTTPHEADER, headers_.get());
    curl_easy_setopt(curl_.get(), CURLOPT_NOSIGNAL, 1L);
    // The configuration alone says where requests go.
    curl_easy_setopt(curl_.get(), CURLOPT_PROXY, "");
    curl_easy_setopt(curl_.get(), CURLOPT_CONNECTTIMEOUT_MS, connect_ms);
    curl_easy_setopt(curl_.get(), CURLOPT_TIMEOUT_MS, request_ms);
    curl_easy_setopt(curl_.get(), CURLOPT_WRITEFUNCTION, keep_body);
    curl_easy_setopt(curl_.get(), CURLOPT_WRITEDATA, &answer_);
    curl_easy_setopt(curl_.get(), CURLOPT_NOPROGRESS, 0L);
    curl_easy_setopt(curl_.get(), CURLOPT_XFERINFODATA, &owner);
    curl_easy_setopt(curl_.get(), CURLOPT_XFERINFOFUNCTION, look_at_end);
    // A name that does not resolve holds nobody up.
    curl_easy_setopt(curl_.get(), CURLOPT_QUICK_EXIT, 1L);
  }

  struct outcome {
    bool sent = false;
    bool again = false;
    std::string why;
    /// Of what was sent.
    size_t rejected = 0;
    /// How long the collector wants to be left alone.
    int64_t wait_ms = 0;
  };

  outcome post(const std::string& body) {
    curl_easy_setopt(curl_.get(), CURLOPT_POSTFIELDS, body.c_str());
    curl_easy_setopt(curl_.get(), CURLOPT_POSTFIELDSIZE, static_cast<long>(body.size()));
    answer_.clear();
    auto result = curl_easy_perform(curl_.get());
    if (result != CURLE_OK)
      return {false, true, curl_easy_strerror(result)};
    long status = 0;
    curl_easy_getinfo(curl_.get(), CURLINFO_RESPONSE_CODE, &status);
    constexpr int64_t second_ms = 1'000;
    curl_off_t wait_s = 0;
    curl_easy_getinfo(curl_.get(), CURLINFO_RETRY_AFTER, &wait_s);
    if (status < 200 || status >= 300)
      return {false, may_try_again(status), "it responded with status " + std::to_string(status), 0,
              std::min(int64_t{wait_s}, longest_pause_ms / second_ms) * second_ms};
    auto [rejected, why] = rejected_by(answer_, rejected_field_);
    return {true, false, "it rejected " + std::to_string(rejected) + " of them: " + excerpt(why),
            rejected};
  }

private:
  static int look_at_end(void* owner, curl_off_t, curl_off_t, curl_off_t, curl_off_t) {
    return static_cast<otlp_sender*>(owner)->is_over() ? 1 : 0;
  }

  std::string_view rejected_field_;
  std::string answer_;
  std::unique_ptr<CURL, void (*)(CURL*)> curl_;
  std::unique_ptr<curl_slist, void (*)(curl_slist*)> headers_{nullptr, curl_slist_free_all};
};

otlp_sender::otlp_sender(std::string endpoint, const otlp_signal& signal)
  : endpoint_{std::move(endpoint)},
    signal_{signal} {}

otlp_sender::~otlp_sender() = default;

void otlp_sender::shut_down() {
  {
    const std::scoped_lock guard{mutex_};
    end_by_ = std::chrono::steady_clock::now() + last_patience;
  }
  ending_.notify_one();
}

bool otlp_sender::pause(int64_t ms) {
  std::unique_lock guard{mutex_};
  return !ending_.wait_for(guard, std::chrono::milliseconds{ms},
                           [this] { return end_by_.has_value(); });
}

bool otlp_sender::is_over() {
  const std::scoped_lock guard{mutex_};
  return end_by_ && std::chrono::steady_clock::now() >= *end_by_;
}

/// One line when it begins to fail, and one when that is over.
void otlp_sender::note(bool sent, const std::string& why) {
  if (std::exchange(failing_, !sent) == !sent)
    return;
  if (sent)
    spdlog::info("the collector {} is accepting {} again", endpoint_, signal_.items);
  else
    spdlog::warn("dropping {} because the collector {} is not accepting them: {}", signal_.items,
                 endpoint_, why);
}

size_t otlp_sender::send(const std::string& body, size_t count) {
  // A complaint about the collector must not cause another request to it.
  const local_logging complaints;
  if (!connection_) {
    block_broken_pipe();
    connection_ = std::make_unique<connection>(*this);
  }
  for (unsigned attempt = 1;; ++attempt) {
    auto outcome = connection_->post(body);
    if (outcome.sent || !outcome.again || attempt == attempts
        || !pause(std::max(some_of(export_retries.delay_ms(attempt)), outcome.wait_ms))) {
      note(outcome.sent, outcome.why);
      if (outcome.sent && outcome.rejected > 0 && !std::exchange(told_rejected_, true))
        spdlog::warn("the collector {} rejects some {}, which are counted as dropped: {}",
                     endpoint_, signal_.items, outcome.why);
      return outcome.sent ? count - std::min(count, outcome.rejected) : 0;
    }
  }
}

} // namespace touchline::nodes
