#include "actors/league/pyramid/undo_summary.hpp"

#include "actors/league/pyramid/league_phrases.hpp"
#include "actors/league/pyramid/pyramid.pb.h"
#include "messages/runtime/codec.hpp"

namespace touchline::actors {

namespace {

using counts = SeasonContents::Counts;

void set_note(RolloverUndone::Note& note, const phrase& text) {
  note.set_text(text);
  note.set_phrase(text.json());
}

void add_discarded_competitions(const std::vector<const SeasonContents*>& removed,
                                RolloverUndone& reply) {
  std::vector<std::string> divisions;
  std::vector<std::string> cups;
  for (const auto* x : removed)
    (x->cup() ? cups : divisions).push_back(x->league_name());
  if (!divisions.empty())
    set_note(*reply.add_discarded(),
             phrase("rollover.undo-divisions",
                    "The {next} fixtures of {divisions, list}, and any changes to their rules",
                    {{"next", reply.next_season()},
                     {"divisions", league_phrases::short_list(divisions)}}));
  if (!cups.empty())
    set_note(*reply.add_discarded(),
             phrase("rollover.undo-cups", "The {next} entries, draws and fixtures of {cups, list}",
                    {{"next", reply.next_season()}, {"cups", league_phrases::short_list(cups)}}));
}

void add_discarded_items(const std::vector<const SeasonContents*>& removed, RolloverUndone& reply) {
  const auto add = [&](uint32_t (counts::*field)() const, auto describe) {
    uint32_t count = 0;
    for (const auto* x : removed)
      count += (x->counts().*field)();
    if (count > 0)
      set_note(*reply.add_discarded(), describe(count));
  };
  add(&counts::rearranged, [](uint32_t count) {
    return phrase("rollover.undo-rearranged",
                  "{count, plural, one {# match that was} other {# matches that were}} rearranged "
                  "or changed",
                  {{"count", count}});
  });
  add(&counts::requests, [](uint32_t count) {
    return phrase("rollover.undo-requests",
                  "{count, plural, one {# request} other {# requests}} to rearrange",
                  {{"count", count}});
  });
  add(&counts::decisions, [](uint32_t count) {
    return phrase("rollover.undo-decisions",
                  "{count, plural, one {# points adjustment, withdrawal, merge or move} other {# "
                  "points adjustments, withdrawals, merges or moves}}",
                  {{"count", count}});
  });
  add(&counts::appointments, [](uint32_t count) {
    return phrase("rollover.undo-appointments",
                  "{count, plural, one {# referee appointment} other {# referee appointments}}",
                  {{"count", count}});
  });
  add(&counts::line_ups, [](uint32_t count) {
    return phrase("rollover.undo-line-ups",
                  "The line-ups and cards of {count, plural, one {# match} other {# matches}}",
                  {{"count", count}});
  });
  add(&counts::registrations, [](uint32_t count) {
    return phrase("rollover.undo-registrations",
                  "{count, plural, one {# player registration} other {# player registrations}} for "
                  "the season. The players stay in their squads",
                  {{"count", count}});
  });
  add(&counts::closures, [](uint32_t count) {
    return phrase("rollover.undo-closures",
                  "The unavailable home dates of {count, plural, one {# team} other {# teams}}",
                  {{"count", count}});
  });
  add(&counts::suspensions, [&reply](uint32_t count) {
    return phrase("rollover.undo-suspensions",
                  "{count, plural, one {# suspension} other {# suspensions}} in {next}. Those left "
                  "over from {season} are carried over again when you start the season",
                  {{"count", count}, {"next", reply.next_season()}, {"season", reply.season()}});
  });
}

void add_kept_items(RolloverUndone& reply) {
  set_note(*reply.add_kept(),
           phrase("rollover.undo-keeps-choices",
                  "Your placings, new and leaving teams, names and calendar, for when you start "
                  "the season again"));
  set_note(
    *reply.add_kept(),
    phrase("rollover.undo-keeps-squads",
           "Squads, transfers, fines, payments and sponsors' deals, with any changes since"));
  set_note(*reply.add_kept(),
           phrase("rollover.undo-keeps-league",
                  "Teams that you have registered or renamed since, clubs, grounds, accounts, "
                  "notices and the league's settings"));
}

} // namespace

RolloverUndone undo_summary(const RolloverUndo& request, const std::string& next_season,
                            const std::vector<const SeasonContents*>& removed) {
  RolloverUndone reply;
  reply.set_season(request.season());
  reply.set_next_season(next_season);
  add_discarded_competitions(removed, reply);
  add_discarded_items(removed, reply);
  add_kept_items(reply);
  PyramidTask seen;
  for (const auto* x : removed)
    *seen.add_contents() = *x;
  reply.set_fingerprint(std::to_string(content_hash(0, seen)));
  const auto text
    = request.preview()
        ? phrase("rollover.undo-preview",
                 "Every team goes back to its {season} division, and you can correct that "
                 "season's results again.",
                 {{"season", request.season()}})
        : phrase("rollover.undone",
                 "{season} is the current season again, and every team is back in its division.",
                 {{"season", request.season()}});
  reply.set_text(text);
  reply.set_phrase(text.json());
  return reply;
}

} // namespace touchline::actors
