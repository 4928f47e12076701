#include "nodes/cluster/membership/directory_life.hpp"

#include "actors/runtime/partitions/storage_refusal.hpp"
#include "nodes/cluster/replicas/log_reach.hpp"

#include <algorithm>
#include <array>

namespace touchline::cluster {

namespace {

/// In table meta: the directory's own `Life`, and `News` with those of the others.
constexpr std::string_view own_row = "life";
constexpr std::string_view known_row = "known-lives";

bool is_same_directory(const Life& x, const Life& y) {
  return x.node() == y.node() && x.incarnation() == y.incarnation();
}

} // namespace

bool continues(const Life& life, const Life& known) {
  if (!is_same_directory(life, known))
    return true;
  if (life.accepted_ms() != known.accepted_ms())
    return life.accepted_ms() > known.accepted_ms();
  if (partition_with_less(life, known))
    return false;
  if (life.mark() == known.mark())
    return true;
  if (known.number() >= life.number())
    return false;
  const auto back = life.number() - known.number() - 1;
  return back >= static_cast<uint64_t>(life.before_size())
         || life.before(static_cast<int>(back)) == known.mark();
}

tl::expected<Life, refusal> stored_life(const storage::store& store) {
  auto stored = store.meta(own_row);
  if (!stored)
    return tl::unexpected{actors::to_refusal(stored.error())};
  Life last;
  if (*stored && !last.ParseFromString(**stored))
    last.Clear();
  return last;
}

tl::expected<Life, refusal> begin_life(storage::store& store, const Node& node, uint64_t mark,
                                       uint64_t accepted_ms) {
  const auto stored = stored_life(store);
  if (!stored)
    return tl::unexpected{stored.error()};
  const auto& last = *stored;
  Life next;
  next.set_node(node.id());
  next.set_incarnation(node.incarnation());
  next.set_number(last.number() + 1);
  next.set_mark(mark);
  next.set_accepted_ms(std::max(accepted_ms, last.accepted_ms()));
  if (last.mark() != 0)
    next.add_before(last.mark());
  for (auto earlier : last.before())
    if (next.before_size() < remembered_lives)
      next.add_before(earlier);
  std::array<storage::write_batch, 1> batch;
  batch[0].put_meta(own_row, next.SerializeAsString());
  if (auto done = store.commit(batch); !done)
    return tl::unexpected{actors::to_refusal(done.error())};
  return next;
}

known_lives::known_lives(const storage::store& store) {
  auto stored = store.meta(known_row);
  if (News news; stored && *stored && news.ParseFromString(**stored))
    lives_.assign(news.known_life().begin(), news.known_life().end());
}

bool known_lives::learn(const Life& life) {
  if (life.mark() == 0 || !is_continued_by(life))
    return false;
  auto at = std::ranges::find(lives_, life.node(), &Life::node);
  if (at == lives_.end())
    at = lives_.emplace(at);
  const auto is_known = is_same_directory(*at, life) && at->mark() == life.mark();
  if (is_known && life.revision() <= at->revision())
    return false;
  *at = life;
  at->clear_before();
  has_unstored_ = true;
  return !is_known;
}

bool known_lives::is_continued_by(const Life& life) const {
  return std::ranges::all_of(lives_, [&](auto& known) { return continues(life, known); });
}

void known_lives::put_into(storage::write_batch& batch) {
  has_unstored_ = false;
  News news;
  for (auto& life : lives_)
    *news.add_known_life() = life;
  batch.put_meta(known_row, news.SerializeAsString());
}

} // namespace touchline::cluster
