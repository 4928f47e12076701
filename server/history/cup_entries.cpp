#include "server/history/cup_entries.hpp"

#include "actors/league/fixture_manager/fixture_manager.hpp"
#include "messages/league/competitions/cups.hpp"
#include "server/history/change_stream.hpp"

#include <google/protobuf/util/message_differencer.h>

namespace touchline::server {

namespace {

/// Asks the cup's own rules, because later rounds depend on an entry in ways that its values do not
/// show.
template <class Command>
void offer_if_accepted(const actors::FixtureManagerState& cup, Command command,
                       history_entry& entry) {
  command.set_league(cup.league());
  command.set_season(cup.season());
  auto tried = actors::fixture_manager::decide(cup, command, {});
  phrase consequences;
  if constexpr (requires { command.confirm(); })
    if (!tried && tried.error().text.code() == "cup.confirm-consequences") {
      consequences = tried.error().text;
      command.set_confirm(true);
      tried = actors::fixture_manager::decide(cup, command, {});
    }
  if (!tried)
    return note_overtaken(entry, tried.error().text);
  offer_undo(entry, command);
  if (!consequences.empty())
    confirm_undo_with(entry, consequences);
}

CupRoundUpdate earlier_round(const history_fact& fact) {
  CupRoundUpdate out;
  out.set_stage(fact.stage);
  *out.mutable_round() = history_as<CupRound>(fact.before);
  for (int i = 0; i < CupRound::descriptor()->field_count(); ++i)
    if (const auto* field = CupRound::descriptor()->field(i);
        !google::protobuf::util::MessageDifferencer{}.CompareWithFields(*fact.before, *fact.after,
                                                                        {field}, {field}))
      out.add_mask(field->name());
  return out;
}

} // namespace

phrase cup_sentence(const history_fact& fact) {
  const phrase_parameter round{"round", fact.round};
  switch (fact.kind) {
    case HistoryEntry::CUP_CREATED: {
      const auto& cup = history_as<actors::FixtureManagerEvent::Generated>(fact.after);
      if (cup.teams_size() < 2)
        return phrase("history.cup-opened", "{cup} was created with free places",
                      {{"cup", cup.league_name()}});
      return phrase("history.cup-created", "{cup} was created with {teams} teams",
                    {{"cup", cup.league_name()}, {"teams", cup.teams_size()}});
    }
    case HistoryEntry::CUP_ROUND_CHANGED:
      return phrase("history.cup-round-changed", "{round}: the settings were changed", {round});
    case HistoryEntry::CUP_ROUND_DRAWN:
      if (const auto& draw = history_as<RecordedDraw>(fact.after); draw.has_seed())
        return phrase("history.cup-drawn", "{round}: the draw was made at random, with seed {seed}",
                      {round, {"seed", std::to_string(draw.seed())}});
      return phrase("history.cup-drawn-by-hand", "{round}: the draw was made by hand", {round});
    case HistoryEntry::CUP_DRAW_CANCELLED:
      return phrase("history.cup-draw-cancelled", "{round}: the draw was cancelled", {round});
    default:
      return phrase("history.cup-changed", "The cup's teams or format were changed");
  }
}

void offer_cup_undo(const actors::FixtureManagerState& cup, const history_fact& fact,
                    history_entry& entry) {
  if (fact.kind == HistoryEntry::CUP_ROUND_DRAWN) {
    CupCancelDraw command;
    command.set_stage(fact.stage);
    command.set_revision(cup.cup().revision());
    offer_if_accepted(cup, std::move(command), entry);
  } else if (fact.kind == HistoryEntry::CUP_ROUND_CHANGED) {
    auto command = earlier_round(fact);
    command.set_ruling(entry.mark->ruling);
    command.set_revision(cup.cup().revision());
    offer_if_accepted(cup, std::move(command), entry);
  }
}

void offer_cup_restore(const actors::FixtureManagerState& cup, const SeasonRestore& command,
                       history_entry& entry) {
  offer_if_accepted(cup, command, entry);
}

} // namespace touchline::server
