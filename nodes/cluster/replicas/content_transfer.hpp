// The content of a partition on its way from the leader's store to this one. It comes in pieces,
// which are set aside. When all are there, and that is durable, the log no longer counts: what was
// there before is erased, and the pieces take its place. Each step is a batch to write; after a
// crash the next life goes on with the step that was not written. A partition that leaves a node
// goes the same way, with nothing to come.
//
// Knows no actor and no clock: the replica asks, writes and waits.
#pragma once

#include "nodes/cluster/cluster.pb.h"
#include "nodes/cluster/replicas/replica_state.hpp"
#include "nodes/consensus/types.hpp"
#include "storage/store.hpp"

#include <tl/expected.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

namespace touchline::cluster {

/// What follows a step.
enum class transfer_next : uint8_t {
  /// Nothing: the answer was to an earlier question.
  none,
  /// The next piece can be asked for; the batch is in no hurry.
  ask,
  /// `unpack`, when the batch is durable.
  unpack,
  /// When the batch is durable, everything is in its place, or gone.
  finished,
};

struct transfer_step {
  transfer_next next = transfer_next::none;
  storage::write_batch batch;
};

/// Copies the content of one partition. See the head of this file.
class content_transfer {
public:
  /// `mine` are the addresses of the partition that `group` stands for.
  content_transfer(const storage::store& store, std::string group, storage::address_filter mine,
                   size_t piece_bytes);

  /// A piece of what is here, for another node. It holds what was committed up to `applied`.
  Reply give(const ContentQuery& query, uint64_t applied) const;

  /// Forgets what is under way. What is stored of it stays.
  void clear();

  // -- fetching -----------------------------------------------------------------------------------

  /// Begins anew; `term` is that of the leader that made the offer.
  void fetch(const consensus::snapshot_offer& offer, uint64_t term);
  bool is_fetching() const noexcept { return fetch_.has_value(); }

  /// Who has the content, and the term in which it leads. Only while it is fetched.
  consensus::server_id source() const { return fetch_->offer.from; }
  uint64_t term() const { return fetch_->term; }

  /// What to ask the source for next. Only while content is fetched.
  ContentQuery next_query(int64_t now_ms);

  /// Whether the same has to be asked again: the source had no time for it, or nothing has come for
  /// `patience_ms`.
  bool must_ask_again(int64_t now_ms, int64_t patience_ms) const;

  /// Whether the next piece has not come within `patience_ms`, however often it was asked for.
  bool is_overdue(int64_t now_ms, int64_t patience_ms) const;

  /// An answer to the query with this cursor. With the last piece, the log has to go in the same
  /// batch. Fails with a sentence when the content has to be fetched anew.
  tl::expected<transfer_step, std::string> take(const std::string& cursor, const Reply& reply);

  // -- putting in place ---------------------------------------------------------------------------

  /// Goes on with what an earlier life had fetched.
  void resume(const pending_install& what);

  /// Everything is to go, and nothing to come. In the last batch the log has to go as well.
  void dissolve();

  /// What is put in place. Only while something is.
  const consensus::snapshot_point& point() const { return unpacking_->what.point; }

  bool is_unpacking() const noexcept { return unpacking_.has_value(); }
  bool is_dissolving() const noexcept { return unpacking_ && unpacking_->dissolves; }

  /// The next step: a piece of what was there before goes, or a piece of what was fetched comes.
  storage::result<transfer_step> unpack();

  /// Ends it, after its last step, and says what is there now.
  pending_install finish();

private:
  /// Content on its way from the leader.
  struct fetching {
    consensus::snapshot_offer offer;
    uint64_t term = 0;
    std::string cursor;
    uint64_t pieces = 0;
    uint64_t applied = 0;
    /// When the next piece was asked for first, and last; 0 for never.
    int64_t first_asked_ms = 0;
    int64_t asked_ms = 0;
    bool is_refused = false;
  };

  /// Content that is put in the place of what was there before.
  struct unpacking {
    pending_install what;
    /// Nothing is to come: the replica goes for good.
    bool dissolves = false;
    std::string cursor;
    uint64_t next_piece = 1;
  };

  storage::result<transfer_step> erase_piece(unpacking& x) const;
  storage::result<transfer_step> place_piece(unpacking& x) const;
  transfer_step last_step(const unpacking& x) const;

  const storage::store& store_;
  std::string group_;
  storage::address_filter mine_;
  size_t piece_bytes_;
  std::optional<fetching> fetch_;
  std::optional<unpacking> unpacking_;
};

} // namespace touchline::cluster
