#include "storage/streams/flow_survey.hpp"

#include <utility>

namespace touchline::storage {

namespace {

constexpr std::uint64_t begins_flow_bit = 1;
constexpr std::uint64_t from_entity_bit = 2;
constexpr std::uint64_t set_aside_bit = 4;
constexpr unsigned record_class_bits = 3;

} // namespace

std::uint64_t record_class::key() const noexcept {
  return std::uint64_t{message} << record_class_bits | (begins_flow ? begins_flow_bit : 0)
         | (is_from_entity ? from_entity_bit : 0) | (is_set_aside ? set_aside_bit : 0);
}

record_class record_class::of_key(std::uint64_t key) noexcept {
  return {static_cast<std::uint32_t>(key >> record_class_bits), (key & begins_flow_bit) != 0,
          (key & from_entity_bit) != 0, (key & set_aside_bit) != 0};
}

bool flow_survey::is_too_old(std::int64_t began_ms) const noexcept {
  return began_ms < query_.until_ms && counted_ >= query_.newest
         && (by_time_.empty() || began_ms < by_time_.begin()->first);
}

bool flow_survey::add_beginning(dated_record record) {
  const auto began_ms = record.began_ms;
  if (is_too_old(began_ms)) {
    has_older = true;
    return false;
  }
  if (began_ms > query_.until_ms || !newest_.insert(std::move(record)).second
      || began_ms == query_.until_ms)
    return true;
  ++by_time_[began_ms];
  ++counted_;
  if (const auto [oldest_ms, count] = *by_time_.begin(); counted_ - count >= query_.newest) {
    newest_.erase(newest_.begin(), newest_.lower_bound({oldest_ms + 1, {}, 0}));
    by_time_.erase(by_time_.begin());
    counted_ -= count;
    has_older = true;
  }
  return true;
}

bool flow_survey::add_set_aside(dated_record record) {
  if (set_aside_.size() < query_.set_aside)
    set_aside_.insert(std::move(record));
  else
    has_more_set_aside = true;
  return !has_more_set_aside;
}

} // namespace touchline::storage
