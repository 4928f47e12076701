// Finds handlers that are not deterministic. Each call is repeated on a copy of the entity with the
// system's clocks shifted, at once and again at the end of the test.
#pragma once

#include "actors/runtime/entities/entity.hpp"

#include <functional>
#include <map>
#include <string>
#include <vector>

namespace touchline::simulated {

/// What `decide` returns.
using decision_result = tl::expected<actors::encoded_decision, refusal>;

/// Calls a `decide` of the given entity. It owns its message and header.
using decide_call = std::function<decision_result(actors::entity&)>;

class determinism_check {
public:
  /// Makes the call on `live`, and checks it. `number` is the message that `head` belongs to. An
  /// exception of the handler is passed on. `kind` outlives this object.
  decision_result decide(const actors::entity_kind& kind, actors::entity& live, const header& head,
                         uint32_t number, const std::string& subject, const decide_call& call);

  /// Applies the last decision of `live`, whose events these are, and compares the state with their
  /// replay on a copy. Throws if an event or the state could be stored but not read back.
  void apply(const actors::entity_kind& kind, actors::entity& live,
             const std::vector<std::string>& events);

  /// Adds a finding of another check, unless it is there already.
  void add_finding(const std::string& text) { findings_.emplace(text, text); }

  /// Repeats earlier calls, which finds global state that other calls have changed since. Returns
  /// all findings, one for each handler.
  std::vector<std::string> finish();

private:
  /// The parts of a call's result as bytes, by the names that a finding uses.
  using effects = std::map<std::string_view, std::string>;

  struct recorded_call {
    const actors::entity_kind* kind = nullptr;
    /// "decide" or "apply", and its message or event.
    std::string_view function;
    std::string subject;
    /// Before the call.
    std::string state;
    std::function<effects(actors::entity&)> run;
    effects expected;

    std::string handler() const;
  };

  effects effects_of(const decision_result& result, uint32_t number) const;
  static effects run_on_copy(const recorded_call& call);
  void check(recorded_call call);
  void repeat(const recorded_call& call, size_t round);
  void report_difference(const recorded_call& call, std::string_view part);

  std::vector<recorded_call> kept_;
  size_t kept_bytes_ = 0;
  /// By handler.
  std::map<std::string, uint64_t> calls_;
  std::map<std::string, std::string> findings_;
  /// The message of each deferred command, by id: it gives the type of the late answer.
  std::map<std::string, uint32_t> deferred_;
};

} // namespace touchline::simulated
