// Included first whenever Clang reads CAF. CAF 0.18 destroys a unique_ptr<config_value> before that
// class is complete. In C++23 the deleter is constexpr, so Clang instantiates it at once and fails.
#pragma once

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
