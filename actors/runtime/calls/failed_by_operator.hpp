// The refusal with which `effects fail` ends a call. The call may still have taken effect.
#pragma once

#include "touchline/message.hpp"

#include <string>

namespace touchline::actors {

inline refusal failed_by_operator(const std::string& call, const std::string& reason) {
  return {CONFLICT,
          phrase("call.failed-by-operator",
                 "The call of {call} was ended by an operator{has_reason, select, true {: "
                 "{reason}} other {.}}",
                 {{"call", call}, {"has_reason", !reason.empty()}, {"reason", reason}})};
}

inline bool is_failed_by_operator(const refusal& why) {
  return why.code == CONFLICT && why.text.code() == failed_by_operator({}, {}).text.code();
}

} // namespace touchline::actors
