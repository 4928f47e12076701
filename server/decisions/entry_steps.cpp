// What a team decision does to approved entries and their waiting lists.
#include "actors/league/entries/entry_places.hpp"
#include "actors/league/entries/entry_register.hpp"
#include "actors/league/team_manager/entered_cups.hpp"
#include "server/decisions/decision_draft.hpp"
#include "server/shared/structure/entry_views.hpp"

#include <algorithm>

namespace touchline::server {

namespace {

const EntryForm* form_of_place(const actors::EntryRegisterState& entries, const EntryPlace& place) {
  const auto at = std::ranges::find(entries.forms(), place.form(), &EntryForm::form);
  return at == entries.forms().end() ? nullptr : &*at;
}

/// Whether a team gives up an entry. It keeps those of competitions that it has finished or will.
bool gives_up_entry(const decision_draft& draft, const leaving_team& team, const EntryForm& form) {
  const auto& terms = form.terms();
  if (draft.only_cup || form.form() == draft.asked.form())
    return form.form() == draft.asked.form();
  if (terms.kind() == EntryTerms::CUP)
    return std::ranges::any_of(draft.reply.plan().steps(), [&](const DecisionStep& x) {
      const auto is_of_cup = [&](const auto& step) {
        return step.league() == terms.league() && step.season() == terms.season()
               && step.team() == team.entry.team();
      };
      return is_of_cup(x.withdrawal()) || is_of_cup(x.cup_place());
    });
  if (team.season.empty() || draft.is_next_season())
    return team.season.empty();
  const auto earlier = draft.teams.earlier_seasons().find(team.league);
  const auto is_for_this_season = terms.kind() == EntryTerms::NEXT_SEASON
                                  && earlier != draft.teams.earlier_seasons().end()
                                  && terms.season() == earlier->second;
  return terms.season() >= team.season || is_for_this_season;
}

/// The team name in an application. Empty if it has been erased.
std::string applicant_team(const decision_draft& draft, const std::string& application) {
  const auto all
    = read_entry_rows(draft.query.current.views(), application_view, {draft.pyramid(), "confirmed"})
        .value_or(std::vector<EntryApplication>{});
  const auto at = std::ranges::find(all, application, &EntryApplication::application);
  return at == all.end() ? std::string{} : at->team_name();
}

void note_free_place(decision_draft& draft, const actors::EntryRegisterState& entries,
                     const EntryForm& form, uint32_t freed) {
  const auto taken = actors::counted_form(entries, form).taken();
  std::vector<const EntryPlace*> waiting;
  for (const auto& x : entries.places())
    if (x.form() == form.form() && x.waiting())
      waiting.push_back(&x);
  // The form may have had more approved teams than places.
  const auto free = int64_t{form.terms().capacity()} + freed - taken;
  if (free < 1)
    return;
  const auto next = std::cmp_less_equal(free, waiting.size())
                      ? applicant_team(draft, waiting[static_cast<size_t>(free - 1)]->application())
                      : std::string{};
  draft.note(decision_note::ENTRIES,
             next.empty()
               ? phrase("decision.place-free", "Their place becomes free.")
               : phrase("decision.place-passes",
                        "Their place goes to {team}, from the waiting list. Approve that "
                        "application next.",
                        {{"team", next}}));
}

} // namespace

std::optional<refusal> find_cancelled_entry(decision_draft& draft) {
  auto& team = draft.leaving.front();
  const auto entries = draft.league.read<actors::entry_register>(draft.pyramid());
  const auto place = std::ranges::find_if(entries.places(), [&](const EntryPlace& x) {
    return x.form() == draft.asked.form() && x.team() == team.entry.team() && !x.cancelled();
  });
  const auto* form = place == entries.places().end() ? nullptr : form_of_place(entries, *place);
  if (!form)
    return refusal{NOT_FOUND, phrase("decision.no-entry",
                                     "{team} have no approved entry in this form. Reload the page.",
                                     {{"team", team.entry.name()}})};
  const auto& terms = form->terms();
  draft.reply.mutable_plan()->set_other_name(terms.title());
  team.entry_fee = place->fee_entry();
  if (terms.kind() != EntryTerms::CUP)
    return std::nullopt;
  auto& cup = draft.only_cup.emplace();
  cup.set_league(terms.league());
  cup.set_season(terms.season());
  team.league.clear();
  team.season.clear();
  team.leaves_league
    = team.entry.guest()
      && std::ranges::none_of(actors::current_cups(draft.teams), [&](const EnteredCup* x) {
           return x->league() != cup.league() && actors::has_entered(*x, team.entry.team());
         });
  return std::nullopt;
}

void plan_entries(decision_draft& draft) {
  const auto entries = draft.league.read<actors::entry_register>(draft.pyramid());
  std::map<uint32_t, uint32_t> freed;
  for (const auto& team : draft.leaving)
    for (const auto& place : entries.places()) {
      const auto* form = place.team() == team.entry.team() && !place.cancelled()
                           ? form_of_place(entries, place)
                           : nullptr;
      if (!form || !gives_up_entry(draft, team, *form))
        continue;
      auto& step = *draft.add_step().mutable_entry();
      step.set_form(form->form());
      step.set_team(place.team());
      draft.note(decision_note::ENTRIES,
                 phrase("decision.entry-ends",
                        "The entry of {team} for {form} is cancelled, and the team is told by "
                        "email.",
                        {{"team", team.entry.name()}, {"form", form->terms().title()}}));
      note_free_place(draft, entries, *form, ++freed[form->form()]);
    }
}

} // namespace touchline::server
