// The messages about archiving that a partition receives. They never leave the process.
#pragma once

#include "storage/archive/archive_step.hpp"

#include <caf/allowed_unsafe_message_type.hpp>
#include <caf/type_id.hpp>

namespace touchline::actors {

/// Asks a partition to archive all of its records now. Answered with an `answer` when they are.
struct archive_all {};

/// The next step of a partition's archiving has been planned.
struct archiving_planned {
  storage::result<storage::archive_step> step;
};

} // namespace touchline::actors

CAF_BEGIN_TYPE_ID_BLOCK(touchline_archive, first_custom_type_id + 400)
  CAF_ADD_TYPE_ID(touchline_archive, (touchline::actors::archive_all))
  CAF_ADD_TYPE_ID(touchline_archive, (touchline::actors::archiving_planned))
CAF_END_TYPE_ID_BLOCK(touchline_archive)

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::archive_all)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::archiving_planned)
