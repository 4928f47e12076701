// A change of some fields of a part. In bytes a field that was left out and one that is 0 look
// alike, so the message has a `mask` of those that it means.
#pragma once

#include "messages/runtime/error.hpp"
#include "messages/runtime/text.hpp"

#include <google/protobuf/util/field_mask_util.h>
#include <tl/expected.hpp>

#include <string>

namespace touchline {

/// `before` with the fields of `sent` that the mask names; all of `sent` when it names none.
template <class Part>
tl::expected<Part, refusal> with_masked(
  Part before, const Part& sent, const google::protobuf::RepeatedPtrField<std::string>& mask) {
  using google::protobuf::util::FieldMaskUtil;
  if (mask.empty())
    return sent;
  google::protobuf::FieldMask fields;
  for (auto& name : mask) {
    if (!Part::descriptor()->FindFieldByName(name))
      return tl::unexpected{refusal{INVALID_ARGUMENT, "The mask contains " + excerpt(name)
                                                        + ", which is not a field of "
                                                        + Part::descriptor()->name() + '.'}};
    fields.add_paths(name);
  }
  FieldMaskUtil::MergeOptions how;
  how.set_replace_message_fields(true);
  how.set_replace_repeated_fields(true);
  FieldMaskUtil::MergeMessageTo(sent, fields, how, &before);
  return before;
}

} // namespace touchline
