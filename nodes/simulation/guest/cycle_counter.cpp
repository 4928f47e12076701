#include "nodes/simulation/guest/cycle_counter.hpp"

#include "nodes/simulation/guest/real_calls.hpp"
#include "nodes/simulation/guest/scheduler.hpp"

#include <sys/prctl.h>
#include <ucontext.h>

#include <csignal>

namespace touchline::guest {

#if defined(__x86_64__)

// The kernel turns the instruction into a SIGSEGV. The program's own handler gets all others.

namespace {

constinit bool is_counter_replaced = false;
constinit struct sigaction program_action {};

bool emulate_counter(greg_t* registers) {
  // NOLINTNEXTLINE(performance-no-int-to-ptr): it is the address of the instruction.
  const auto* code = reinterpret_cast<const unsigned char*>(registers[REG_RIP]);
  const auto is_rdtsc = code[0] == 0x0f && code[1] == 0x31;
  if (!is_rdtsc && (code[0] != 0x0f || code[1] != 0x01 || code[2] != 0xf9))
    return false;
  registers[REG_RAX] = now_ns() & UINT32_MAX;
  registers[REG_RDX] = now_ns() >> 32;
  registers[REG_RIP] += is_rdtsc ? 2 : 3;
  if (!is_rdtsc)
    registers[REG_RCX] = 0;
  return true;
}

void on_segmentation_fault(int signal, siginfo_t* about, void* context) {
  if (about->si_code == SI_KERNEL
      && emulate_counter(static_cast<ucontext_t*>(context)->uc_mcontext.gregs))
    return;
  if ((program_action.sa_flags & SA_SIGINFO) != 0)
    return program_action.sa_sigaction(signal, about, context);
  TOUCHLINE_REAL(sigaction)(signal, &program_action, nullptr);
  ::raise(signal);
}

} // namespace

void replace_cycle_counter() {
  struct sigaction action {};
  action.sa_sigaction = on_segmentation_fault;
  action.sa_flags = SA_SIGINFO | SA_ONSTACK | SA_NODEFER;
  TOUCHLINE_REAL(sigaction)(SIGSEGV, &action, &program_action);
  is_counter_replaced = true;
  ::prctl(PR_SET_TSC, PR_TSC_SIGSEGV);
}

TOUCHLINE_REPLACE(int, sigaction, int signal, const struct sigaction* action,
                  struct sigaction* before) {
  if (signal != SIGSEGV || !is_counter_replaced)
    return TOUCHLINE_REAL(sigaction)(signal, action, before);
  const auto earlier = program_action;
  if (action)
    program_action = *action;
  if (before)
    *before = earlier;
  return 0;
}

/// A thread that blocked the signal would be killed by it.
TOUCHLINE_REPLACE(int, pthread_sigmask, int how, const sigset_t* signals, sigset_t* before) {
  auto others = signals ? *signals : sigset_t{};
  ::sigdelset(&others, SIGSEGV);
  return TOUCHLINE_REAL(pthread_sigmask)(how, signals ? &others : nullptr, before);
}

TOUCHLINE_REPLACE(int, sigprocmask, int how, const sigset_t* signals, sigset_t* before) {
  const auto error = simulated_pthread_sigmask(how, signals, before);
  return error == 0 ? 0 : fail(error);
}

#else

void replace_cycle_counter() {}

#endif

} // namespace touchline::guest
