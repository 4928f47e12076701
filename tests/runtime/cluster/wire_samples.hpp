// One of everything that the nodes of 0.1.0 say to each other, with a value in every field. This
// file compiles with the source of 0.1.0 as well: tests/data/wire/README.md says how what that
// makes of it was recorded.
#pragma once

#include "messages/runtime/catalogue.hpp"
#include "nodes/cluster/cluster.pb.h"
#include "nodes/cluster/peers/wire.hpp"
#include "nodes/consensus/message.hpp"

#include <caf/actor_system.hpp>
#include <caf/binary_serializer.hpp>

#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::testing {

inline std::string in_hex(std::string_view bytes) {
  constexpr std::string_view digits = "0123456789abcdef";
  std::string out;
  for (auto byte : bytes) {
    const auto x = static_cast<unsigned char>(byte);
    out += digits[x >> 4];
    out += digits[x & 0xf];
  }
  return out;
}

template <class T>
std::string wire_bytes_of(caf::actor_system& system, const T& x) {
  caf::byte_buffer bytes;
  caf::binary_serializer sink{system, bytes};
  return sink.apply(x) ? std::string{reinterpret_cast<const char*>(bytes.data()), bytes.size()}
                       : "cannot be written";
}

/// What the members of a group say to each other, one of each kind.
inline std::vector<std::string> consensus_samples() {
  using namespace consensus;
  auto text = [](const char* x) { return std::make_shared<const std::string>(x); };
  const std::vector<server> members{{server_id_of(1, 7), server_role::voter},
                                    {server_id_of(2, 8), server_role::voter},
                                    {server_id_of(3, 9), server_role::standby}};
  const auto change = newborn_group(members).entries.front().data;
  const auto zeros = std::make_shared<const std::string>(8, '\0');
  const std::vector<message> all{
    {2, 1, 5, 0,
     append_entries{3,
                    4,
                    2,
                    {{4, entry_type::change, change},
                     {5, entry_type::command, text("a batch")},
                     {5, entry_type::barrier, zeros}}}},
    {2, 1, 5, 0, append_result{3, 9, 1, 2}},
    {2, 1, 5, 2, vote_request{9, 4, true, false}},
    {2, 1, 5, 1, vote_result{true, false, 1, 2}},
    {2, 1, 5, 0, install_snapshot{{9, 4, {1, members}}}},
    {2, 1, 5, 0, timeout_now{9, 4}},
  };
  std::vector<std::string> out;
  for (auto& x : all)
    out.push_back(encode(x));
  return out;
}

inline cluster::ClusterMap map_sample() {
  cluster::ClusterMap map;
  map.set_version(3);
  map.set_cluster("trial");
  map.set_replicas(3);
  auto& node = *map.add_node();
  node.set_id(2);
  node.set_incarnation(7);
  node.set_host("127.0.0.1");
  node.set_port(7402);
  node.set_state(cluster::DRAINING);
  node.set_hosts(true);
  node.set_version("0.1.0");
  map.add_placement()->add_node(2);
  map.set_identity_key("key");
  map.set_birth(5);
  map.add_removed(11);
  return map;
}

inline std::vector<std::string> request_samples() {
  std::vector<cluster::Request> all(6);
  auto& content = *all[0].mutable_partition();
  content.set_partition(3);
  content.mutable_content()->set_cursor("cursor");
  content.mutable_content()->set_term(5);
  all[1].mutable_partition()->set_partition(3);
  all[1].mutable_partition()->set_members(true);
  all[2].set_status(true);
  *all[3].mutable_join()->mutable_node() = map_sample().node(0);
  all[4].mutable_change()->set_node(2);
  all[4].mutable_change()->set_wish(cluster::ChangeNode::REMOVE);
  all[4].set_forwarded(true);
  all[5].mutable_partition()->mutable_transfer()->set_to(2);
  std::vector<std::string> out;
  for (auto& x : all)
    out.push_back(x.SerializeAsString());
  return out;
}

inline std::vector<std::string> reply_samples() {
  std::vector<cluster::Reply> all(4);
  auto& piece = *all[0].mutable_content();
  piece.set_operations("operations");
  piece.set_cursor("cursor");
  piece.set_at_end(true);
  piece.set_applied(9);
  auto& members = *all[1].mutable_members();
  members.set_partition(3);
  members.set_role("leader");
  members.set_term(5);
  members.set_leader(2);
  members.add_voters(1);
  members.add_standbys(3);
  *all[2].mutable_map() = map_sample();
  all[3].set_code(UNAVAILABLE);
  all[3].set_text("Ask again.");
  std::vector<std::string> out;
  for (auto& x : all)
    out.push_back(x.SerializeAsString());
  return out;
}

inline cluster::wire_batch batch_sample() {
  cluster::wire_batch x;
  x.number = 1;
  for (auto& bytes : consensus_samples())
    x.consensus.push_back({3, 2, bytes});
  x.messages.push_back({{}, 5, "body"});
  auto& head = x.messages[0].head;
  head.to = "team-manager/a";
  head.from = "team/a/b";
  head.sequence = 65'537;
  head.previous = 65'536;
  head.id = "id";
  head.correlation = "flow";
  head.causation = "cause";
  head.time_ms = 1'700'000'000'000;
  head.deadline_ms = 1'700'000'030'000;
  head.traceparent = "00-trace-span-01";
  head.dead_letter = "team/a/b@7";
  head.request = 4;
  x.answers.push_back({"id", CONFLICT, "text", "body", 6, true, 7});
  x.acknowledgements.push_back({"team/a/b", "team-manager/a", 65'537});
  for (auto& bytes : request_samples())
    x.requests.push_back({x.requests.size() + 1, bytes});
  for (auto& bytes : reply_samples())
    x.replies.push_back({x.replies.size() + 1, bytes});
  cluster::News news;
  auto& leader = *news.add_leader();
  leader.set_partition(3);
  leader.set_term(5);
  leader.set_node(2);
  *news.mutable_map() = map_sample();
  news.set_map_version(3);
  news.set_leaving(true);
  x.news = news.SerializeAsString();
  return x;
}

/// By name, in hexadecimal numbers; and the numbers by which CAF names the types.
inline std::map<std::string, std::string> wire_samples(caf::actor_system& system) {
  return {
    {"types", std::to_string(caf::type_id_v<cluster::wire_hello>) + ','
                + std::to_string(caf::type_id_v<cluster::wire_welcome>) + ','
                + std::to_string(caf::type_id_v<cluster::wire_batch>) + ','
                + std::to_string(caf::type_id_v<cluster::wire_receipt>)},
    {"hello", in_hex(wire_bytes_of(system, cluster::wire_hello{2, "0.1.0", "trial", 2, 7, 12,
                                                               5'000'000'001, nullptr}))},
    {"welcome", in_hex(wire_bytes_of(system, cluster::wire_welcome{"no", "0.1.0", "trial", 2, 7, 12,
                                                                   5'000'000'001, nullptr}))},
    {"batch", in_hex(wire_bytes_of(system, batch_sample()))},
    {"receipt", in_hex(wire_bytes_of(system, cluster::wire_receipt{9}))},
  };
}

} // namespace touchline::testing
