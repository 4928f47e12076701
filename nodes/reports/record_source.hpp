// Where a report reads its records.
#pragma once

#include "messages/runtime/error.hpp"
#include "storage/store.hpp"

#include <string>

namespace touchline::reports {

struct record_source {
  /// Of a cluster, a running server or a stopped data directory.
  const storage::store& store;
  /// The program's name on the command line; empty in the shell.
  std::string program = {};

  /// A command as the reader would type it, for a hint.
  std::string command(const std::string& words) const {
    return '`' + (program.empty() ? words : program + ' ' + words) + '`';
  }
};

/// UNAVAILABLE if a retry can help, and otherwise STORAGE_FAILED.
inline tl::unexpected<refusal> read_failure(const storage::storage_error& why) {
  return tl::unexpected{refusal{
    why.code == storage::error_code::closed ? UNAVAILABLE : STORAGE_FAILED, why.text + '.'}};
}

} // namespace touchline::reports
