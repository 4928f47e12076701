#include "server/routes/access/readable_leagues.hpp"

#include <memory>
#include <mutex>

namespace touchline::front {

std::string whole_league_address(const std::string& pyramid) {
  return "site/" + pyramid;
}

void find_readable_leagues(publications& published, const std::set<std::string>& pyramids,
                           const Grant& who, bool has_public_reads,
                           std::function<void(tl::expected<readable_leagues, problem>)> done) {
  if (pyramids.empty())
    return done(readable_leagues{});
  struct progress {
    std::mutex mutex;
    std::size_t waiting = 0;
    Grant who;
    tl::expected<readable_leagues, problem> found;
    std::function<void(tl::expected<readable_leagues, problem>)> done;
  };
  const auto all = std::make_shared<progress>();
  all->waiting = pyramids.size();
  all->who = who;
  all->done = std::move(done);
  for (const auto& pyramid : pyramids)
    published.find_access(
      whole_league_address(pyramid),
      [all, pyramid, has_public_reads](const tl::expected<publication, problem>& rules) {
        std::unique_lock guard{all->mutex};
        if (!rules)
          all->found = tl::unexpected{rules.error()};
        else if (all->found && may_read_entity(all->who, pyramid, *rules, has_public_reads))
          all->found->emplace(pyramid, *rules);
        if (--all->waiting > 0)
          return;
        guard.unlock();
        all->done(std::move(all->found));
      });
}

} // namespace touchline::front
