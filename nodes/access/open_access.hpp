// Opens what a command works on, as its options say.
#pragma once

#include "nodes/access/common_options.hpp"
#include "nodes/access/league_access.hpp"
#include "storage/lmdb/lmdb_store.hpp"

#include <cstdint>
#include <memory>
#include <string>

namespace touchline::nodes {

/// Starts a node on the data directory of the options or, with `--connect`, connects to the
/// cluster, on behalf of the holder of the token in TOUCHLINE_TOKEN or else of the certificate.
/// When another process works on the directory and has a door, connects to that. `has_door`: the
/// node that is started lets others in. One sentence why not.
tl::expected<std::unique_ptr<league_access>, refusal> open_access(const common_options& options,
                                                                  bool has_door = false);

/// Like `open_access`, but fails instead of creating a data directory.
tl::expected<std::unique_ptr<league_access>, refusal> open_existing(const common_options& options);

/// Opens the data directory of a configuration for reading. Fails if it is missing, in use, damaged
/// or another application's.
tl::expected<std::unique_ptr<storage::lmdb_store>, std::string> open_data_directory(
  const configuration& config);

/// What a command that only reads is about to read.
enum class expected_reads : uint8_t { some, all_states, all_records };

/// What is committed, for commands that only read: a data directory that must exist (see
/// cluster::with_logs), the store of the process that works on it, or that of a cluster. One
/// sentence why not.
tl::expected<std::shared_ptr<const storage::store>, std::string> open_records(
  const common_options& options, expected_reads expected = expected_reads::some);

} // namespace touchline::nodes
