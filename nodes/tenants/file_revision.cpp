#include "nodes/tenants/file_revision.hpp"

#include "actors/runtime/entities/entity.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/codec.hpp"
#include "messages/runtime/revision.hpp"

#include <algorithm>

namespace touchline::nodes {

uint32_t oldest_file_revision() {
  return first_revision_with({first_revision, touchline_0_3});
}

uint32_t revision_with_record(uint32_t revision, std::string_view address, const Record& record) {
  const auto* kind = actors::installed_kinds().find(kind_of(address));
  if (!kind || revision >= current_revision())
    return current_revision();
  const auto raise_for = [&revision](const google::protobuf::Message* part) {
    while (revision < current_revision()
           && (!part || !unknown_at(declared_revisions(revision), *part).empty()))
      ++revision;
  };
  raise_for(&record);
  const auto entity = kind->create();
  for (const auto& event : record.event())
    raise_for(entity->event_message(event).get());
  for (const auto& message : record.outgoing())
    raise_for(parse_message(message.message(), message.body()).get());
  if (const auto* cause = catalogue_data::find(record.cause().message()))
    revision
      = std::clamp(first_revision_with(added_in(*cause->descriptor)), revision, current_revision());
  return revision;
}

} // namespace touchline::nodes
