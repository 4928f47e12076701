#include "messages/league/privacy/query_subject.hpp"

#include "messages/league/pyramid.hpp"
#include "messages/runtime/access_policy.hpp"

namespace touchline {

bool is_in_route(const message_info& info, const std::string& field) {
  return info.http.empty() ? info.descriptor->FindFieldByName(field) != nullptr
                           : info.http.find('{' + field + '}') != std::string::npos;
}

std::string query_address(const message_info& info, const google::protobuf::Message& body) {
  if (is_in_route(info, "pyramid"))
    return "site/" + text_field(body, "pyramid");
  if (!is_in_route(info, "league"))
    return {};
  const auto league = text_field(body, "league");
  return is_in_route(info, "season") ? "stats-manager/" + league + '/' + text_field(body, "season")
                                     : "site/" + std::string{pyramid_of(league)};
}

} // namespace touchline
