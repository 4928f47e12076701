#include "nodes/tenants/erased_tenant_file.hpp"

#include "actors/runtime/partitions/storage_refusal.hpp"
#include "actors/runtime/time/clock.hpp"
#include "messages/runtime/pseudonym.hpp"
#include "nodes/backup/erasure/erased_records.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace touchline::nodes {

namespace {

/// Gives one block at a time.
class file_records final : public league_records {
public:
  explicit file_records(const tenant_file& file)
    : file_{file},
      next_{file.entities().begin()},
      letters_{file.entities().begin()} {}

  tl::expected<bool, std::string> next_entity(std::string& address) override {
    if (next_ == file_.entities().end())
      return false;
    address = next_->first;
    entity_ = &next_->second;
    position_ = entity_->head->first();
    block_ = 0;
    ++next_;
    return true;
  }

  tl::expected<bool, std::string> next_records(BackupEntity& out) override {
    if (block_ == entity_->blocks.size())
      return false;
    TenantFileBlock block;
    if (!parse_tenant_block(entity_->blocks[block_++], block))
      return tl::unexpected{"The records of " + entity_->head->address() + " cannot be read."};
    out.set_first(position_);
    position_ += static_cast<uint64_t>(block.record_size());
    out.set_last(position_ - 1);
    out.mutable_record()->Swap(block.mutable_record());
    return true;
  }

  /// The id has no position, but names the entity.
  tl::expected<bool, std::string> next_letter(BackupLetter& out) override {
    for (; letters_ != file_.entities().end(); ++letters_, letter_ = 0) {
      if (const auto& head = *letters_->second.head; letter_ < head.dead_letter_size()) {
        out.set_id(head.address() + '@');
        out.set_letter(head.dead_letter(letter_++));
        return true;
      }
    }
    return false;
  }

private:
  using entity_iterator = std::map<std::string, tenant_file::entity, std::less<>>::const_iterator;

  const tenant_file& file_;
  entity_iterator next_;
  const tenant_file::entity* entity_ = nullptr;
  size_t block_ = 0;
  uint64_t position_ = 0;
  entity_iterator letters_;
  int letter_ = 0;
};

/// Fills `head` and `frames`, leaving out the entities in `dropped`. Adds new pseudonyms to those.
tl::expected<void, std::string> copy_file_records(const tenant_file& file, league_records& from,
                                                  std::set<std::string>& dropped,
                                                  TenantFileHead& head,
                                                  std::vector<std::string>& frames) {
  std::map<std::string, TenantFileHead::Entity*> by_letter_id;
  for (std::string address; from.next_entity(address).value_or(false);) {
    if (!file.entities().contains(address))
      dropped.insert(address);
    if (dropped.contains(address))
      continue;
    auto& entity = *head.add_entity();
    entity = *file.entities().at(address).head;
    entity.clear_dead_letter();
    by_letter_id[address + '@'] = &entity;
    frames.emplace_back();
    for (uint32_t i = 0; i < entity.blocks(); ++i) {
      BackupEntity part;
      if (const auto read = from.next_records(part); !read)
        return tl::unexpected{read.error()};
      TenantFileBlock block;
      block.mutable_record()->Swap(part.mutable_record());
      add_tenant_block(frames.back(), block);
    }
  }
  for (BackupLetter letter; from.next_letter(letter).value_or(false);)
    if (const auto at = by_letter_id.find(letter.id()); at != by_letter_id.end())
      at->second->add_dead_letter(letter.letter());
  return {};
}

} // namespace

tl::expected<erasure_list, refusal> erasures_since(const tenant_file& file,
                                                   const storage::store& cluster) {
  auto erasures = read_dated_erasures(cluster);
  if (!erasures)
    return tl::unexpected{actors::to_refusal(erasures.error())};
  // A file that is dated in the future may be older than any erasure.
  const auto is_misdated = is_future_dated(file.head().time_ms(), actors::system_clock().now_ms());
  std::erase_if(*erasures, [&](const auto& x) {
    return (!is_misdated && x.second.rewritten_ms < file.head().time_ms())
           || std::ranges::count(file.tenants(), x.second.erasure.tenant()) == 0;
  });
  return std::move(*erasures);
}

tl::expected<std::string, refusal> erase_from_file(const tenant_file& file,
                                                   const erasure_list& erasures,
                                                   const std::function<bool()>& stop) {
  auto head = file.head();
  head.clear_entity();
  std::set<std::string> dropped{head.deleted().begin(), head.deleted().end()};
  for (const auto& [id, x] : erasures) {
    dropped.insert(x.erasure.entities().begin(), x.erasure.entities().end());
    for (const auto& person : x.erasure.subject().person_ids())
      if (is_pseudonym(person))
        dropped.insert(account_address(person));
  }
  const auto open = [&file]() -> opened_records { return std::make_unique<file_records>(file); };
  std::vector<std::string> frames;
  const auto copied = open_erased(open, erasures, stop).and_then([&](const auto& from) {
    return copy_file_records(file, *from, dropped, head, frames);
  });
  if (!copied)
    return tl::unexpected{refusal{UNAVAILABLE, copied.error()}};
  head.mutable_deleted()->Assign(dropped.begin(), dropped.end());
  return make_tenant_file(std::move(head), std::move(frames), file_source::own_backup);
}

} // namespace touchline::nodes
