// Phrases that drafts, rearrangements, clash warnings and other reads of a whole league share.
#pragma once

#include "touchline/phrase.hpp"

namespace touchline::server {

/// Gives a Clash or a ScheduleProblem its English text and the phrase for other languages.
template <class Message>
void set_sentence(Message& out, const phrase& sentence) {
  out.set_text(sentence.text());
  out.set_phrase(sentence.json());
}

inline phrase league_unreadable() {
  return phrase("schedule.league-unreadable",
                "The league could not be loaded. Try again in a moment.");
}

inline phrase season_dates_missing() {
  return phrase("schedule.no-season-dates",
                "The season has no first or last date yet. Set its calendar first.");
}

inline phrase cup_has_no_draft(const std::string& name) {
  return phrase("schedule.cup-not-drafted",
                "{cup} is a cup, so its fixtures cannot be drafted. Draw its rounds instead.",
                {{"cup", name}});
}

} // namespace touchline::server
