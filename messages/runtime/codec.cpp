#include "messages/runtime/codec.hpp"

#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/inspect_protobuf.hpp"
#include "messages/runtime/message_type.hpp"
#include "messages/runtime/parsed_message.hpp"

#include <caf/binary_deserializer.hpp>
#include <caf/binary_serializer.hpp>
#include <caf/deserializer.hpp>
#include <caf/detail/meta_object.hpp>
#include <caf/detail/stringification_inspector.hpp>
#include <caf/serializer.hpp>

#include <array>
#include <cassert>
#include <new>
#include <ranges>
#include <span>
#include <vector>

#include <google/protobuf/io/coded_stream.h>
#include <google/protobuf/io/zero_copy_stream_impl_lite.h>
#include <xxhash.h>

namespace touchline {

namespace {

/// The CAF types of `(header, M)` behind their count, as caf::type_id_list reads them.
using type_list = std::array<caf::type_id_t, 3>;

const type_list& types_with_header(uint32_t number) {
  static const auto by_number = [] {
    std::vector<type_list> out(catalogue_data::messages().back().number + 1);
    for (size_t i = 0; i < out.size(); ++i)
      out[i]
        = {2, caf::type_id_v<header>, static_cast<caf::type_id_t>(before_first_message_id + i)};
    return out;
  }();
  return by_number[number];
}

/// Null for a number that no message has.
const detail::message_type* find_type(uint32_t number) {
  const auto* info = catalogue_data::find(number);
  return info ? &info->type : nullptr;
}

/// The size of a message as CAF lays it out.
size_t padded(size_t size) {
  constexpr auto unit = alignof(std::max_align_t);
  return (size + unit - 1) / unit * unit;
}

/// A message of any type begins with Protobuf's base class, so that one function serves all.
google::protobuf::Message& body_at(void* place) {
  return *std::launder(static_cast<google::protobuf::Message*>(place));
}

const google::protobuf::Message& body_at(const void* place) {
  return *std::launder(static_cast<const google::protobuf::Message*>(place));
}

template <class Inspector, class Place>
bool inspect_at(Inspector& f, Place* place) {
  return inspect_bytes(f, body_at(place));
}

void destroy_at_place(void* place) noexcept {
  std::destroy_at(&body_at(place));
}

void stringify_at(std::string& out, const void* place) {
  caf::detail::stringification_inspector f{out};
  static_cast<void>(inspect_at(f, place));
}

caf::message make_message(header&& head, const message_info& info,
                          const google::protobuf::Message& body) {
  assert(typeid(body) == typeid(*info.type.prototype));
  auto data = caf::detail::message_data::make_uninitialized(
    caf::type_id_list{types_with_header(info.number).data()});
  info.type.copy(data->stepwise_init(data->storage(), std::move(head)), &body);
  data->inc_constructed_elements();
  return caf::message{caf::message::data_ptr{data.release(), false}};
}

/// `into` has the size that `x.ByteSizeLong()` has just returned.
void write_stable(const google::protobuf::Message& x, std::span<char> into) {
  google::protobuf::io::ArrayOutputStream stream{into.data(), static_cast<int>(into.size())};
  google::protobuf::io::CodedOutputStream coded{&stream};
  coded.SetSerializationDeterministic(true);
  x.SerializeWithCachedSizes(&coded);
}

} // namespace

void register_catalogue_types() {
  // The last one first, so that CAF's table grows once.
  for (const auto& info : catalogue_data::messages() | std::views::reverse) {
    const auto& type = info.type;
    const auto& name = info.descriptor->full_name();
    assert(dynamic_cast<const void*>(type.prototype) == type.prototype);
    const caf::detail::meta_object meta{{name.data(), name.size()},
                                        padded(type.size),
                                        destroy_at_place,
                                        type.construct,
                                        type.copy,
                                        inspect_at<caf::binary_serializer, const void>,
                                        inspect_at<caf::binary_deserializer, void>,
                                        inspect_at<caf::serializer, const void>,
                                        inspect_at<caf::deserializer, void>,
                                        stringify_at};
    caf::detail::set_global_meta_objects(types_with_header(info.number).back(), {&meta, 1});
  }
}

std::unique_ptr<google::protobuf::Message> parse_message(uint32_t number, std::string_view bytes) {
  const auto* type = find_type(number);
  if (!type)
    return nullptr;
  std::unique_ptr<google::protobuf::Message> result{type->prototype->New()};
  if (!result->ParseFromArray(bytes.data(), static_cast<int>(bytes.size())))
    return nullptr;
  return result;
}

caf::message to_caf_message(header head, uint32_t number, const google::protobuf::Message& body) {
  return make_message(std::move(head), *catalogue_data::find(number), body);
}

std::optional<parsed_message> parsed_message::parse(const message_info& info,
                                                    std::string_view bytes) {
  parsed_message out{make_message({}, info, *info.type.prototype)};
  if (!out.body().ParseFromArray(bytes.data(), static_cast<int>(bytes.size())))
    return std::nullopt;
  return out;
}

google::protobuf::Message& parsed_message::body() {
  return body_at(content_.data().at(1));
}

caf::message parsed_message::with_header(header head) && {
  content_.get_mutable_as<header>(0) = std::move(head);
  return std::move(content_);
}

std::string stable_bytes(const google::protobuf::Message& x) {
  std::string out(x.ByteSizeLong(), '\0');
  write_stable(x, out);
  return out;
}

uint64_t content_hash(uint32_t number, const google::protobuf::Message& body) {
  // Most commands fit, and need no allocation.
  constexpr size_t small_bytes = 1'024;
  std::array<char, small_bytes> small; // NOLINT(cppcoreguidelines-pro-type-member-init)
  const auto size = body.ByteSizeLong();
  std::string large(size > small.size() ? size : 0, '\0');
  const std::span bytes{large.empty() ? small.data() : large.data(), size};
  write_stable(body, bytes);
  return XXH3_64bits_withSeed(bytes.data(), bytes.size(), number);
}

uint32_t number_of_message(const caf::message& x) {
  auto types_in = x.types();
  if (types_in.size() != 2 || types_in[0] != caf::type_id_v<header>)
    return 0;
  auto id = types_in[1];
  auto number = id > before_first_message_id ? uint32_t{id} - before_first_message_id : 0;
  return find_type(number) ? number : 0;
}

const google::protobuf::Message* body_of_message(const caf::message& x) {
  return number_of_message(x) == 0 ? nullptr : &body_at(x.cdata().at(1));
}

} // namespace touchline
