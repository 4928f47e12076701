#include "nodes/cluster/compatibility/account_updates.hpp"

#include "messages/runtime/accounts.hpp"

namespace touchline::cluster {

void complete_old_account_update(google::protobuf::Message& body) {
  auto* update = dynamic_cast<AccountUpdate*>(&body);
  if (update && !update->has_suspended())
    update->set_suspended(false);
}

bool would_lift_suspension(const google::protobuf::Message& body) {
  const auto* update = dynamic_cast<const AccountUpdate*>(&body);
  return update && !update->has_suspended();
}

} // namespace touchline::cluster
