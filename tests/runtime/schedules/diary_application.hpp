// An application without schedules, to which each test adds its own.
#pragma once

#include "diary_messages.hpp"
#include "touchline/effect.hpp"
#include "touchline/workflow.hpp"

namespace diary {

struct book {
  static constexpr std::string_view kind = "diary";
  using state = Lines;
  using event = Lines;
  using messages = touchline::message_list<Note, Read>;

  static touchline::decided<event> decide(const state&, const Note& x, const touchline::header&) {
    return touchline::decision<event>{}.record(x.text());
  }

  static touchline::decided<event> decide(const state& all, const Read&, const touchline::header&) {
    return touchline::decision<event>{}.answer_with(all);
  }

  static void apply(state& all, const event& added) { all.MergeFrom(added); }
};

inline Note note(const std::string& key = "main", const std::string& line = "{date} {time}") {
  Note x;
  x.set_diary(key);
  x.mutable_text()->add_lines(line);
  return x;
}

inline touchline::task<> review(touchline::workflow<>& w, Review start) {
  co_await w.sleep(std::chrono::seconds{1});
  w.send(note("reviews", start.day()));
}

inline touchline::application application() {
  return touchline::application{"diary", diary_messages()}
    .entity<book>()
    .workflow<review>("review")
    .effect<Ring>([](const Ring&, const touchline::effect_attempt&) {
      return touchline::result_of_call<Ring>{};
    });
}

} // namespace diary
