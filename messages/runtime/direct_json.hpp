// Messages as JSON without Protobuf's printer, which takes most of the time of a long list.
#pragma once

#include <string>

namespace google::protobuf {
class Message;
} // namespace google::protobuf

namespace touchline {

/// The same JSON value as `message_json`, several times faster. The text may differ in the order of
/// fields and in escapes. Only this function applies the options of query_options.proto.
std::string direct_json(const google::protobuf::Message& message);

/// The same text as `message_json`, except that invisible Unicode characters are not escaped.
std::string plain_json(const google::protobuf::Message& message);

} // namespace touchline
