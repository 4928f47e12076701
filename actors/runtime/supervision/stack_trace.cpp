#include "actors/runtime/supervision/stack_trace.hpp"

#include <boost/core/demangle.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <bit>
#include <cstdint>
#include <mutex>

#include <dlfcn.h>
#include <execinfo.h>
#include <unistd.h>

#ifndef TOUCHLINE_NO_LIBBACKTRACE
#include <backtrace.h>
#endif

namespace touchline::actors {

namespace {

/// The names of template functions can run to pages.
constexpr std::size_t max_function_bytes = 120;

struct frame_names {
  std::string function;
  std::string place;
};

frame_names names_of_frame(void* frame) {
  const auto address = std::bit_cast<std::uintptr_t>(frame);
  frame_names out;
  if (Dl_info object{}; ::dladdr(frame, &object) != 0)
    out.place = fmt::format("{}+{:#x}", object.dli_fname,
                            address - std::bit_cast<std::uintptr_t>(object.dli_fbase));
#ifndef TOUCHLINE_NO_LIBBACKTRACE
  const auto ignore_lookup_error = [](void*, const char*, int) {};
  static auto* const symbols
    = backtrace_create_state("/proc/self/exe", 0, ignore_lookup_error, nullptr);
  if (!symbols)
    return out;
  backtrace_syminfo(
    symbols, address,
    [](void* to, std::uintptr_t, const char* name, std::uintptr_t, std::uintptr_t) {
      if (name)
        static_cast<frame_names*>(to)->function = boost::core::demangle(name);
    },
    ignore_lookup_error, &out);
  backtrace_pcinfo(
    symbols, address,
    [](void* to, std::uintptr_t, const char* file, int line, const char*) {
      if (file)
        static_cast<frame_names*>(to)->place = fmt::format("{}:{}", file, line);
      return 1;
    },
    ignore_lookup_error, &out);
#endif
  return out;
}

} // namespace

[[gnu::noinline]] void stack_trace::capture(int skipped) noexcept {
  const auto found = ::backtrace(frames.data(), static_cast<int>(frames.size()));
  const auto dropped = std::min(found, skipped + 1);
  std::shift_left(frames.begin(), frames.end(), dropped);
  size = found - dropped;
}

void stack_trace::write_offsets() const noexcept {
  ::backtrace_symbols_fd(frames.data(), size, STDERR_FILENO);
}

std::string stack_trace::text() const {
  static std::mutex mutex;
  const std::lock_guard lock{mutex};
  std::string out;
  for (int i = 0; i < size; ++i) {
    // All but the first are return addresses, which can belong to the next line.
    auto* frame = static_cast<char*>(frames.at(static_cast<std::size_t>(i))) - (i == 0 ? 0 : 1);
    const auto names = names_of_frame(frame);
    out += fmt::format("\n  #{} {} at {}", i,
                       names.function.empty() ? "?" : names.function.substr(0, max_function_bytes),
                       names.place);
  }
  return out;
}

} // namespace touchline::actors
