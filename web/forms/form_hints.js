// What the catalogue does not say about its fields: in which order people think of them, which are
// for programs, and which follow from others. A message without hints has a form all the same.
import { isByGoals } from '../shared/match_rules.js';
import { day } from '../shared/words.js';
import { isOfficial, me, pyramidOf } from '../signed_in/catalogue.js';
import { keyOf, newUserName } from '../signed_in/keys.js';
import { asksIfPlayed } from '../signed_in/match_played.js';
import { drawKey } from '../signed_in/outbox.js';
import { texts } from '../signed_in/texts/office.js';
import { today } from '../signed_in/weeks.js';

const words = text => text.trim().split(/\s+/u);

/** Who, what, when; then what is not named here; why at last. */
const order = words(`
  name league_name short_name role team duplicate with buys home away player shirt_number position
  to_team new_shirt_number score shootout_home shootout_away award played abandoned win draw loss points tie_breaks matches number
  amount amount_per_season fee date time start end from to stadium squad_min squad_max windows
  time_zone one_report_hours referees line_ups registration refuse_barred cards yellow_cards
  red_card_matches suspension_scope conceded_walkovers_serve yellow_card_fine red_card_fine
  teams contact mail promoted play_offs relegated`);

const placeOf = ({ name }) => (order.includes(name) ? order.indexOf(name) : order.length + Number(name === 'reason'));

/** @param {import('../signed_in/operations.js').Field[]} fields */
export const inOrder = (fields = []) => [...fields].sort((x, y) => placeOf(x) - placeOf(y));

const forPrograms = words(`
  league season seed revision listed transfer player.player pyramid mask preview ground_id cause
  confirm without_windows without_bonuses without_goals disclosure.competitions score.ruling duties without_duties`);

const newKey = name => keyOf(name ?? '') || drawKey().slice(0, 8);
const newPlayer = 'player.name';

/** A score for a match in the future is usually a slip. A walkover may be decided in advance. */
function futureResult({ number, date, score }, { matches }) {
  const on = date || matches.find(x => String(x.number) === String(number))?.date;
  const isPlayed = score?.home !== undefined && isByGoals(score);
  return isPlayed && on > today() ? texts.match.inFuture(day(on)) : '';
}

/**
 * The match whose score a form corrects to a walkover, if it does.
 * @param {{number?: any, score?: any}} said
 * @param {import('./form.js').Context} context
 */
export function scoredMatchAwarded({ number, score }, { matches }) {
  const match = matches.find(x => String(x.number) === String(number));
  return score?.award && !isByGoals(score) && asksIfPlayed(match) ? match : undefined;
}

/** "No" is an answer too, although a form leaves out other fields that are false. */
const playedAnswer = (said, { context, values }) => ({
  played: scoredMatchAwarded(said, context) && values.played
});

/** Fields that are filled in together or not at all. */
const partners = {
  'score.home': 'score.away',
  'score.away': 'score.home',
  'score.shootout_home': 'score.shootout_away',
  'score.shootout_away': 'score.shootout_home'
};

/**
 * @param {string[]} path
 * @returns {string[] | null} The path of the field that makes this one required once it is filled.
 */
export const partnerOf = path => partners[path.join('.')]?.split('.') ?? null;

/**
 * @typedef {object} Hints Fields are named by their paths, with spaces between them.
 * @property {string} [needs] Without these the league would refuse.
 * @property {string} [unasked] These stay as they are.
 * @property {string} [ofOfficials] A club is not asked for these.
 * @property {string} [fromSquad] This one is chosen from a squad, whose players have it too.
 * @property {(said: any, more: {context: any, squad: Api.Player[], values: any}) => object} [adds] What follows.
 * @property {(said: any, context: any) => string} [question] To confirm before it is sent.
 */

/** @type {Record<string, Hints>} */
const hints = {
  'desk.update': {
    unasked: `rules.age_limits rules.yellow_card_steps rules.yellow_card_reset rules.walkover_fine
      rules.late_result_fine rules.late_result_days rules.propose_fines`
  },
  'table.adjust': { needs: 'team points' },
  'team.withdraw': { needs: 'team' },
  'team.merge': { needs: 'team duplicate' },
  'team.create': { needs: 'name', unasked: 'team squad after_season' },
  'text.strike': { needs: 'text' },
  'team.fine': { needs: 'amount', unasked: 'id undoes' },
  'fixture.add': { needs: 'home away' },
  'fixture.update': { unasked: 'home away' },
  'result.create': { unasked: 'home away goals', question: futureResult },
  'result.correct': { unasked: 'home away goals played', adds: playedAnswer },
  'season.close': { needs: 'how', unasked: 'still_to_play' },
  'season.update': {
    unasked: words(`
      adjustments cup deciders deductions ending ending_reason expelled fair_play groups meetings mergers
      moved points.bonuses rule_set simulation_model split start_year tier time_zone withdrawn`)
      .map(x => 'rules.' + x)
      .join(' ')
  },
  'player.add': { needs: newPlayer },
  'player.update': {
    unasked: 'without_position',
    adds: ({ player }) => (player && !player.position ? { without_position: true } : {})
  },
  'player.suspend': {
    needs: 'team player',
    unasked: 'name time_zone date already_played played_elsewhere carried_from restore_carried keep_carried',
    fromSquad: 'player',
    adds: (said, { squad }) => ({ name: squad.find(x => x.player === said.player)?.name, keep_carried: true })
  },
  'transfer.in': { needs: newPlayer, unasked: 'from_team' },
  'transfer.out': {
    needs: 'shirt_number',
    fromSquad: 'shirt_number',
    ofOfficials: 'to_team new_shirt_number fee'
  },
  'transfer.propose': { needs: 'player', fromSquad: 'player' },
  'sponsor.create': {
    needs: 'name amount_per_season',
    unasked: 'sponsor',
    adds: said => ({ sponsor: newKey(said.name) })
  },
  'account.create': {
    needs: 'name role',
    adds: ({ account, role }, { context }) => ({
      account: account ?? (role === 'OPERATOR' ? '' : pyramidOf(context.league) + '/') + newUserName(role)
    })
  }
};

export const hintsOf = operation => hints[operation.name] ?? {};

const names = (list, path) => words(list ?? '').includes(path.join('.'));

export const isAsked = (operation, path) =>
  !forPrograms.includes(path.at(-1)) &&
  !forPrograms.includes(path.join('.')) &&
  !names(hintsOf(operation).unasked, path) &&
  (!names(hintsOf(operation).ofOfficials, path) || isOfficial(me()));

export const isNeeded = (operation, path) =>
  operation.inPath.includes(path.join('.')) || names(hintsOf(operation).needs, path);
