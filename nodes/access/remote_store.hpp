// The store of a whole cluster, for reading: each read goes to the partition that has what it is
// about, each list is put together from those of all partitions.
#pragma once

#include "messages/runtime/error.hpp"
#include "nodes/access/read_ahead.hpp"
#include "nodes/access/read_channel.hpp"
#include "nodes/cluster/store_query.pb.h"
#include "nodes/records/stream_ends.hpp"
#include "storage/store.hpp"
#include "storage/streams/flow_survey.hpp"

#include <tl/expected.hpp>

#include <cstdint>
#include <memory>

namespace touchline::nodes {

/// Reads what the partitions have committed. One read sees one partition as of one moment; a list
/// sees each page of each partition as of its own. A partition that does not answer makes the read
/// fail as `closed`; an answer that breaks the contract, as `damaged`. Nothing can be written.
class remote_store final : public storage::store,
                           public stream_end_source,
                           public storage::flow_surveyor {
public:
  /// `channel` must outlive the store. `partitions`: of the cluster, at least 1.
  remote_store(read_channel& channel, std::uint32_t partitions);

  /// From now on entities are read ahead: for who reads all of them, in the order of their
  /// addresses, on one thread. See read_ahead.
  void expect_all(bool with_states);

  /// Refused.
  storage::result<void> commit(std::span<const storage::write_batch> batches) override;

  storage::result<std::optional<storage::snapshot>> read_snapshot(
    std::string_view address) const override;
  storage::result<storage::read_progress> read_stream(
    std::string_view address, std::uint64_t from, const storage::read_limits& limits,
    const storage::record_visitor& visit) const override;
  storage::result<std::optional<std::string>> read_record(std::string_view address,
                                                          std::uint64_t position) const override;
  storage::result<std::uint64_t> last_position(std::string_view address) const override;
  storage::result<std::optional<std::uint64_t>> find_command(
    std::string_view address, std::string_view command_id) const override;
  /// Fails with `incompatible` if a partition's leader is of a release without the index.
  storage::result<std::vector<storage::record_range>> find_flow(std::string_view id,
                                                                std::size_t limit) const override;
  /// Fails in the same way as `find_flow`.
  storage::result<storage::flow_survey> survey_flows(
    const storage::flow_query& query) const override;
  storage::result<std::optional<storage::tombstone>> read_tombstone(
    std::string_view address) const override;
  storage::result<std::vector<storage::tombstone>> tombstones(std::string_view after,
                                                              std::size_t limit) const override;
  storage::result<std::vector<storage::outbox_mark>> outbox(std::string_view after,
                                                            std::size_t limit) const override;
  storage::result<std::vector<storage::entity_deadline>> deadlines(
    std::string_view after, std::size_t limit) const override;
  storage::result<std::optional<std::string>> read_dead_letter(std::string_view id) const override;
  storage::result<std::vector<storage::dead_letter>> dead_letters(std::string_view after,
                                                                  std::size_t limit) const override;
  /// Refused: these facts are each node's own.
  storage::result<std::optional<std::string>> meta(std::string_view key) const override;
  storage::result<std::vector<std::string>> addresses(std::string_view prefix,
                                                      std::string_view after,
                                                      std::size_t limit) const override;
  storage::result<std::vector<stream_end>> list_stream_ends(std::string_view prefix,
                                                            std::string_view after,
                                                            std::size_t limit) const override;

  // Logs and content of groups are each node's own, too: refused.
  storage::result<storage::read_progress> read_log(
    std::string_view group, std::uint64_t from, const storage::read_limits& limits,
    const storage::record_visitor& visit) const override;
  storage::result<std::optional<storage::log_range>> log_bounds(
    std::string_view group) const override;
  storage::result<std::optional<std::string>> read_replica(std::string_view group,
                                                           std::string_view field) const override;
  storage::result<std::optional<std::string>> read_staged(std::string_view group,
                                                          std::uint64_t number) const override;
  storage::result<std::vector<std::string>> groups() const override;
  storage::result<storage::content_piece> copy_content(
    const storage::address_filter& filter, const std::string& cursor,
    const storage::read_limits& limits) const override;
  storage::result<storage::content_piece> erase_content(
    const storage::address_filter& filter, const std::string& cursor,
    const storage::read_limits& limits) const override;
  storage::result<storage::archive_step> plan_archiving(
    const storage::archive_request& request) const override;

private:
  storage::result<StoreReply> ask(std::uint32_t partition, const StoreQuery& query,
                                  StoreReply::AnswerCase expected) const;
  storage::result<StoreReply> ask_owner(const StoreQuery& query,
                                        StoreReply::AnswerCase expected) const;
  storage::result<std::optional<std::string>> read_value(const StoreQuery& query) const;
  storage::result<std::optional<std::uint64_t>> read_position(const StoreQuery& query) const;

  read_channel& channel_;
  std::uint32_t partitions_;
  /// Null unless all is expected to be read.
  std::unique_ptr<read_ahead> ahead_;

  friend class merged_list;
};

} // namespace touchline::nodes
