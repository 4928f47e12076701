// Views and queries in the test kit, which has no gateway.
#pragma once

#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/header.hpp"
#include "storage/store.hpp"

#include <functional>
#include <string>
#include <vector>

namespace touchline::simulated {

/// What a query can consult in a simulation.
struct kit_query_sources {
  const storage::store& settled;
  int64_t now_ms;
  std::function<answer(const message_info&, const google::protobuf::Message&)> ask;
};

answer answer_kit_query(const message_info& info, const google::protobuf::Message& request,
                        const kit_query_sources& from);

/// Runs each view's functions twice on every entity, and reports the first that fails or differs.
void add_view_problems(const storage::store& settled, std::vector<std::string>& problems);

} // namespace touchline::simulated
