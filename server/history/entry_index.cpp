#include "server/history/entry_index.hpp"

#include <algorithm>

namespace touchline::server {

namespace {

constexpr unsigned varint_bits = 7;
constexpr uint64_t varint_more = 0x80;

void pack_number(uint64_t value, std::string& out) {
  for (; value >= varint_more; value >>= varint_bits)
    out.push_back(static_cast<char>(value | varint_more));
  out.push_back(static_cast<char>(value));
}

uint64_t unpack_number(std::string_view& bytes) {
  uint64_t value = 0;
  for (unsigned shift = 0;; shift += varint_bits) {
    const uint64_t byte = static_cast<unsigned char>(bytes.front());
    bytes.remove_prefix(1);
    value |= (byte % varint_more) << shift;
    if (byte < varint_more)
      return value;
  }
}

void pack_text(std::string_view text, std::string& out) {
  pack_number(text.size(), out);
  out.append(text);
}

std::string_view unpack_text(std::string_view& bytes) {
  const auto size = unpack_number(bytes);
  const auto text = bytes.substr(0, size);
  bytes.remove_prefix(size);
  return text;
}

void unpack_message(std::string_view& bytes, google::protobuf::Message& out) {
  const auto text = unpack_text(bytes);
  out.ParseFromArray(text.data(), static_cast<int>(text.size()));
}

} // namespace

entry_group group_of_entry(const history_entry& entry) {
  return {kind_of_entry(entry), entry.leagues};
}

void entry_index::pack_value(const history_value& value, std::string& out) {
  if (!value)
    return pack_number(0, out);
  const auto* type = value->GetDescriptor();
  auto known = std::ranges::find(prototypes_, type, &google::protobuf::Message::GetDescriptor);
  if (known == prototypes_.end())
    known = prototypes_.insert(
      known, google::protobuf::MessageFactory::generated_factory()->GetPrototype(type));
  pack_number(static_cast<uint64_t>(known - prototypes_.begin()) + 1, out);
  pack_text(value->SerializeAsString(), out);
}

history_value entry_index::unpack_value(std::string_view& bytes) const {
  const auto type = unpack_number(bytes);
  if (type == 0)
    return nullptr;
  std::shared_ptr<google::protobuf::Message> value{prototypes_[type - 1]->New()};
  unpack_message(bytes, *value);
  return value;
}

void entry_index::add(const history_entry& entry, const entry_group& group) {
  std::string out;
  pack_number(entry.serial, out);
  pack_number(static_cast<uint64_t>(entry.handled_ms), out);
  pack_number(entry.cause.message(), out);
  pack_text(entry.cause.from(), out);
  pack_text(entry.cause.by().SerializeAsString(), out);
  pack_text(entry.reason, out);
  pack_number(entry.leagues.size(), out);
  for (const auto& league : entry.leagues)
    pack_text(league, out);
  for (const auto& fact : entry.facts) {
    pack_number(static_cast<uint64_t>(fact.kind), out);
    pack_value(fact.before, out);
    pack_value(fact.after, out);
    for (const auto* text : {&fact.team, &fact.key, &fact.reason})
      pack_text(*text, out);
    for (const auto flag : {fact.has_private_reason, fact.is_in_cup, fact.is_consequence})
      pack_number(flag ? 1 : 0, out);
    if (names_.empty() || names_.back() != fact.names)
      names_.push_back(fact.names);
    pack_number(names_.size() - 1, out);
    pack_number(fact.stage, out);
    if (fact.stage > 0) {
      pack_number(rounds_.size(), out);
      rounds_.push_back(fact.round);
    }
  }
  out.shrink_to_fit();
  bytes_ += (2 * sizeof(packed_entry)) + entry.id.size() + out.size();
  auto& entries = groups_[group];
  // Only a clock that was set back puts an entry anywhere but at the end.
  entries.insert(std::ranges::upper_bound(entries, entry.id, {}, &packed_entry::id),
                 {entry.id, entry.position, entry.mark, std::move(out)});
}

history_entry entry_index::unpack(const packed_entry& packed) const {
  std::string_view bytes = packed.bytes;
  history_entry entry;
  entry.id = packed.id;
  entry.position = packed.position;
  entry.mark = packed.mark;
  entry.serial = unpack_number(bytes);
  entry.handled_ms = static_cast<int64_t>(unpack_number(bytes));
  entry.cause.set_message(static_cast<uint32_t>(unpack_number(bytes)));
  entry.cause.set_from(std::string{unpack_text(bytes)});
  unpack_message(bytes, *entry.cause.mutable_by());
  entry.reason = unpack_text(bytes);
  entry.leagues.resize(unpack_number(bytes));
  for (auto& league : entry.leagues)
    league = unpack_text(bytes);
  while (!bytes.empty()) {
    auto& fact = entry.facts.emplace_back();
    fact.kind = static_cast<HistoryEntry::Kind>(unpack_number(bytes));
    fact.before = unpack_value(bytes);
    fact.after = unpack_value(bytes);
    for (auto* text : {&fact.team, &fact.key, &fact.reason})
      *text = unpack_text(bytes);
    for (auto* flag : {&fact.has_private_reason, &fact.is_in_cup, &fact.is_consequence})
      *flag = unpack_number(bytes) != 0;
    fact.names = names_[unpack_number(bytes)];
    fact.stage = static_cast<uint32_t>(unpack_number(bytes));
    if (fact.stage > 0)
      fact.round = rounds_[unpack_number(bytes)];
  }
  return entry;
}

} // namespace touchline::server
