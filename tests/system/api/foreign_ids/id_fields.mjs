// What each field of a request identifies. A field with a name that is not here fails the test, so
// that whoever adds it decides whether it needs a check.

const words = text => text.trim().split(/\s+/);

/** Text fields by the kind of ID that they hold. two_leagues.mjs has foreign IDs of each kind. */
const textIds = {
  division: words('league from_league to_league lower former_keys shared_cup joining into'),
  league: words('pyramid tenant joined within'),
  account: words('account add_officials remove_officials officials'),
  person: words('person other ids also'),
  team: words(`
    team teams from_team to_team other_team with home away teams_without_goals add_teams remove_teams
    cause_team duplicate entrants expelled leave loser merged_team moved order reinstated replaces skipped stay
    winner withdrawn_team`),
  player: words('player players'),
  sponsor: words('sponsor sponsors'),
  ground: words('ground ground_id grounds'),
  club: words('club from_club to_club'),
  transfer: words('transfer id'),
  proposal: ['proposal'],
  link: ['link'],
  token: ['token']
};

/** Numbers count within one league, so they are classified only where its members may write. */
const numberIds = { match: ['number'], request: ['request'] };

const otherTexts = words(`
  abandoned_on accept active add address after age_group attempt away_name barred before call code colour
  column competition confirm contact corrections crest currency cut_off date date_of_birth dates end
  effect ending_reason eventsource file filter fingerprint forget from headings home_name if import include
  invitation keep key kick_offs kind kinds language league_name legal_notice letter listed locale
  mail mask meetings message minor_units name names new_password next_season parameter password
  pattern phrase pitch pitches plan points_halved points_per_game position posted_ms postponed_from
  prefix present_ids preview privacy_notice q reads reason remove remove_name replace round rule_set rules
  search season second_colour seed sender_address sender_name sheet short_name stadium stage start state
  subject team1 team2 text time time_zone times title to undo url user value wage_minor_units wishes
  application club_name last_day note
  service topic
  cell grid own_team profile rename row status
  phone started_ms
  bank_details bank_line date_order due payment_link after_season tax_note
  group reverse sort
  from_time
  carried_from earlier_name other_name`);

/** A shirt number counts within the team that the request names. */
const otherNumbers = words(`
  entry id merged seen
  away form from home minute new_shirt_number position revision shirt_number shootout_away shootout_home to
  weekdays`);

/** Fields whose names mislead, as "operation field". Null for one that holds no ID. */
const renamed = {
  // These only narrow what a request or an account can reach: see committee_test.mjs.
  'account.create duties': null,
  'account.update duties': null,
  'schedule.undo leagues': null,
  // The name of a grouping, such as "kind".
  'cluster.top within': null,
  // A scorer is a typed name.
  'result.report goals.player': null,
  'match.report goals.player': null,
  // Warnings are set only in responses.
  'schedule.rearrange draw.matches.warnings.matches.league': null,
  'subscriptions.acknowledge name': 'subscription',
  'subscriptions.delete name': 'subscription',
  'subscriptions.events name': 'subscription',
  'subscriptions.get name': 'subscription',
  'subscriptions.replay name': 'subscription'
};

/** The kind of ID in a field, null if it holds none, or undefined if nobody has decided. */
export function kindOf(operation, field) {
  const own = renamed[`${operation.name} ${field.path}`];
  if (own !== undefined) return own;
  const [ids, others] = field.isNumber ? [numberIds, otherNumbers] : [textIds, otherTexts];
  return (
    Object.keys(ids).find(kind => ids[kind].includes(field.name)) ?? (others.includes(field.name) ? null : undefined)
  );
}

/** Where a club, a sponsor or a referee may send somebody else's ID, and why that does no harm. */
export const harmless = {
  'transfer.propose with': 'An offer is made to another club, which has to accept it.',
  'transfer.propose player': 'The selling team looks for the player in its squad when the offer is accepted.',
  'fixture.request ground': 'A club may ask for any ground, and the league decides.',
  'match.report teams_without_goals': 'Only the two teams of the match are looked for in the list.',
  'player.add player.transfer': 'The field is ignored.',
  'player.update player.player': 'The field is ignored.',
  'player.update player.transfer': 'The field is ignored.',
  'transfer.in player.transfer': 'The field is ignored.'
};

/**
 * An administrator's request that names another league gets the status 403, except in these fields.
 * Each has the code of its refusal, or the status of an answer that ignores the other league.
 */
export const answeredOtherwise = {
  // A filter, which then matches nothing.
  'events.follow league': 200,
  'league.list pyramid': 200,
  'leagueseason.get league': 200,
  'matchday.get league': 200,
  'schedule.rearrange league': 200,
  'club.update remove_officials': 200,
  // Only a rollover sets former keys.
  'league.join divisions.former_keys': 200,
  'pyramid.update divisions.former_keys': 200,
  // A draft is made from the request, and is not saved.
  'schedule.draft calendar.division_days.league': 200,
  'schedule.draft divisions.league': 200,
  // Only the league chooses a shared play-off's key. The promotion around it is refused for naming no division.
  'league.join divisions.promotion.shared_cup': 'league.promotion-to-unknown',
  'pyramid.update divisions.promotion.shared_cup': 'league.promotion-to-unknown',
  // It differs from the league in the address.
  'bank.preview pyramid': 422,
  'fixturelist.draft league': 422,
  'person.erase pyramid': 422,
  'person.erasure.preview pyramid': 422,
  'person.search pyramid': 422,
  'rollover.preview pyramid': 422,
  'schedule.draft pyramid': 422,
  'schedule.rearrange pyramid': 422,
  'teamdecision.preview pyramid': 422,
  // It is looked for in the administrator's own league.
  'club.update add_officials': 'club.foreign-account',
  'league.history league': 'history.no-division',
  'league.join divisions.league': 'route.join-unknown-division',
  'league.join divisions.promotion.league': 'league.promotion-to-unknown',
  'league.separate joined': 'route.not-joined',
  'rollover.confirm placements.from_league': 'rollover.team-not-in-division',
  'rollover.confirm placements.to_league': 'league.unknown-division',
  'rollover.preview placements.from_league': 'rollover.team-not-in-division',
  'rollover.preview placements.to_league': 'league.unknown-division',
  'schedule.rearrange changes.league': 'schedule.no-such-competition',
  'schedule.rearrange draw.league': 'schedule.no-such-competition',
  'schedule.rearrange matches.league': 'schedule.no-such-match',
  'season.import within': 'import.unknown-league',
  'season.next lower': 'season.next-other-league',
  // The rest of this plan is not valid. The club would refuse the account, as in club.update.
  'teamdecision.make plan.steps.club_move.officials': 422,
  'team.move from_league': 'league.unknown-division',
  'team.move to_league': 'league.unknown-division'
};
