// Included first whenever Clang reads CAF. CAF 0.18 destroys a unique_ptr<config_value> before that
// class is complete. In C++23 the deleter is constexpr, so Clang instantiates it at once and fails.
#ifndef TOUCHLINE_CAF_FOR_CLANG
#define TOUCHLINE_CAF_FOR_CLANG

#include <memory>

namespace caf {
class config_value;
}

template <>
struct std::default_delete<caf::config_value> {
  /// A template, so that it is instantiated at the end of the source.
  template <class Value>
  void operator()(Value* value) const {
    delete value;
  }
};

#endif
