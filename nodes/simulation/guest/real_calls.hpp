// Replacing a function of the C library, and reaching the real one.
#pragma once

#include <dlfcn.h>
#include <sys/syscall.h>

#include <cerrno>
#include <cstdlib>
#include <string_view>

/// Begins the definition of a function that the whole process calls instead of the library's. The
/// assembler name keeps it apart from the header's declaration, which differs between versions.
#define TOUCHLINE_REPLACE(result, name, ...)                                                       \
  [[gnu::visibility("default")]] result simulated_##name(__VA_ARGS__) __asm__(#name);              \
  result simulated_##name(__VA_ARGS__)

/// The function that has been replaced.
#define TOUCHLINE_REAL(name)                                                                       \
  ([] {                                                                                            \
    static auto* const found = ::dlsym(RTLD_NEXT, #name);                                          \
    return reinterpret_cast<decltype(&::name)>(found);                                             \
  }())

namespace touchline::guest {

/// Sets `errno`, and returns -1.
inline int fail(int error) {
  errno = error;
  return -1;
}

/// Like syscall(2). The allocator calls that while it starts, when `dlsym` may not be usable.
inline long raw_call(long number, long a, long b, long c, long d, long e, long f) {
#if defined(__x86_64__)
  long result = number;
  __asm__ volatile("mov %4, %%r10; mov %5, %%r8; mov %6, %%r9; syscall"
                   : "+a"(result)
                   : "D"(a), "S"(b), "d"(c), "g"(d), "g"(e), "g"(f)
                   : "rcx", "r8", "r9", "r10", "r11", "memory");
  constexpr long max_error = 4'095;
  return result < 0 && result >= -max_error ? fail(static_cast<int>(-result)) : result;
#else
  static auto* const found = ::dlsym(RTLD_NEXT, "syscall");
  return reinterpret_cast<long (*)(long, ...)>(found)(number, a, b, c, d, e, f);
#endif
}

template <class T>
long to_register(T* pointer) {
  return reinterpret_cast<long>(pointer);
}

template <class T>
long to_register(T number) {
  return static_cast<long>(number);
}

template <class... Arguments>
long system_call(long number, Arguments... arguments) {
  const long all[6] = {to_register(arguments)...};
  return raw_call(number, all[0], all[1], all[2], all[3], all[4], all[5]);
}

/// Ends the process, because it does something that cannot be simulated.
[[noreturn]] inline void unsupported(std::string_view what) {
  for (const auto part : {std::string_view{"The simulator does not support "}, what, {".\n"}})
    system_call(SYS_write, 2, part.data(), part.size());
  std::abort();
}

} // namespace touchline::guest
