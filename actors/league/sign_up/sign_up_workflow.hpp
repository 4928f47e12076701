// One sign-up, from its email to its league. Address: sign-up/ATTEMPT.
#pragma once

#include "messages/league/administration/sign_up.hpp"
#include "touchline/workflow.hpp"

#include <chrono>

namespace touchline::actors {

/// How long a finished sign-up is kept, so that an interrupted confirmation can be repeated. It is
/// then deleted with its email address.
inline constexpr std::chrono::minutes finished_sign_up_lifetime{15};

/// Emails the link and waits for signup.confirm. The new account has an open invitation, which the
/// gateway uses, so that nothing derived from the password is stored in the journal.
task<> run_sign_up(workflow<SignUp>& w, SignUpStart start);

} // namespace touchline::actors
