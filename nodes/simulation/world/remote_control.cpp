#include "nodes/simulation/world/remote_control.hpp"

#include "nodes/simulation/world/world.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <istream>
#include <ostream>
#include <set>
#include <stdexcept>

namespace touchline::simulated {

namespace {

/// `run` goes on for this long after the first event, so that answers come back together.
constexpr int64_t gather_us = 200;

constexpr size_t max_request_bytes = size_t{1} << 30U;

/// A century, which keeps nanoseconds within 64 bits.
constexpr int64_t max_shift_ms = int64_t{100} * 365 * 86'400'000;

int64_t number_in(const nlohmann::json& request, const char* name, int64_t least,
                  int64_t most = max_shift_ms * 1'000) {
  const auto found = request.value(name, int64_t{0});
  if (found < least || found > most)
    throw std::invalid_argument{fmt::format(R"("{}" must be from {} to {})", name, least, most)};
  return found;
}

std::vector<mail_refusal> refusals_in(const nlohmann::json& request) {
  std::vector<mail_refusal> out;
  for (const auto& x : request.value("refusals", nlohmann::json::array()))
    out.push_back({x.at("prefix"), x.at("reply"), x.value("once", false)});
  return out;
}

class remote_control {
public:
  explicit remote_control(world& simulation) : world_{simulation} {}

  void follow(const nlohmann::json& request, std::string bytes) {
    const auto& verb = request.at("do").get_ref<const std::string&>();
    const auto number = [&request](const char* name) { return request.at(name).get<uint32_t>(); };
    const auto amount = [&request](const char* name) { return number_in(request, name, 0); };
    const auto port = [&request] { return request.at("port").get<uint16_t>(); };
    if (verb == "send")
      world_.send(number("id"), bytes);
    else if (verb == "run")
      run(amount("us"));
    else if (verb == "connect")
      world_.connect(request.at("host"), port());
    else if (verb == "close")
      world_.close(number("id"));
    else if (verb == "serve")
      world_.serve(request.at("host"), port());
    else if (verb == "serve_mail")
      world_.serve_mail(request.at("host"), port(), refusals_in(request));
    else if (verb == "spawn")
      spawn(request, std::move(bytes));
    else if (verb == "signal")
      world_.signal(number("id"), request.at("signal"));
    else if (verb == "link")
      world_.set_link(
        number("from"), number("to"),
        {request.value("broken", false), amount("delay_us"), amount("bits_per_second")});
    else if (verb == "clock")
      world_.shift_clock(number("host"), number_in(request, "ms", -max_shift_ms, max_shift_ms));
    else if (verb == "wait")
      world_.after(amount("us"), [this, id = number("id")] { tell("done", id); });
    else if (verb == "skip")
      world_.skip(
        amount("us"), [this, id = number("id")] { tell("done", id); },
        request.contains("steps") ? number_in(request, "steps", 1, max_skip_steps)
                                  : max_skip_steps);
    else if (verb == "settle")
      world_.when_settled(
        [this, id = number("id")](bool is_quiet) { tell(is_quiet ? "done" : "busy", id); },
        request.contains("us") ? amount("us") : default_quiet_us);
    else
      throw std::invalid_argument{"There is no request \"" + verb + '"'};
  }

  /// Empty until a `run` has ended.
  std::string take_answer() {
    return std::exchange(has_run_, false) ? std::exchange(told_, {}) : "";
  }

private:
  void spawn(const nlohmann::json& request, std::string input) {
    process_options options{request.at("program").get<std::string>()};
    options.arguments = request.value("arguments", options.arguments);
    options.host = request.value("host", options.host);
    options.environment = request.value("environment", options.environment);
    options.input = std::move(input);
    options.folder = request.value("folder", "");
    options.clock = request.value("clock", options.host);
    running_.insert(world_.spawn(options));
  }

  void run(int64_t limit_us) {
    if (world_.run_until([this] { return world_.has_events() || !told_.empty(); }, limit_us))
      world_.run_for(gather_us);
    // A process's output comes before whatever followed from it.
    const auto timers = std::exchange(told_, {});
    for (const auto process : running_) {
      const auto [output, errors] = world_.take_output(process);
      if (!output.empty())
        tell("output", process, output);
      if (!errors.empty())
        tell("errors", process, errors);
    }
    for (const auto& x : world_.take_events())
      tell_event(x);
    told_ += timers;
    tell("paused", world_.now_us(), fmt::format("{:016x}", world_.trace_hash()));
    has_run_ = true;
  }

  void tell_event(const world_event& x) {
    switch (x.what) {
      case world_event::kind::exited:
        running_.erase(x.id);
        return tell("exited", x.id, std::to_string(world_.exit_status(x.id).value_or(0)));
      case world_event::kind::accepted:
        return tell("accepted", x.id, x.bytes);
      case world_event::kind::data:
        return tell("data", x.id, x.bytes);
      case world_event::kind::ended:
        return tell("ended", x.id);
      case world_event::kind::blocked:
        return tell("blocked", x.id, x.bytes);
      case world_event::kind::email:
        return tell("email", x.id, x.bytes);
    }
  }

  void tell(std::string_view event, int64_t id, std::string_view bytes = {}) {
    told_.append(fmt::format("{} {} {}\n", event, id, bytes.size())).append(bytes);
  }

  world& world_;
  std::set<uint32_t> running_;
  std::string told_;
  bool has_run_ = false;
};

} // namespace

void serve_remote_control(world& simulation, std::istream& in, std::ostream& out) {
  remote_control control{simulation};
  for (std::string line; std::getline(in, line);) {
    const auto request = nlohmann::json::parse(line);
    const auto size = request.value("size", size_t{0});
    if (size > max_request_bytes)
      throw std::invalid_argument{"A request can have at most 1 GiB"};
    std::string bytes(size, '\0');
    if (!in.read(bytes.data(), std::ssize(bytes)))
      throw std::invalid_argument{"The input ends in the middle of a request"};
    control.follow(request, std::move(bytes));
    if (const auto answer = control.take_answer(); !answer.empty())
      out << answer << std::flush;
  }
}

} // namespace touchline::simulated
