// In release 0.1.0, an account.update without `suspended` lifts a suspension. Later releases leave
// the suspension as it is.
//
// This can go when nodes and programs of 0.1.0 can no longer connect.
#pragma once

namespace google::protobuf {
class Message;
} // namespace google::protobuf

namespace touchline::cluster {

/// Makes an account.update from release 0.1.0 say what it means. Other messages stay as they are.
void complete_old_account_update(google::protobuf::Message& body);

/// Whether a node of release 0.1.0 would misread this message as lifting a suspension.
bool would_lift_suspension(const google::protobuf::Message& body);

} // namespace touchline::cluster
