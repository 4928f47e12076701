#include "server/seasons/schedules/intended_changes.hpp"

#include "messages/league/competitions/cups.hpp"
#include "messages/league/matches/calendars.hpp"
#include "messages/runtime/text.hpp"
#include "server/shared/reads/optional_reads.hpp"
#include "touchline/signing.hpp"

#include <algorithm>
#include <set>

namespace touchline::server {

namespace {

template <class Command>
tl::expected<reply_of<Command>, refusal> preview_in(entity_access& access,
                                                    const LeagueSeason& season, Command command) {
  // The caller's rights were checked for this league only.
  if (std::ranges::none_of(season.divisions(), [&command](const LeagueSeason::Entry& x) {
        return x.division().league() == command.league();
      }))
    return tl::unexpected{
      refusal{NOT_FOUND, phrase("schedule.no-such-competition",
                                "This league has no division or cup \"{key}\" this season.",
                                {{"key", excerpt(command.league())}})}};
  command.set_season(season.season());
  command.set_preview(true);
  // A command with an earlier ID would get its earlier reply.
  constexpr size_t id_bytes = 16;
  return league_client(access)->ask(std::move(command), "preview/" + random_hex(id_bytes));
}

std::optional<phrase> check_intended(const RearrangeRequest& asked) {
  const auto& draw = asked.draw();
  if (asked.has_draw() && !draw.has_seed() && draw.ties().empty() && draw.groups().empty())
    return phrase("schedule.draw-without-seed",
                  "The draw has neither a seed nor ties. Preview it first, and send its seed.");
  std::set<std::string> keys;
  if (asked.has_draw())
    keys.insert(draw.league());
  for (const auto& x : asked.changes())
    if (!keys.insert(x.league()).second)
      return phrase("schedule.competition-twice",
                    "A division or cup is listed twice. List it once, with all of its changes.");
  return std::nullopt;
}

} // namespace

tl::expected<intended_changes, refusal> preview_intended(entity_access& access,
                                                         const LeagueSeason& season,
                                                         const RearrangeRequest& asked) {
  if (auto wrong = check_intended(asked))
    return tl::unexpected{refusal{INVALID_ARGUMENT, *wrong}};
  intended_changes out;
  for (const auto& x : asked.changes()) {
    FixturesChange command;
    command.set_league(x.league());
    *command.mutable_matches() = x.matches();
    const auto reply = preview_in(access, season, std::move(command));
    if (!reply)
      return tl::unexpected{reply.error()};
    out.changed.insert(out.changed.end(), reply->matches().begin(), reply->matches().end());
  }
  if (!asked.has_draw())
    return out;
  const auto cup = preview_in(access, season, asked.draw());
  if (!cup)
    return tl::unexpected{cup.error()};
  for (const auto& x : cup->matches()) {
    out.drawn.emplace_back().set_league(asked.draw().league());
    *out.drawn.back().mutable_after() = x;
  }
  return out;
}

} // namespace touchline::server
