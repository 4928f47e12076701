#include "server/retention/retention_effect.hpp"

#include "actors/league/retention/retention.hpp"
#include "server/retention/deleted_referees.hpp"
#include "server/retention/retention_check.hpp"
#include "touchline/entity_access.hpp"

namespace touchline::server {

tl::expected<size_t, refusal> run_retention(const nodes::task_host& host,
                                            const std::string& pyramid,
                                            const std::function<bool()>& stop) {
  const auto access = host.connect(stop);
  if (!access)
    return tl::unexpected{access.error()};
  const auto& time = host.runtime.time();
  actors::client client{(*access)->system(), (*access)->routes(), time, (*access)->sending()};
  RetentionGet question;
  question.set_pyramid(pyramid);
  const auto league = client.ask(std::move(question));
  if (!league)
    return tl::unexpected{league.error()};
  if (auto done = release_deleted_referees(**access, client, pyramid, *league); !done)
    return tl::unexpected{std::move(done.error())};
  const auto now = time.read();
  if (league->months() == 0
      || !actors::is_retention_check_due(league->next_check_ms(), now.now_ms, now.doubt))
    return 0;
  return check_retention(**access, time, pyramid, league->months(), stop);
}

} // namespace touchline::server
