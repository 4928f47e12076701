#include "server/retention/retention_effect.hpp"

#include "actors/league/retention/retention.hpp"
#include "nodes/command_line/serving/background_tasks.hpp"
#include "server/retention/deleted_referees.hpp"
#include "server/retention/retention_check.hpp"
#include "touchline/entity_access.hpp"

namespace touchline::server {

tl::expected<size_t, refusal> run_retention(const effect_host& host, const std::string& pyramid,
                                            const std::function<bool()>& stop) {
  const auto access = host.node().connect(stop);
  if (!access)
    return tl::unexpected{access.error()};
  const auto& time = host.node().runtime.time();
  actors::client client{(*access)->system(), (*access)->routes(), time, (*access)->sending()};
  RetentionGet question;
  question.set_pyramid(pyramid);
  const auto league = client.ask(std::move(question));
  if (!league)
    return tl::unexpected{league.error()};
  // Makes the latest appointments readable. Another league's flows may be stuck.
  constexpr int64_t release_settle_ms = 5'000;
  if (!league->deleted_accounts().empty())
    (*access)->settle(release_settle_ms);
  if (auto done = release_deleted_referees((*access)->stored(), client, pyramid, *league); !done)
    return tl::unexpected{std::move(done.error())};
  const auto now = time.read();
  if (league->months() == 0
      || !actors::is_retention_check_due(league->next_check_ms(), now.now_ms, now.doubt))
    return 0;
  return check_retention(**access, time, pyramid, league->months(), stop);
}

} // namespace touchline::server
