#include "nodes/simulation/simulated_network.hpp"

#include "nodes/simulation/slow_link.hpp"

namespace touchline::simulated {

void simulated_network::send(uint32_t from, uint32_t to, uint64_t content,
                             std::function<void()> deliver, const cargo& load) {
  const auto via = relay_of(from, to);
  if (via == 0)
    return send_directly(from, to, content, std::move(deliver), load);
  send_directly(
    from, via, content,
    [this, via, to, content, load, what = std::move(deliver)] {
      send_directly(via, to, content, what, load);
    },
    load);
}

void simulated_network::send_directly(uint32_t from, uint32_t to, uint64_t content,
                                      std::function<void()> deliver, const cargo& load) {
  if (!up_[from] || is_cut(from, to) || chance_.chance(quality_.loss_permille))
    return;
  if (const auto slow = slow_links_.find(to); slow != slow_links_.end() && from != outside) {
    if (up_[to])
      slow->second->send(from, load, arrival(from, to, content, std::move(deliver)));
    return;
  }
  if (chance_.chance(quality_.repeat_permille))
    carry(from, to, content, deliver);
  carry(from, to, content, std::move(deliver));
}

void simulated_network::carry(uint32_t from, uint32_t to, uint64_t content,
                              std::function<void()> deliver) {
  auto delay = chance_.chance(quality_.slow_permille)
                 ? chance_.between(quality_.max_delay_us, quality_.slow_us)
                 : chance_.between(quality_.min_delay_us, quality_.max_delay_us);
  time_.after(delay, arrival(from, to, content, std::move(deliver)));
}

std::function<void()> simulated_network::arrival(uint32_t from, uint32_t to, uint64_t content,
                                                 std::function<void()> deliver) {
  return [this, from, to, content, life = lives_[from], what = std::move(deliver)] {
    if (!up_[to] || is_cut(from, to)
        || (life != lives_[from] && chance_.chance(lost_of_earlier_lives_[from])))
      return;
    ++delivered_;
    seen_.add(static_cast<uint64_t>(time_.now_us()));
    seen_.add(uint64_t{from} << 32 | to);
    seen_.add(content);
    what();
  };
}

std::shared_ptr<const slow_link> simulated_network::limit_bandwidth(uint32_t to,
                                                                    int64_t bits_per_second) {
  return slow_links_[to] = std::make_shared<slow_link>(time_, bits_per_second);
}

void simulated_network::node_down(uint32_t node, uint32_t loss_permille) {
  up_[node] = false;
  ++lives_[node];
  for (const auto& [to, link] : slow_links_)
    if (to == node)
      link->close_all();
    else
      link->close(node);
  lost_of_earlier_lives_[node] = loss_permille;
}

} // namespace touchline::simulated
