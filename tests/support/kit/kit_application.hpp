// The entities of kit.proto.
#pragma once

#include "kit_messages.hpp"
#include "touchline/application.hpp"

#include <chrono>
#include <cstdlib>
#include <ctime>
#include <stdexcept>

#include <sys/time.h>

namespace kit {

using touchline::decided;
using touchline::decision;
using touchline::header;
using touchline::message_list;
using touchline::refuse;
using touchline::timer_fired;

inline Add add(const std::string& key, int64_t amount) {
  Add x;
  x.set_key(key);
  x.set_amount(amount);
  return x;
}

struct counter {
  static constexpr std::string_view kind = "counter";
  using state = Counter;
  using event = Added;
  using messages = message_list<Add, Give, Get>;

  static decided<event> decide(const state& before, const Add& x, const header&) {
    // A handler may read a clock, as logging does, if the result does not depend on it.
    static_cast<void>(std::chrono::system_clock::now());
    event added;
    added.set_amount(x.amount());
    auto after = before;
    apply(after, added);
    return decision<event>{}.record(added).answer_with(after);
  }

  static decided<event> decide(const state& before, const Give& x, const header&) {
    if (x.amount() > before.total())
      return refuse(touchline::CONFLICT, "The total is too low.");
    event added;
    added.set_amount(-x.amount());
    return decision<event>{}.record(added).send(add(x.to(), x.amount()));
  }

  static decided<event> decide(const state& before, const Get&, const header&) {
    return decision<event>{}.answer_with(before);
  }

  static void apply(state& x, const event& added) {
    x.set_total(x.total() + added.amount());
    ++(*x.mutable_amounts())[added.amount()];
  }
};

inline int64_t global_setting = 0;

template <class Unit, class Clock>
int64_t read_clock() {
  return std::chrono::duration_cast<Unit>(Clock::now().time_since_epoch()).count();
}

inline int64_t first_key_of_a_map() {
  Counter x;
  for (int64_t key = 1; key <= 50; ++key)
    (*x.mutable_amounts())[key] = 0;
  return x.amounts().begin()->first;
}

inline int64_t value_of(Flaw flaw) {
  using namespace std::chrono;
  static int64_t calls = 0;
  timeval day{};
  timespec exact{};
  switch (flaw) {
    case STATIC_COUNTER:
      return ++calls;
    case RANDOM_BIT:
      return std::rand() % 2; // NOLINT(bugprone-random-generator-seed): this is the defect.
    case MAP_ORDER:
      return first_key_of_a_map();
    case TIME_IN_SECONDS:
      return std::time(nullptr);
    case TIME_OF_DAY:
      ::gettimeofday(&day, nullptr);
      return day.tv_sec;
    case CLOCK_GETTIME:
      ::clock_gettime(CLOCK_REALTIME, &exact);
      return exact.tv_sec;
    case TIMESPEC_GET:
      return std::timespec_get(&exact, TIME_UTC) != 0 ? exact.tv_sec : 0;
    case SYSTEM_CLOCK_MS:
      return read_clock<milliseconds, system_clock>();
    case SYSTEM_CLOCK_DAYS:
      return read_clock<days, system_clock>();
    case STEADY_CLOCK_SECONDS:
      return read_clock<seconds, steady_clock>();
    case PAST_2025:
      return read_clock<years, system_clock>() > 55 ? 1 : 0;
    case GLOBAL:
      return global_setting;
    case THROWS:
      throw std::runtime_error{"Out of cheese."};
    default:
      return 7;
  }
}

struct flawed {
  static constexpr std::string_view kind = "flawed";
  using state = Flawed;
  using event = FlawedEvent;
  using messages = message_list<Provoke>;

  static decided<event> decide(const state&, const Provoke& x, const header& head) {
    constexpr int64_t year_ms = 365LL * 24 * 3'600'000;
    if (x.flaw() == BUSY)
      return refuse(touchline::UNAVAILABLE, "Closed for lunch.");
    if (x.flaw() == ENDLESS)
      return decision<event>{}.send(x);
    event e;
    Counter reply;
    switch (x.place()) {
      case MESSAGE:
        return decision<event>{}.send(add("sink", value_of(x.flaw())));
      case TIMER:
        return decision<event>{}.start_timer("late", head.time_ms + year_ms + value_of(x.flaw()));
      case ANSWER:
        reply.set_total(value_of(x.flaw()));
        return decision<event>{}.answer_with(reply);
      case APPLY:
        e.set_computed(x.flaw());
        return decision<event>{}.record(e);
      case TIMER_HANDLER:
        e.set_chosen(x.flaw());
        return decision<event>{}.record(e).start_timer("now", head.time_ms);
      default:
        e.set_stored(value_of(x.flaw()));
        return decision<event>{}.record(e);
    }
  }

  static decided<event> decide(const state& before, const timer_fired&, const header&) {
    event e;
    e.set_stored(value_of(before.flaw()));
    return decision<event>{}.record(e);
  }

  static void apply(state& x, const event& e) {
    if (e.has_chosen())
      x.set_flaw(e.chosen());
    else if (e.computed() == INVALID_TEXT)
      x.set_text("\xff");
    else
      x.set_value(e.has_computed() ? value_of(e.computed()) : e.stored());
  }
};

/// Each timer that fires is recorded, and adds 1 to the counter with the same key. Some names do
/// more.
struct alarm {
  static constexpr std::string_view kind = "alarm";
  using state = Alarm;
  using event = AlarmEvent;
  using messages = message_list<Set, Wait>;

  static decided<event> decide(const state&, const Set& x, const header& head) {
    decision<event> out;
    for (const auto& timer : x.timer())
      if (timer.has_after_ms())
        out.start_timer(timer.name(), head.time_ms + timer.after_ms());
      else
        out.cancel_timer(timer.name());
    return x.repair() ? out.record({}) : out;
  }

  static decided<event> decide(const state&, const Wait& x, const header& head) {
    decision<event> out;
    if (x.after_ms() > 0)
      out.start_timer((x.is_mistyped() ? "mistype " : "answer ") + head.id,
                      head.time_ms + x.after_ms());
    return out.defer();
  }

  static decided<event> decide(const state& before, const timer_fired& timer, const header& head) {
    const auto& name = timer.name;
    if (name == "refuse" && !before.is_repaired())
      return refuse(touchline::CONFLICT, "Not now.");
    if (name == "throw")
      throw std::runtime_error{"The bell is broken."};
    event e;
    e.set_fired(name);
    e.set_time_ms(head.time_ms);
    decision<event> out;
    out.record(e).send(add(head.key(), 1));
    if (name == "hourly")
      out.start_timer(name, head.time_ms + 3'600'000);
    if (name == "thrice" && before.history_size() < 2)
      out.start_timer(name, 0);
    if (name == "cancel z")
      out.cancel_timer("z");
    if (name == "split")
      out.start_timer("half 1", head.time_ms).start_timer("half 2", head.time_ms);
    if (name.starts_with("mistype "))
      out.answer_later(name.substr(name.find(' ') + 1), e);
    if (name.starts_with("answer "))
      out.refuse_later(name.substr(name.find(' ') + 1), touchline::DEADLINE_EXCEEDED,
                       "Time is up.");
    return out;
  }

  static void apply(state& x, const event& e) {
    if (e.fired().empty())
      x.set_is_repaired(true);
    else
      *x.add_history() = e;
  }
};

inline touchline::application application() {
  return touchline::application{"kit", kit_messages()}
    .entity<counter>()
    .entity<flawed>()
    .entity<alarm>();
}

} // namespace kit
