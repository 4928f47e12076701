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

/// The state of the node's clock. Releases before 0.4.0 neither read nor write it.
inline constexpr std::string_view clock_row = "clock";

/// The numbers of the newest purges of the node's own files, and of the data that it has set aside.
inline constexpr std::string_view purged_row = "purged";
inline constexpr std::string_view purged_aside_row = "purged-aside";

} // namespace touchline::cluster
