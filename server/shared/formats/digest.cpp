#include "server/shared/formats/digest.hpp"

#include <spdlog/fmt/fmt.h>
#include <xxhash.h>

namespace touchline::server {

std::string digest_of(std::string_view text) {
  return fmt::format("{:016x}", XXH3_64bits(text.data(), text.size()));
}

} // namespace touchline::server
