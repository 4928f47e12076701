#include "nodes/cluster/replicas/content_transfer.hpp"

#include "actors/runtime/partitions/storage_refusal.hpp"
#include "nodes/cluster/admin/failed_reply.hpp"

#include <algorithm>
#include <cassert>
#include <utility>

namespace touchline::cluster {

namespace {

storage::read_limits piece_limits(size_t bytes) {
  constexpr size_t max_operations = 8'192;
  return {max_operations, bytes};
}

} // namespace

content_transfer::content_transfer(const storage::store& store, std::string group,
                                   storage::address_filter mine, size_t piece_bytes)
  : store_{store},
    group_{std::move(group)},
    mine_{std::move(mine)},
    piece_bytes_{piece_bytes} {}

Reply content_transfer::give(const ContentQuery& query, uint64_t applied) const {
  auto piece = store_.copy_content(mine_, query.cursor(), piece_limits(piece_bytes_));
  if (!piece)
    return failed(actors::to_refusal(piece.error()).code, piece.error().text);
  Reply reply;
  auto& out = *reply.mutable_content();
  out.set_operations(piece->batch.encode());
  out.set_cursor(piece->next_cursor);
  out.set_at_end(piece->at_end);
  out.set_applied(applied);
  return reply;
}

void content_transfer::clear() {
  fetch_.reset();
  unpacking_.reset();
}

// -- fetching -------------------------------------------------------------------------------------

void content_transfer::fetch(const consensus::snapshot_offer& offer, uint64_t term) {
  fetch_ = fetching{offer, term, {}, 0, 0, 0, 0, false};
}

ContentQuery content_transfer::next_query(int64_t now_ms) {
  assert(fetch_);
  fetch_->asked_ms = now_ms;
  fetch_->is_refused = false;
  if (fetch_->first_asked_ms == 0)
    fetch_->first_asked_ms = now_ms;
  ContentQuery query;
  query.set_cursor(fetch_->cursor);
  query.set_term(fetch_->term);
  return query;
}

bool content_transfer::must_ask_again(int64_t now_ms, int64_t patience_ms) const {
  return fetch_ && (fetch_->is_refused || now_ms - fetch_->asked_ms > patience_ms);
}

bool content_transfer::is_overdue(int64_t now_ms, int64_t patience_ms) const {
  return fetch_ && fetch_->first_asked_ms > 0 && now_ms - fetch_->first_asked_ms > patience_ms;
}

tl::expected<transfer_step, std::string> content_transfer::take(const std::string& cursor,
                                                                const Reply& reply) {
  if (!fetch_ || unpacking_ || cursor != fetch_->cursor)
    return {};
  const auto& piece = reply.content();
  // A refusal, or an answer to an earlier fetch, which may have begun before what this one needs.
  fetch_->is_refused = reply.code() != 0 || !reply.has_content()
                       || piece.applied() < std::max(fetch_->applied, fetch_->offer.point.index);
  if (fetch_->is_refused)
    return {};
  if (auto sound = storage::write_batch::decode(piece.operations()); !sound)
    return tl::unexpected{"a chunk of the snapshot is damaged: " + sound.error().text};
  if (fetch_->pieces == 0)
    fetch_->applied = piece.applied();
  transfer_step out{transfer_next::ask, {}};
  out.batch.put_staged(group_, ++fetch_->pieces, piece.operations());
  fetch_->cursor = piece.cursor();
  fetch_->first_asked_ms = 0;
  if (!piece.at_end())
    return out;
  // With this the fetched content counts, and the log does not.
  pending_install what{fetch_->offer.point, fetch_->applied, fetch_->pieces, false,
                       piece.applied()};
  out.batch.put_replica(group_, install_field, encode_install(what));
  out.batch.put_replica(group_, snapshot_field, encode_snapshot(what.point));
  out.next = transfer_next::unpack;
  fetch_.reset();
  resume(what);
  return out;
}

// -- putting in place -----------------------------------------------------------------------------

void content_transfer::resume(const pending_install& what) {
  unpacking_ = unpacking{what, false, {}, 1};
}

void content_transfer::dissolve() {
  unpacking_ = unpacking{{}, true, {}, 1};
}

storage::result<transfer_step> content_transfer::unpack() {
  assert(unpacking_);
  auto& x = *unpacking_;
  if (!x.what.erased)
    return erase_piece(x);
  if (!x.dissolves && x.next_piece <= x.what.pieces)
    return place_piece(x);
  return last_step(x);
}

storage::result<transfer_step> content_transfer::erase_piece(unpacking& x) const {
  auto piece = store_.erase_content(mine_, x.cursor, piece_limits(piece_bytes_));
  if (!piece)
    return tl::unexpected{piece.error()};
  x.cursor = piece->next_cursor;
  x.what.erased = piece->at_end;
  transfer_step out{transfer_next::unpack, std::move(piece->batch)};
  // From here on a restart goes on with the pieces: those in their place are staged no more.
  if (x.what.erased && !x.dissolves)
    out.batch.put_replica(group_, install_field, encode_install(x.what));
  out.batch.put_replica(group_, probe_field, {});
  return out;
}

storage::result<transfer_step> content_transfer::place_piece(unpacking& x) const {
  auto bytes = store_.read_staged(group_, x.next_piece);
  if (!bytes)
    return tl::unexpected{bytes.error()};
  transfer_step out{transfer_next::unpack, {}};
  // One that is not there was put in its place before a crash.
  if (*bytes)
    if (auto added = out.batch.append_encoded(**bytes); !added)
      return tl::unexpected{added.error()};
  out.batch.erase_staged(group_, x.next_piece++);
  out.batch.put_replica(group_, probe_field, {});
  return out;
}

transfer_step content_transfer::last_step(const unpacking& x) const {
  transfer_step out{transfer_next::finished, {}};
  if (x.dissolves) {
    for (auto field : {vote_field, snapshot_field, applied_field, install_field, probe_field,
                       committed_field, history_field, applied_point_field})
      out.batch.erase_replica(group_, field);
  } else {
    out.batch.put_replica(group_, applied_field, encode_applied(x.what.applied));
    out.batch.erase_replica(group_, install_field);
  }
  return out;
}

pending_install content_transfer::finish() {
  assert(unpacking_ && unpacking_->what.erased);
  return std::exchange(unpacking_, std::nullopt)->what;
}

} // namespace touchline::cluster
