// The folders in which tests and benchmarks find data and programs.
#pragma once

namespace touchline::paths {

/// The project's root, without a final slash.
extern const char* const source;

/// The build folder, without a final slash.
extern const char* const build;

} // namespace touchline::paths
