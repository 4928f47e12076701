#include "messages/runtime/message_table.hpp"

#include "messages/catalogue.pb.h"
#include "messages/catalogue_types.hpp"
#include "messages/runtime/header.hpp"

#include <caf/detail/padded_size.hpp>

namespace touchline {

namespace {

template <class Message>
void construct(void* place) {
  new (place) Message;
}

template <class Message>
void copy(void* place, const void* from) {
  new (place) Message(*static_cast<const Message*>(from));
}

template <class... Messages>
std::array<message_type, sizeof...(Messages)> table_of(message_list<Messages...> /*all*/) {
  return {{{number_of<Messages>,
            {caf::type_name_v<Messages>.data(), caf::type_name_v<Messages>.size()},
            {2, caf::type_id_v<header>, caf::type_id_v<Messages>},
            caf::detail::padded_size_v<Messages>,
            &Messages::default_instance(),
            construct<Messages>,
            copy<Messages>}...}};
}

} // namespace

std::span<const message_type> message_types() {
  static const auto all = table_of(catalogue_messages{});
  return all;
}

const google::protobuf::FileDescriptor& catalogue_file() {
  return *Catalogue::descriptor()->file();
}

} // namespace touchline
