#include "messages/league/matches/match_rules.hpp"

#include <algorithm>

namespace touchline {

bool is_void(const Fixture& match) {
  return match.state() == VOID || match.state() == REMOVED;
}

bool is_open(const Fixture& match) {
  return !match.has_score() && !is_void(match);
}

bool is_played(const Fixture& match) {
  return match.has_score() || match.state() == PLAYED;
}

bool is_scheduled(const Fixture& match) {
  return !match.has_score() && match.state() == SCHEDULED;
}

bool is_knockout(const Fixture& match) {
  return match.play_off() || match.tie() > 0;
}

bool is_league_match(const Fixture& match) {
  return !is_knockout(match) && !match.decider();
}

bool is_expelled(const SeasonRules& rules, const std::string& team) {
  return std::ranges::find(rules.expelled(), team) != rules.expelled().end()
         || std::ranges::find(rules.moved(), team) != rules.moved().end()
         || std::ranges::find(rules.mergers(), team, &Merger::duplicate) != rules.mergers().end()
         || std::ranges::any_of(
           rules.withdrawn(), [&team](auto& x) { return x.team() == team && !x.results_stand(); });
}

bool is_struck(const SeasonRules& rules, const Fixture& match) {
  return is_expelled(rules, match.home()) || is_expelled(rules, match.away());
}

bool counts_in_table(const SeasonRules& rules, const Fixture& match) {
  return is_league_match(match) && !is_void(match) && !is_struck(rules, match);
}

bool has_shoot_out(const Score& score) {
  return score.shootout_home() > 0 || score.shootout_away() > 0;
}

bool is_same_score(const Score& a, const Score& b) {
  return a.home() == b.home() && a.away() == b.away() && a.award() == b.award()
         && a.shootout_home() == b.shootout_home() && a.shootout_away() == b.shootout_away()
         && a.extra_time() == b.extra_time() && a.ruling() == b.ruling();
}

bool has_same_score(const Fixture& a, const Fixture& b) {
  return a.has_score() == b.has_score() && is_same_score(a.score(), b.score());
}

std::string score_text(const Score& score, std::string_view separator) {
  const auto both = [separator](uint32_t home, uint32_t away) {
    return std::to_string(home).append(separator) + std::to_string(away);
  };
  auto text = both(score.home(), score.away());
  if (score.award() == TO_HOME)
    text += " (home walkover)";
  if (score.award() == TO_AWAY)
    text += " (away walkover)";
  if (score.award() == TO_NOBODY)
    text += " (lost by both)";
  if (score.extra_time())
    text += " (a.e.t.)";
  if (has_shoot_out(score))
    text += " (" + both(score.shootout_home(), score.shootout_away()) + " on penalties)";
  return text;
}

std::string outcome_text(const Fixture& match, const SeasonRules& rules,
                         std::string_view separator) {
  if (match.has_score()) {
    const auto score = score_text(match.score(), separator);
    if (is_struck(rules, match))
      return score + " (does not count)";
    return match.state() == ABANDONED ? score + " (abandoned)" : score;
  }
  if (is_void(match))
    return "not played";
  if (match.state() == POSTPONED)
    return "postponed";
  return match.state() == ABANDONED ? "abandoned" : "";
}

const std::string& team_name_in(const google::protobuf::RepeatedPtrField<TeamRef>& teams,
                                const std::string& team) {
  const auto found = std::ranges::find(teams, team, &TeamRef::team);
  return found == teams.end() ? team : found->name();
}

std::string match_title(const google::protobuf::RepeatedPtrField<TeamRef>& teams,
                        const Fixture& match) {
  return team_name_in(teams, match.home()) + " v " + team_name_in(teams, match.away());
}

std::string venue_text(const Fixture& match, std::string_view home_ground) {
  auto text = match.ground().empty() ? std::string{home_ground} : match.ground();
  if (!text.empty() && !match.pitch().empty())
    text += ", ";
  return text + match.pitch();
}

std::pair<std::string, std::string> listed_teams(const Fixture& match) {
  return match.reversed() ? std::pair{match.away(), match.home()}
                          : std::pair{match.home(), match.away()};
}

uint32_t usual_meetings(const SeasonRules& rules) {
  constexpr uint32_t usual = 2;
  return rules.meetings() == 0 ? usual : rules.meetings();
}

SeasonRules with_decisions_from(const SeasonRules& decided, SeasonRules rules) {
  *rules.mutable_adjustments() = decided.adjustments();
  *rules.mutable_withdrawn() = decided.withdrawn();
  *rules.mutable_moved() = decided.moved();
  *rules.mutable_mergers() = decided.mergers();
  *rules.mutable_fair_play() = decided.fair_play();
  rules.set_cup(decided.cup());
  rules.set_ending(decided.ending());
  rules.set_ending_reason(decided.ending_reason());
  if (decided.has_split() && rules.has_split())
    *rules.mutable_groups() = decided.groups();
  return rules;
}

SeasonRules without_decisions(SeasonRules rules) {
  if (rules.has_split())
    rules.clear_groups();
  return with_decisions_from({}, std::move(rules));
}

} // namespace touchline
