#include "tests/support/paths.hpp"

namespace touchline::paths {

const char* const source = TOUCHLINE_SOURCE_DIR;
const char* const build = TOUCHLINE_BINARY_DIR;

} // namespace touchline::paths
