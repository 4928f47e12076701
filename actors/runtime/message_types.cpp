#include "actors/runtime/effects/effect_messages.hpp"
#include "actors/runtime/local_messages.hpp"
#include "actors/runtime/partitions/archive_messages.hpp"
#include "actors/runtime/runtime.hpp"
#include "messages/runtime/codec.hpp"
#include "messages/runtime/type_id_block.hpp"

#include <caf/init_global_meta_objects.hpp>

#include <mutex>

namespace touchline::actors {

void register_message_types() {
  static std::once_flag once;
  std::call_once(once, [] {
    caf::core::init_global_meta_objects();
    register_type_id_blocks<caf::id_block::touchline_protocol, caf::id_block::touchline_local,
                            caf::id_block::touchline_archive, caf::id_block::touchline_rebuilding,
                            caf::id_block::touchline_effects>();
    register_catalogue_types();
  });
}

} // namespace touchline::actors
