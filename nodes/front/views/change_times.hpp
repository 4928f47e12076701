// The rule by which a gateway's caches tell that a value is out of date.
#pragma once

#include <algorithm>
#include <chrono>
#include <mutex>
#include <string_view>
#include <vector>

namespace touchline::front {

/// When each tenant last changed, in a fixed amount of memory. Thread safe.
class change_times {
public:
  using clock = std::chrono::steady_clock;

  /// An empty key stands for all tenants.
  void note(std::string_view tenant) {
    const std::lock_guard guard{mutex_};
    (tenant.empty() ? of_all_ : slots_[slot_of(tenant)]) = clock::now();
  }

  template <class Tenants = std::initializer_list<std::string_view>>
  clock::time_point last(const Tenants& tenants) const {
    const std::lock_guard guard{mutex_};
    auto out = of_all_;
    for (const auto& tenant : tenants)
      out = std::max(out, slots_[slot_of(tenant)]);
    return out;
  }

  /// `began` is when the reading of a value began, so a change during a slow read counts too.
  template <class Tenants = std::initializer_list<std::string_view>>
  bool is_current(const Tenants& tenants, clock::time_point began) const {
    return last(tenants) < began;
  }

private:
  /// Tenants share this many times. A collision only makes a value be read again.
  static constexpr std::size_t slot_count = 16'384;

  static std::size_t slot_of(std::string_view tenant) {
    return std::hash<std::string_view>{}(tenant) % slot_count;
  }

  mutable std::mutex mutex_;
  std::vector<clock::time_point> slots_ = std::vector<clock::time_point>(slot_count);
  clock::time_point of_all_;
};

} // namespace touchline::front
