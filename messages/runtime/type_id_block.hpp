// Registers hand-written blocks of CAF type ids, which lie below those of the catalogue.
#pragma once

#include "messages/runtime/message_type.hpp"

#include <caf/init_global_meta_objects.hpp>

namespace touchline {

/// Makes the types of these blocks known to CAF. A block that reaches into the catalogue's ids does
/// not compile.
template <class... Blocks>
void register_type_id_blocks() {
  static_assert(
    ((Blocks::end <= before_first_message_id) && ...),
    "This block collides with the catalogue's type ids: raise before_first_message_id.");
  (caf::init_global_meta_objects<Blocks>(), ...);
}

} // namespace touchline
