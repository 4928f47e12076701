// The queries that `application::list` answers from a view.
#pragma once

#include "messages/runtime/catalogue.hpp"
#include "touchline/view.hpp"

namespace touchline::nodes {

/// Why a message cannot be answered from a view; nothing if it can.
std::optional<std::string> check_view_list(const message_info& info, const std::string& name);

/// The bytes of the reply to a message that has passed that check.
tl::expected<std::string, refusal> answer_view_list(const message_info& info,
                                                    const google::protobuf::Message& request,
                                                    const std::string& name, view_reader& views);

} // namespace touchline::nodes
