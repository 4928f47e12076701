// Why a backup could not be read or written.
#pragma once

#include <tl/expected.hpp>

#include <cstdint>
#include <string>

namespace touchline::nodes {

struct backup_error {
  enum class kind : std::uint8_t {
    failed,
    /// Only this file is affected: it is missing, or in archive storage.
    unreadable_file,
    /// Another process is writing to the folder, or wrote this backup first.
    other_writer,
    /// The backup belongs to another application.
    other_application,
  };

  /// What is wrong and what to do, on one line.
  std::string text;
  kind cause = kind::failed;
};

template <class T>
using backup_result = tl::expected<T, backup_error>;

inline tl::unexpected<backup_error> backup_failure(std::string text, backup_error::kind cause
                                                                     = backup_error::kind::failed) {
  return tl::unexpected{backup_error{std::move(text), cause}};
}

} // namespace touchline::nodes
