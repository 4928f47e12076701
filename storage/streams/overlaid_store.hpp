// A store as it would be after some more transactions, which are not written.
#pragma once

#include "storage/streams/ordered_operations.hpp"
#include "storage/streams/ordered_store.hpp"

#include <array>
#include <map>
#include <memory>
#include <optional>
#include <string>

namespace touchline::storage {

/// What `below` has, with what is committed here over it: in memory, and gone with this object.
/// `below` must not change. Logs are read from `below` alone. Not thread safe while it is written.
class overlaid_store final : public ordered_store {
public:
  explicit overlaid_store(std::shared_ptr<const ordered_store> below) : below_(std::move(below)) {}

  /// Takes appends as they are: they come from a log, in the order in which they were decided.
  result<void> commit(std::span<const write_batch> batches) override;

  result<read_progress> read_log(std::string_view group, std::uint64_t from,
                                 const read_limits& limits,
                                 const record_visitor& visit) const override {
    return below_->read_log(group, from, limits, visit);
  }
  result<std::optional<log_range>> log_bounds(std::string_view group) const override {
    return below_->log_bounds(group);
  }
  result<std::vector<std::string>> groups() const override;

protected:
  result<std::optional<std::string>> get(table where, std::string_view key) const override;
  result<void> scan(table where, scan_step begin, const scan_visitor& visit) const override;
  result<void> find_recent_flow(std::string_view id, std::size_t limit,
                                std::vector<record_range>& out) const override;
  std::string place() const override { return below_->place(); }

private:
  /// Nothing for what was erased.
  using changes = std::map<std::string, std::optional<std::string>, std::less<>>;
  using entry = std::pair<std::string, std::string>;

  const changes& in(table where) const { return tables_[static_cast<std::size_t>(where)]; }
  result<std::optional<entry>> entry_below(table where, const scan_step& to) const;
  result<std::optional<entry>> entry_from(table where, std::string key) const;
  result<std::optional<entry>> entry_before(table where, std::string key) const;

  const std::shared_ptr<const ordered_store> below_;
  std::array<changes, data_tables.size() + 1> tables_;
  ordered_operations operations_;
};

} // namespace touchline::storage
