#include "nodes/erasure/stored_tenant.hpp"

#include "messages/runtime/access_policy.hpp"
#include "nodes/erasure/text_scanner.hpp"
#include "nodes/records/tenant_addresses.hpp"

#include <set>
#include <utility>

namespace touchline::nodes {

namespace {

constexpr size_t rows_per_page = 1'024;

/// In a cluster, scanning this many addresses takes fewer requests than asking every partition
/// about every kind of entity.
constexpr size_t max_scanned_entities = 8'192;

/// Visits the rows of a list that the store returns in pages.
template <class Read, class Key, class Visit>
storage::result<void> visit_pages(const Read& read, const Key& key_of, const Visit& visit) {
  for (std::string after;;) {
    auto page = read(after);
    if (!page)
      return tl::unexpected{std::move(page.error())};
    for (auto& row : *page) {
      after = std::invoke(key_of, row);
      visit(std::move(row));
    }
    if (page->size() < rows_per_page)
      return {};
  }
}

storage::result<void> add_entities_by_scan(const storage::store& from, const std::string& tenant,
                                           tenant_entities& out) {
  const auto add_stream = [&](const std::string& address) {
    if (policy().tenant_of(address) == tenant)
      out.try_emplace(address);
  };
  const auto add_tombstone = [&](storage::tombstone x) {
    if (policy().tenant_of(x.address) == tenant)
      out[x.address].tombstone = std::move(x.bytes);
  };
  return visit_pages([&](const auto& after) { return from.addresses({}, after, rows_per_page); },
                     std::identity{}, add_stream)
    .and_then([&] {
      return visit_pages([&](const auto& after) { return from.tombstones(after, rows_per_page); },
                         &storage::tombstone::address, add_tombstone);
    });
}

storage::result<void> add_entities_of(const storage::store& from, const std::string& tenant,
                                      tenant_entities& out) {
  const auto first = from.addresses({}, {}, max_scanned_entities);
  if (!first)
    return tl::unexpected{first.error()};
  // Entities without a tenant have no common prefix.
  if (tenant.empty() || first->size() < max_scanned_entities)
    return add_entities_by_scan(from, tenant, out);
  const auto addresses = addresses_of_tenant(from, tenant);
  const auto deleted = tombstones_of_tenant(from, tenant);
  if (!addresses || !deleted)
    return tl::unexpected{!addresses ? addresses.error() : deleted.error()};
  for (const auto& address : *addresses)
    out.try_emplace(address);
  for (const auto& [address, position] : *deleted) {
    const auto stored = from.read_tombstone(address);
    if (!stored)
      return tl::unexpected{stored.error()};
    out[address].tombstone = stored->value_or(storage::tombstone{}).bytes;
  }
  return {};
}

} // namespace

storage::result<tenant_entities> entities_of_tenant(const storage::store& from,
                                                    const std::string& tenant) {
  tenant_entities out;
  const auto add_letter = [&out](storage::dead_letter letter) {
    if (const auto at = out.find(letter.id.substr(0, letter.id.rfind('@'))); at != out.end())
      at->second.dead_letters.push_back(std::move(letter.bytes));
  };
  return add_entities_of(from, tenant, out)
    .and_then([&] {
      return visit_pages([&](const auto& after) { return from.dead_letters(after, rows_per_page); },
                         &storage::dead_letter::id, add_letter);
    })
    .map([&out] { return std::move(out); });
}

storage::result<void> read_whole_stream(const storage::store& from, const std::string& address,
                                        const storage::record_visitor& visit) {
  auto goes_on = true;
  for (storage::read_progress progress{1, false}; goes_on && !progress.at_end;) {
    const auto read = from.read_stream(address, progress.next_position, {},
                                       [&](uint64_t position, std::string_view bytes) {
                                         goes_on = visit(position, bytes);
                                         return goes_on;
                                       });
    if (!read)
      return tl::unexpected{read.error()};
    progress = *read;
  }
  return {};
}

storage::result<void> visit_entities(
  const storage::store& from, const tenant_entities& entities,
  const std::function<void(const std::string& address, const Cause& cause)>& begin,
  const actors::stored_visitor& visitor) {
  Record record;
  DeadLetter letter;
  for (const auto& entity : entities) {
    actors::record_parts parts{entity.first, visitor};
    const auto visit = [&](auto& value, std::string_view bytes) {
      if (!bytes.empty() && value.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()))) {
        begin(entity.first, value.cause());
        parts.visit(value);
      }
      return true;
    };
    visit(record, entity.second.tombstone);
    if (auto done = read_whole_stream(
          from, entity.first, [&](uint64_t, std::string_view x) { return visit(record, x); });
        !done)
      return done;
    for (const auto& bytes : entity.second.dead_letters)
      visit(letter, bytes);
  }
  return {};
}

person_sighting sighting_of(const message_part& part) {
  person_sighting sighting{part.id(), part.name(), part.group(), {}};
  part.edit([&sighting](const classified_field& field, const std::string& value) {
    if (field.personal == PERSON_DETAIL)
      sighting.details.push_back(value);
    return false;
  });
  return sighting;
}

storage::result<void> add_sightings(const storage::store& from, const tenant_entities& entities,
                                    std::set<person_sighting>& out) {
  const auto note = [&out](const message_part& part) {
    if (!part.id().empty() || !part.name().empty())
      out.insert(sighting_of(part));
    return false;
  };
  const auto wants = [](const auto& type, std::string_view bytes) {
    return scan_texts(type, bytes, [](Personal kind, auto) { return may_be_personal(kind); })
      .needs_parsing;
  };
  return visit_entities(from, entities, [](const auto&, const auto&) {},
                        {note, [](Personal, std::string&) { return false; }, wants});
}

storage::result<std::vector<person_sighting>> read_sightings(const storage::store& from,
                                                             const std::string& tenant) {
  std::set<person_sighting> found;
  return entities_of_tenant(from, tenant)
    .and_then([&](const auto& entities) { return add_sightings(from, entities, found); })
    .map([&found] { return std::vector(found.begin(), found.end()); });
}

} // namespace touchline::nodes
