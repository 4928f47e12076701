#include "server/history/field_labels.hpp"

#include <cctype>
#include <map>

namespace touchline::nodes {

namespace {

using label_table = std::map<std::string, phrase>;

/// "Short name" of "short_name", and "Full names" of "FULL_NAMES".
std::string words_of_identifier(std::string name) {
  for (auto& c : name)
    c = c == '_' ? ' ' : static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  name.front() = static_cast<char>(std::toupper(static_cast<unsigned char>(name.front())));
  return name;
}

phrase label_in(const label_table& labels, const std::string& name) {
  const auto known = labels.find(name);
  return known == labels.end() ? phrase{words_of_identifier(name)} : known->second;
}

} // namespace

phrase label_of_field(const std::string& name) {
  static const label_table labels{
    {"name", phrase("history.label-name", "Name")},
    {"short_name", phrase("history.label-short-name", "Short name")},
    {"stadium", phrase("history.label-stadium", "Ground")},
    {"address", phrase("history.label-address", "Address")},
    {"pitches", phrase("history.label-pitches", "Pitches")},
    {"teams", phrase("history.label-teams", "Teams")},
    {"team", phrase("history.label-team", "Team")},
    {"officials", phrase("history.label-officials", "Officials")},
    {"closed", phrase("history.label-closed", "Closed dates")},
    {"closed_pitches", phrase("history.label-closed-pitches", "Closed pitches")},
    {"cup_dates", phrase("history.label-cup-dates", "Cup dates")},
    {"start", phrase("history.label-start", "Start date")},
    {"end", phrase("history.label-end", "End date")},
    {"time_zone", phrase("history.label-time-zone", "Time zone")},
    {"position", phrase("history.label-position", "Position")},
    {"shirt_number", phrase("history.label-shirt-number", "Shirt number")},
    {"date_of_birth", phrase("history.label-date-of-birth", "Date of birth")},
    {"wage_minor_units", phrase("history.label-wage-minor-units", "Weekly wage")},
    {"amount_per_season", phrase("history.label-amount-per-season", "Amount per season")},
    {"bonuses", phrase("history.label-bonuses", "Bonuses")},
    {"role", phrase("history.label-role", "Role")},
    {"sponsors", phrase("history.label-sponsors", "Sponsors")},
    {"suspended", phrase("history.label-suspended", "Suspended")},
    {"contact", phrase("history.label-contact", "Contact details")},
    {"mail", phrase("history.label-mail", "Email address")},
    {"days", phrase("history.label-days", "Match days")},
    {"midweek", phrase("history.label-midweek", "Midweek days")},
    {"division_days", phrase("history.label-division-days", "Match days of divisions")},
    {"match_minutes", phrase("history.label-match-minutes", "Minutes per match")},
    {"rules", phrase("history.label-rules", "Scheduling rules")},
    {"squad_min", phrase("history.label-squad-min", "Smallest squad")},
    {"squad_max", phrase("history.label-squad-max", "Largest squad")},
    {"windows", phrase("history.label-windows", "Transfer windows")},
    {"audience", phrase("history.label-audience", "Who can see the league")},
    {"opened", phrase("history.label-opened", "Published details")},
    {"competitions", phrase("history.label-competitions", "What visitors see of competitions")},
    {"colour", phrase("history.label-colour", "Colour")},
    {"second_colour", phrase("history.label-second-colour", "Second colour")},
    {"crest", phrase("history.label-crest", "Crest")},
    {"people", phrase("history.label-people", "Players' names")},
    {"youth_names", phrase("history.label-youth-names", "Names in youth competitions")},
    {"shown_elsewhere", phrase("history.label-shown-elsewhere", "Shown on other sites")},
    {"without_forecast", phrase("history.label-without-forecast", "Forecast hidden")},
    {"sender_name", phrase("history.label-sender-name", "Sender name for emails")},
    {"sender_address", phrase("history.label-sender-address", "Sender address for emails")},
    {"separate_club_teams",
     phrase("history.label-separate-club-teams", "Teams of one club play in separate divisions")},
    {"uses_wages", phrase("history.label-uses-wages", "Wages are recorded")},
    {"uses_transfers", phrase("history.label-uses-transfers", "Transfers are recorded")},
    {"automatic_rollover",
     phrase("history.label-automatic-rollover", "Next season starts automatically")},
    {"tier", phrase("history.label-tier", "Tier")},
    {"age_group", phrase("history.label-age-group", "Age group")},
    {"up", phrase("history.label-up", "Teams promoted")},
    {"down", phrase("history.label-down", "Teams relegated into this division")},
    {"play_offs", phrase("history.label-play-offs", "Play-off places")},
    {"rule_set", phrase("history.label-rule-set", "Rule set")},
    {"shared_play_off", phrase("history.label-shared-play-off", "Teams in the shared play-off")},
    {"relegated_total", phrase("history.label-relegated-total", "Teams relegated in total")},
    {"promoted", phrase("history.label-promoted", "Promotion places")},
    {"relegated", phrase("history.label-relegated", "Relegation places")},
    {"meetings", phrase("history.label-meetings", "Times that teams meet")},
    {"points_per_game", phrase("history.label-points-per-game", "Ranked by points per game")},
    {"win", phrase("history.label-win", "Points for a win")},
    {"draw", phrase("history.label-draw", "Points for a draw")},
    {"loss", phrase("history.label-loss", "Points for a defeat")},
    {"shootout_win", phrase("history.label-shootout-win", "Points for a win on penalties")},
    {"shootout_loss", phrase("history.label-shootout-loss", "Points for a defeat on penalties")},
    {"tie_breaks", phrase("history.label-tie-breaks", "Tie-breaks")},
    {"deductions", phrase("history.label-deductions", "Points deductions")},
    {"expelled", phrase("history.label-expelled", "Expelled teams")},
    {"deciders", phrase("history.label-deciders", "Deciders")},
    {"groups", phrase("history.label-groups", "Groups")},
    {"sizes", phrase("history.label-sizes", "Teams in each section after the split")},
    {"points_halved", phrase("history.label-points-halved", "Points halved at the split")},
    {"rounded_up", phrase("history.label-rounded-up", "Halved points rounded up")},
    {"results_stand_from",
     phrase("history.label-results-stand-from",
            "Percentage of matches after which a withdrawn team's results stand")},
    {"fair_play", phrase("history.label-fair-play", "Fair play points")},
    {"one_report_hours",
     phrase("history.label-one-report-hours", "Hours until one club's report is enough")},
    {"line_ups", phrase("history.label-line-ups", "Line-ups are recorded")},
    {"cards", phrase("history.label-cards", "Cards are recorded")},
    {"yellow_cards", phrase("history.label-yellow-cards", "Yellow cards for a suspension")},
    {"red_card_matches",
     phrase("history.label-red-card-matches", "Matches missed after a red card")},
    {"suspension_scope", phrase("history.label-suspension-scope", "Suspensions apply")},
    {"conceded_walkovers_serve",
     phrase("history.label-conceded-walkovers", "Conceded walkovers count towards suspensions")},
    {"yellow_card_steps",
     phrase("history.label-yellow-card-steps", "Suspensions for yellow cards")},
    {"yellow_card_reset", phrase("history.label-yellow-card-reset", "Yellow cards cleared after")},
    {"yellow_card_fine", phrase("history.label-yellow-card-fine", "Fine for a yellow card")},
    {"red_card_fine", phrase("history.label-red-card-fine", "Fine for a red card")},
    {"refuse_barred", phrase("history.label-refuse-barred", "Refuse ineligible players")},
    {"registration", phrase("history.label-registration", "Players must be registered")},
    {"age_limits", phrase("history.label-age-limits", "Age limits")},
    {"unavailable", phrase("history.label-unavailable", "Unavailable")},
    {"dates", phrase("history.label-dates", "Dates")},
    {"time", phrase("history.label-time", "Kick-off")},
    {"ground", phrase("history.label-ground", "Ground")},
    {"rounds", phrase("history.label-rounds", "Rounds")},
    {"format", phrase("history.label-format", "Format of ties")},
    {"extra_time", phrase("history.label-extra-time", "Extra time")},
    {"away_goals", phrase("history.label-away-goals", "Away goals rule")},
    {"neutral", phrase("history.label-neutral", "Neutral ground")},
    {"third_place", phrase("history.label-third-place", "Third-place match")},
    {"plate", phrase("history.label-plate", "Plate")},
    {"every_place", phrase("history.label-every-place", "Matches for every place")},
    {"keep_apart_until",
     phrase("history.label-keep-apart-until", "Teams left when a club's teams may meet")},
    {"plate_first_match_only",
     phrase("history.label-plate-first-match", "Plate only for teams that lose their first match")},
    {"order", phrase("history.label-order", "Order of level teams")},
    {"entrants", phrase("history.label-entrants", "Teams that enter in this round")},
    {"reinstated", phrase("history.label-reinstated", "Reinstated teams")},
    {"cup_draw", phrase("history.label-cup-draw", "Type of draw")},
    {"referees", phrase("history.label-referees", "Referees are appointed")}};
  return label_in(labels, name);
}

phrase label_of_choice(const std::string& name) {
  static const label_table labels{
    {"GOAL_DIFFERENCE", phrase("history.choice-goal-difference", "Goal difference")},
    {"GOALS_FOR", phrase("history.choice-goals-for", "Goals scored")},
    {"FEWER_GOALS_CONCEDED", phrase("history.choice-fewer-goals-conceded", "Fewer goals conceded")},
    {"GOAL_AVERAGE", phrase("history.choice-goal-average", "Goal average")},
    {"WINS", phrase("history.choice-wins", "Wins")},
    {"AWAY_GOALS", phrase("history.choice-away-goals", "Away goals")},
    {"AWAY_WINS", phrase("history.choice-away-wins", "Away wins")},
    {"FEWER_MATCHES", phrase("history.choice-fewer-matches", "Fewer matches played")},
    {"HEAD_TO_HEAD_POINTS", phrase("history.choice-head-to-head-points", "Head-to-head points")},
    {"HEAD_TO_HEAD_GOAL_DIFFERENCE",
     phrase("history.choice-head-to-head-goal-difference", "Head-to-head goal difference")},
    {"HEAD_TO_HEAD_GOALS", phrase("history.choice-head-to-head-goals", "Head-to-head goals")},
    {"HEAD_TO_HEAD_AWAY_GOALS",
     phrase("history.choice-head-to-head-away-goals", "Head-to-head away goals")},
    {"FAIR_PLAY", phrase("history.choice-fair-play", "Fair play")},
    {"DRAWING_OF_LOTS", phrase("history.choice-drawing-of-lots", "Drawing of lots")},
    {"ALL_COMPETITIONS", phrase("history.choice-all-competitions", "In all competitions")},
    {"RED_CARDS_IN_ALL", phrase("history.choice-red-cards-in-all",
                                "Red cards in all competitions, yellow cards in each separately")},
    {"EACH_COMPETITION",
     phrase("history.choice-each-competition", "In each competition separately")},
    {"ONE_MATCH", phrase("history.choice-one-match", "One match")},
    {"REPLAY", phrase("history.choice-replay", "Replay")},
    {"TWO_LEGS", phrase("history.choice-two-legs", "Two legs")},
    {"DRAW_EACH_ROUND", phrase("history.choice-draw-each-round", "A draw for each round")},
    {"DRAWN_BRACKET", phrase("history.choice-drawn-bracket", "A drawn bracket")},
    {"SEEDED_BRACKET", phrase("history.choice-seeded-bracket", "A seeded bracket")},
    {"RESEEDED", phrase("history.choice-reseeded", "Reseeded in each round")},
    {"BY_FRONT", phrase("history.choice-by-front", "The server's default")},
    {"OWN_ACCOUNTS", phrase("history.choice-own-accounts", "The league's own accounts")},
    {"ALL_ACCOUNTS", phrase("history.choice-all-accounts", "Anyone who is signed in")},
    {"EVERYBODY", phrase("history.choice-everybody", "Everybody")},
    {"WAGES", phrase("history.choice-wages", "Wages")},
    {"DATES_OF_BIRTH", phrase("history.choice-dates-of-birth", "Dates of birth")},
    {"FINANCES", phrase("history.choice-finances", "Finances")},
    {"FULL_NAMES", phrase("history.choice-full-names", "Full names")},
    {"SHORT_NAMES", phrase("history.choice-short-names", "Short names")},
    {"NO_NAMES", phrase("history.choice-no-names", "No names")},
    {"LEAGUE_ADMINISTRATOR", phrase("history.choice-league-administrator", "Administrator")},
    {"TEAM_OWNER", phrase("history.choice-team-owner", "Club official")},
    {"SPONSOR", phrase("history.choice-sponsor", "Sponsor")},
    {"VIEWER", phrase("history.choice-viewer", "Viewer")}};
  return label_in(labels, name);
}

} // namespace touchline::nodes
