#include "messages/runtime/parsed_message.hpp"

#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/codec.hpp"

#include <google/protobuf/message.h>

#include <new>
#include <utility>

namespace touchline {

std::optional<parsed_message> parsed_message::parse(uint32_t number, std::string_view bytes) {
  const auto* info = catalogue_data::find(number);
  if (!info)
    return std::nullopt;
  parsed_message out{to_caf_message({}, number, *info->type.prototype)};
  if (!out.body().ParseFromArray(bytes.data(), static_cast<int>(bytes.size())))
    return std::nullopt;
  return out;
}

google::protobuf::Message& parsed_message::body() {
  void* place = content_.data().at(1);
  return *std::launder(static_cast<google::protobuf::Message*>(place));
}

caf::message parsed_message::with_header(header head) && {
  content_.get_mutable_as<header>(0) = std::move(head);
  return std::move(content_);
}

} // namespace touchline
