#include "nodes/shell/duration_word.hpp"

#include "nodes/shell/command.hpp"

#include <caf/config_value.hpp>

#include <algorithm>
#include <chrono>

namespace touchline::shell {

std::optional<int64_t> to_duration_ms(const std::string& text) {
  // The configuration's parser knows the units, except days. It is not given the count, because it
  // does not check for overflow.
  const auto digits = text.find_last_of("0123456789") + 1;
  const auto count = to_number(text.substr(0, digits));
  const auto name = text.substr(digits);
  const auto unit = caf::get_as<caf::timespan>(caf::config_value{name == "d" ? "24h" : '1' + name});
  if (!count || !unit || *unit < std::chrono::milliseconds{1})
    return std::nullopt;
  return static_cast<int64_t>(std::min<uint64_t>(*count, UINT32_MAX))
         * std::chrono::duration_cast<std::chrono::milliseconds>(*unit).count();
}

} // namespace touchline::shell
