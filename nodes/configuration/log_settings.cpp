#include "nodes/configuration/log_settings.hpp"

#include "messages/runtime/log_context.hpp"
#include "text/program_name.hpp"

#include <spdlog/formatter.h>
#include <spdlog/sinks/base_sink.h>
#include <spdlog/sinks/rotating_file_sink.h>
#include <spdlog/sinks/stdout_color_sinks.h>
#include <spdlog/spdlog.h>

#include <array>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <memory>
#include <mutex>
#include <utility>

#include <nlohmann/json.hpp>

#include <sys/stat.h>
#include <unistd.h>

namespace touchline::nodes {

namespace {

constexpr int64_t least_file_bytes = 4'096;
constexpr int64_t most_file_bytes = int64_t{1} << 30;
constexpr int64_t most_files = 100;

/// Called by the thread that logs: it knows which flow it works on.
class json_formatter final : public spdlog::formatter {
public:
  explicit json_formatter(std::string node) : node_{std::move(node)} {}

  void format(const spdlog::details::log_msg& what, spdlog::memory_buf_t& out) override {
    auto level = spdlog::level::to_string_view(what.level);
    auto time_ms
      = std::chrono::duration_cast<std::chrono::milliseconds>(what.time.time_since_epoch()).count();
    auto line = json_line(time_ms, {level.data(), level.size()}, node_,
                          {what.payload.data(), what.payload.size()}, log_context::correlation());
    line += '\n';
    out.append(line.data(), line.data() + line.size());
  }

  std::unique_ptr<spdlog::formatter> clone() const override {
    return std::make_unique<json_formatter>(node_);
  }

private:
  std::string node_;
};

/// What systemd's journal reads: the priority, as syslog counts, and the text.
class journal_formatter final : public spdlog::formatter {
public:
  void format(const spdlog::details::log_msg& what, spdlog::memory_buf_t& out) override {
    constexpr std::string_view priorities = "7764322";
    const std::array<char, 3> mark{'<', priorities.at(static_cast<size_t>(what.level)), '>'};
    out.append(mark.data(), mark.data() + mark.size());
    out.append(what.payload.data(), what.payload.data() + what.payload.size());
    out.push_back('\n');
  }

  std::unique_ptr<spdlog::formatter> clone() const override {
    return std::make_unique<journal_formatter>();
  }
};

/// Whether standard error is the journal: JOURNAL_STREAM is its device and inode then.
bool logs_to_journal() {
  // NOLINTNEXTLINE(concurrency-mt-unsafe): called before any thread is started.
  const auto* journal = std::getenv("JOURNAL_STREAM");
  struct stat own {};
  return journal && ::fstat(STDERR_FILENO, &own) == 0
         && std::to_string(own.st_dev) + ':' + std::to_string(own.st_ino) == journal;
}

/// A log file that can be opened again.
class log_file final : public spdlog::sinks::base_sink<std::mutex> {
public:
  explicit log_file(const log_settings& how) : how_{how}, file_{open()} {}

  const std::filesystem::path& path() const { return how_.file; }

  void reopen() {
    std::lock_guard guard{mutex_};
    auto file = open();
    file->set_formatter(formatter_->clone());
    file_ = std::move(file);
  }

protected:
  void sink_it_(const spdlog::details::log_msg& what) override { file_->log(what); }
  void flush_() override { file_->flush(); }
  void set_formatter_(std::unique_ptr<spdlog::formatter> formatter) override {
    file_->set_formatter(formatter->clone());
    formatter_ = std::move(formatter);
  }

private:
  using rotating_file = spdlog::sinks::rotating_file_sink_st;

  std::unique_ptr<rotating_file> open() const {
    return std::make_unique<rotating_file>(how_.file.string(), how_.file_bytes, how_.files - 1);
  }

  const log_settings how_;
  std::unique_ptr<rotating_file> file_;
};

std::string cannot_be_written(const std::filesystem::path& file, const std::exception& why) {
  return "The log file " + file.string() + " cannot be written: " + why.what() + ".";
}

} // namespace

std::string json_line(int64_t time_ms, std::string_view level, const std::string& node,
                      std::string_view message, std::string_view correlation) {
  constexpr int64_t second_ms = 1'000;
  auto seconds = static_cast<std::time_t>(time_ms / second_ms);
  std::tm utc{};
  ::gmtime_r(&seconds, &utc);
  char day[32];
  std::strftime(day, sizeof day, "%Y-%m-%dT%H:%M:%S", &utc);
  char time[48];
  std::snprintf(time, sizeof time, "%s.%03dZ", day, static_cast<int>(time_ms % second_ms));
  nlohmann::ordered_json out{
    {"time", time}, {"level", level}, {"node", node}, {"message", message}};
  if (!correlation.empty())
    out["correlation"] = correlation;
  return out.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

void read_log(settings_section from, log_settings& out) {
  auto format = from.text_or("format", "text");
  if (format == "json")
    out.format = log_format::json;
  else if (format != "text")
    from.refuse("format", "must be \"text\" or \"json\"");
  from.optional_path("file", out.file);
  from.optional_number("file-bytes", least_file_bytes, most_file_bytes, out.file_bytes);
  from.optional_number("files", 1, most_files, out.files);
  from.refuse_others();
}

std::string use_log(const log_settings& how, const std::string& node) {
  const auto to_journal = how.file.empty() && how.format == log_format::text && logs_to_journal();
  if (how == log_settings{} && !to_journal)
    return {};
  try {
    spdlog::sink_ptr sink;
    if (how.file.empty())
      sink = std::make_shared<spdlog::sinks::stderr_color_sink_mt>();
    else
      sink = std::make_shared<log_file>(how);
    auto logger = std::make_shared<spdlog::logger>(program_name(), std::move(sink));
    logger->set_level(spdlog::get_level());
    if (how.format == log_format::json)
      logger->set_formatter(std::make_unique<json_formatter>(node));
    else if (to_journal)
      logger->set_formatter(std::make_unique<journal_formatter>());
    logger->flush_on(spdlog::level::trace);
    spdlog::set_default_logger(std::move(logger));
    return {};
  } catch (const spdlog::spdlog_ex& wrong) {
    return cannot_be_written(how.file, wrong);
  }
}

std::string reopen_log() {
  for (auto& sink : spdlog::default_logger()->sinks())
    if (auto* file = dynamic_cast<log_file*>(sink.get()))
      try {
        file->reopen();
      } catch (const spdlog::spdlog_ex& wrong) {
        return cannot_be_written(file->path(), wrong);
      }
  return {};
}

} // namespace touchline::nodes
