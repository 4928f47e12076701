// The entities of desk.proto.
#pragma once

#include "desk_messages.hpp"
#include "touchline/effect.hpp"
#include "touchline/query.hpp"
#include "touchline/workflow.hpp"

namespace desk {

using namespace touchline;
using shapes::Shapes;

inline constexpr int64_t hour_ms = 3'600'000;

struct ticket : entity_for<HelpTicketService, Ticket, Ticket> {
  static constexpr uint32_t state_revision = 7;

  static event note(const std::string& text) {
    return make<event>({.open = true, .notes = {text}});
  }

  static outcome<> add_note(const std::string& text) { return record(note(text)); }

  static outcome<Open> decide(const state&, const Open&) { return add_note("opened"); }

  static outcome<Close> decide(const state& before, const Close&) {
    return record({}).answer_with(before);
  }

  static outcome<AddNotes> decide(const state&, const AddNotes& add) {
    outcome<AddNotes> result;
    for (const auto& text : add.notes())
      result.record(note(text));
    result.answer_with(make<Notes>({.count = add.notes_size()}));
    return result;
  }

  static outcome<Remind> decide(const state&, const Remind&, const header& head) {
    return start_timer("reminder", head.time_ms + hour_ms);
  }

  static outcome<> decide(const state&, const timer_fired& timer) { return add_note(timer.name); }

  static outcome<Peek> decide(const state& current, const Peek&) {
    if (!current.open())
      return refuse(NOT_FOUND, "The ticket is not open.");
    return current;
  }

  static outcome<Assign> decide(const state&, const Assign& assign, const header& head) {
    return call(make<Take>({.agent = assign.agent()}), {.tag = head.id}).defer();
  }

  static outcome<> decide(const state&, const replied<Take>& taken) {
    return answer_later<Assign>(taken.tag, taken.result);
  }

  static outcome<Escalate> decide(const state&, const Escalate&) { return {}; }

  static outcome<Rate> decide(const state&, const Rate&) { return {}; }

  static void apply(state& current, const event& change) {
    current.MergeFrom(change);
    current.set_open(change.open());
  }
};

/// Takes a ticket, and is then busy for an hour.
struct agent : entity_for<Agents, Agent, Agent> {
  static outcome<Take> decide(const state& current, const Take&, const header& head) {
    if (current.busy_until_ms() != 0)
      return refusal{CONFLICT, "The agent is busy."};
    return record(make<event>({.busy_until_ms = head.time_ms + hour_ms}))
      .answer_with(make<Notes>({.count = 1}));
  }

  static outcome<Escalate> decide(const state&, const Escalate&) { return {}; }

  static int64_t deadline_ms(const state& current) { return current.busy_until_ms(); }

  static outcome<> decide(const state&, const deadline_passed&) { return record({}); }

  static void apply(state& current, const event& next) { current = next; }
};

/// The texts are too long for a string's inline buffer, so that a wrong copy or destruction shows.
inline task<> print_job(workflow<Shapes>& w, StartPrinting start) {
  const auto printed = co_await w.call(
    make<Print>({.page = make<Shapes>({.text = start.job() + std::string(40, 't'),
                                       .part = make<Shapes::Part>({.label = std::string(40, 'p')}),
                                       .texts = {std::string(40, 'a'), start.job()},
                                       .counts = {{std::string(40, 'k'), 1}}})}));
  w.answer(printed.value());
}

inline result_of_call<Print> echo_page(const Print& print, const effect_attempt&) {
  return print.page();
}

inline application desk_application() {
  return application{"desk", desk_messages()}
    .revision(2, "1.1.0")
    .entity<ticket>()
    .entity<agent>()
    .workflow<print_job>(Printing::kind)
    .effect<Print>(echo_page)
    .query<Search>([](const Search&, query_context&) -> result_of_call<Search> { return {}; });
}

} // namespace desk
