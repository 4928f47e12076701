// What a data directory says of itself in table meta.
#pragma once

#include <string_view>

namespace touchline::cluster {

/// The name of the application that it belongs to. Releases before 0.3.0 did not write it.
inline constexpr std::string_view application_row = "application";

/// The node that it belongs to: "ID/INCARNATION".
inline constexpr std::string_view node_row = "node";

/// With how many partitions it was created.
inline constexpr std::string_view partitions_row = "partitions";

/// The map of the cluster that the node saw last, to know the others after a start.
inline constexpr std::string_view map_row = "cluster-map";

} // namespace touchline::cluster
