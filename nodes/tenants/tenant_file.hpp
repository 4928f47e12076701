// All records of one tenant as one file: a signature, the format number, Zstandard frames that each
// follow their length, and an XXH3 checksum of everything before it. The first frame is the head,
// and the others are blocks of records.
#pragma once

#include "messages/runtime/error.hpp"
#include "messages/runtime/record.pb.h"
#include "nodes/tenants/tenant_file.pb.h"

#include <tl/expected.hpp>

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::nodes {

/// The largest file that is written or loaded. It is held in memory.
inline constexpr size_t max_tenant_file_bytes = size_t{256} << 20;

/// The most that the records of a file may take without compression.
inline constexpr uint64_t max_tenant_record_bytes = uint64_t{4} << 30;

inline constexpr int max_tenant_entities = 200'000;

/// The head without compression: it lists the entities and holds their dead letters.
inline constexpr size_t max_tenant_head_bytes = size_t{32} << 20;

/// A block takes no further record once it has this many bytes.
inline constexpr size_t tenant_block_bytes = size_t{512} << 10;

/// Whether a file may have been made up. One that this process has made from a backup never leaves
/// it, so only the process's memory limits its size.
enum class file_source : uint8_t { anybody, own_backup };

using tenant_outcome = tl::expected<void, refusal>;

/// A file whose checksum, application, revision and addresses have been checked, but not its
/// records. It refers to the bytes that it was opened from.
class tenant_file {
public:
  struct entity {
    const TenantFileHead::Entity* head = nullptr;
    std::vector<std::string_view> blocks;
  };

  static tl::expected<tenant_file, refusal> open(std::string_view bytes,
                                                 file_source source = file_source::anybody);

  const TenantFileHead& head() const noexcept { return *head_; }
  const std::vector<std::string>& tenants() const noexcept { return tenants_; }
  uint64_t checksum() const noexcept { return checksum_; }
  uint64_t records() const noexcept { return records_; }

  /// By address.
  const std::map<std::string, entity, std::less<>>& entities() const noexcept { return entities_; }

  /// Whether an entity at this address belongs to the file's tenants and was not deleted.
  bool covers(const std::string& address) const;

  /// Visits an entity's records in order, until `visit` fails. Refuses records that cannot be
  /// parsed or are not those that the head lists.
  static tenant_outcome read(const entity& from,
                             const std::function<tenant_outcome(Record&)>& visit);

private:
  tenant_file() = default;
  tenant_outcome check_origin(file_source source) const;
  tenant_outcome take_entities(const std::vector<std::string_view>& frames);

  /// On the heap, because `entities_` points into it.
  std::unique_ptr<TenantFileHead> head_;
  std::vector<std::string> tenants_;
  std::map<std::string, entity, std::less<>> entities_;
  uint64_t checksum_ = 0;
  uint64_t records_ = 0;
};

bool parse_tenant_block(std::string_view frame, TenantFileBlock& out);

/// Appends a block's frame to the frames of an entity.
void add_tenant_block(std::string& frames, const TenantFileBlock& block);

/// The file with this head and the frames of its entities, which are consumed. Sets the head's
/// application and version, and its revision if it has none.
tl::expected<std::string, refusal> make_tenant_file(TenantFileHead head,
                                                    std::vector<std::string> frames,
                                                    file_source source = file_source::anybody);

/// The refusal of a file whose checksum is right and whose content is not. `problem` is a sentence.
tl::unexpected<refusal> invalid_tenant_file(const std::string& problem);

/// The refusal of data beyond the limits above.
tl::unexpected<refusal> tenant_too_large();

} // namespace touchline::nodes
