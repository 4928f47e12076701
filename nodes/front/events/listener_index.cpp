#include "nodes/front/events/listener_index.hpp"

#include "storage/limits.hpp"
#include "storage/varint.hpp"

#include <algorithm>

namespace touchline::front {

namespace {

/// Protobuf itself refuses messages that are nested more deeply.
constexpr int max_nesting = 100;

enum class field_encoding : uint8_t { varint = 0, fixed64 = 1, bytes = 2, fixed32 = 5 };

void add_key_parts(std::string_view text, std::vector<std::string_view>& out) {
  while (!text.empty()) {
    const auto part = text.substr(0, text.find('/'));
    out.push_back(part);
    text.remove_prefix(std::min(part.size() + 1, text.size()));
  }
}

/// The wire format does not tell texts from nested messages, so each is taken for both. That may
/// find too many keys, but never too few.
void add_keys_in(std::string_view message, int depth, std::vector<std::string_view>& out) {
  constexpr uint64_t encoding_mask = 7;
  while (const auto tag = storage::take_varint(message)) {
    const auto encoding = static_cast<field_encoding>(*tag & encoding_mask);
    if (encoding == field_encoding::varint) {
      storage::take_varint(message);
    } else if (encoding == field_encoding::fixed64) {
      storage::take_bytes(message, sizeof(uint64_t));
    } else if (encoding == field_encoding::fixed32) {
      storage::take_bytes(message, sizeof(uint32_t));
    } else {
      const auto bytes = storage::take_bytes(message, storage::take_varint(message));
      if (encoding != field_encoding::bytes || !bytes)
        return;
      if (bytes->size() <= storage::max_address_bytes)
        add_key_parts(*bytes, out);
      if (depth < max_nesting)
        add_keys_in(*bytes, depth + 1, out);
    }
  }
}

} // namespace

std::string key_of_filter(const nodes::event_filter& filter) {
  const auto names_one_entity = filter.entity.find('/') != std::string::npos;
  return names_one_entity || filter.mentions.empty() ? filter.entity : *filter.mentions.begin();
}

std::vector<std::string_view> keys_of_record(std::string_view address, std::string_view record) {
  std::vector<std::string_view> out{{}, address};
  add_key_parts(address, out);
  add_keys_in(record, 0, out);
  std::ranges::sort(out);
  out.erase(std::unique(out.begin(), out.end()), out.end());
  return out;
}

void listener_index::add(const std::string& key, uint64_t listener) {
  by_key_[key].insert(listener);
}

void listener_index::remove(const std::string& key, uint64_t listener) {
  const auto at = by_key_.find(key);
  if (at != by_key_.end() && at->second.erase(listener) > 0 && at->second.empty())
    by_key_.erase(at);
}

std::vector<uint64_t> listener_index::find(const std::vector<std::string_view>& keys) const {
  std::vector<uint64_t> out;
  for (const auto key : keys)
    if (const auto at = by_key_.find(key); at != by_key_.end())
      out.insert(out.end(), at->second.begin(), at->second.end());
  return out;
}

} // namespace touchline::front
