// What has to be known of each message type at run time. Its source is the only one that includes
// the whole catalogue, and makes as little code for a message as can be: it is compiled again
// whenever any of them changes.
#pragma once

#include <caf/type_id.hpp>

#include <google/protobuf/message.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

namespace touchline {

/// One line of the table.
struct message_type {
  uint32_t number = 0;
  /// For CAF: "touchline::TeamCreate".
  std::string_view name;
  /// The CAF types of `(header, M)` behind their count, as caf::type_id_list looks at them.
  std::array<caf::type_id_t, 3> with_header{};
  /// As CAF lays it out in a message.
  std::size_t padded_size = 0;
  const google::protobuf::Message* prototype = nullptr;
  void (*construct)(void* place) = nullptr;
  void (*copy)(void* place, const void* from) = nullptr;
};

/// In the order of their numbers.
std::span<const message_type> message_types();

/// messages/catalogue.proto.
const google::protobuf::FileDescriptor& catalogue_file();

} // namespace touchline
