// Values that are kept elsewhere, put into CAF's registry under the prefix "touchline".
#pragma once

#include <caf/fwd.hpp>

#include <cstdint>
#include <string>
#include <string_view>

namespace touchline::storage {
struct writer_statistics;
} // namespace touchline::storage

namespace touchline::nodes {

/// Sets a gauge.
void show_gauge(caf::actor_system& system, std::string_view name, std::string_view help,
                uint64_t value);

/// Sets the gauge of a partition.
void show_gauge(caf::actor_system& system, uint32_t partition, std::string_view name,
                std::string_view help, uint64_t value);

/// Sets how many troubles of a kind there are (see nodes/cluster/health/troubles.hpp).
void show_trouble(caf::actor_system& system, std::string_view kind, int64_t count);

/// Lets a counter grow to a value. For one thread at a time.
void show_total(caf::actor_system& system, std::string_view name, std::string_view help,
                uint64_t value);

/// What a node's writer has done. For one thread at a time.
void show_writer(caf::actor_system& system, const storage::writer_statistics& x);

} // namespace touchline::nodes
