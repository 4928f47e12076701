// A team's results and coming matches in all its competitions, and its position by round.
import { a, classes, div, el, li, p, span, strong, ul, unseen } from '../components/elements.js';
import { Chart, colourOf } from '../components/chart.js';
import { read } from '../components/data.js';
import { texts as common } from '../components/language.js';
import { card, empty, instead, linkButton } from '../components/pieces.js';
import { roundOfMatch } from '../shared/cup_words.js';
import { hidesResults } from '../shared/league_data.js';
import { crest, walkoverMark } from '../shared/league_pieces.js';
import { stateOf } from '../shared/match_list.js';
import { isByGoals, isOpen, isPlayed, isStruck, isWalkover } from '../shared/match_rules.js';
import { leaguePath, toLeague } from '../shared/route.js';
import { awardText, dayOfSeason, goalsText, outcome, scoreNote } from '../shared/words.js';
import { texts } from './texts/team.js';
import { matchesOf } from '../shared/competitions.js';

/** @import { Where } from '../shared/competitions.js' */

/** Coming matches that are listed before the link to the rest. */
const listed = 6;

function sparkOptions(rounds, total, count) {
  const tone = colourOf('--accent');
  const ink = colourOf('--muted');
  const font = '11px ' + (colourOf('--font') || 'sans-serif');
  return {
    legend: { show: false },
    cursor: { show: false },
    padding: [8, 12, 8, 0],
    scales: {
      x: { time: false, range: () => [1, Math.max(2, total)] },
      y: { dir: -1, range: () => [0.5, count + 0.5] }
    },
    axes: [
      { show: false },
      {
        font,
        stroke: ink,
        size: 28,
        grid: { stroke: colourOf('--line') },
        ticks: { show: false },
        splits: () => [1, Math.ceil(count / 2), count],
        values: (_, at) => at.map(String)
      }
    ],
    series: [{}, { stroke: tone, width: 2.5, points: { show: rounds === 1 } }]
  };
}

/**
 * A score with the away team first.
 * @param {Api.Score} x
 */
const reversed = x => ({
  ...x,
  home: x.away,
  away: x.home,
  shootout_home: x.shootout_away,
  shootout_away: x.shootout_home
});

/** @param {{team: Api.TeamDetails, positions: Api.Positions}} properties */
function PositionChart({ team, positions }) {
  const own = positions?.teams.find(x => x.team === team.team)?.positions ?? [];
  if (!own.length) return null;
  const extremes = texts.extremes(Math.min(...own), Math.max(...own));
  const rounds = Math.max(positions.season_rounds ?? 0, own.length);
  return card(
    texts.byRound,
    el(Chart, {
      name: `${texts.chart(team.name, own.at(-1))} ${extremes}`,
      height: 130,
      shape: [team.team, rounds, positions.teams.length, own.length === 1].join('/'),
      data: [own.map((_, i) => i + 1), own],
      options: () => sparkOptions(own.length, rounds, positions.teams.length)
    }),
    p({ class: 'quiet' }, extremes)
  );
}

/**
 * The cup and round, and whatever the score or the date does not say.
 * @param {{match: Api.Fixture, where: any, cup: Api.Cup | undefined}} given
 * @param {Api.Score | undefined} ownScore
 */
function noteOf({ match, where, cup }, ownScore) {
  const played = ownScore && (isByGoals(ownScore) ? scoreNote(ownScore) : awardText(match.score));
  return [cup && `${cup.league_name}: ${roundOfMatch(cup, match)}`, played ?? stateOf(where, match)]
    .filter(Boolean)
    .join(' · ');
}

/**
 * A match from a team's point of view.
 * @param {string} team
 * @param {{match: Api.Fixture, where: any, list: Api.FixtureList, cup: Api.Cup | undefined}} entry
 */
function ownMatch(team, entry) {
  const { match, where, list, cup } = entry;
  const { score } = match;
  const isHome = match.home === team;
  const other = isHome ? match.away : match.home;
  const name = list.teams.find(x => x.team === other)?.name ?? '';
  const result = score && !isStruck(match, list.rules ?? {}) ? outcome(score, isHome) : null;
  const [letter, title, spoken] = isHome ? texts.home : texts.guest;
  const ownScore = score ? (isHome ? score : reversed(score)) : undefined;
  const note = noteOf(entry, ownScore);
  return li(
    { key: `${where.league}/${match.number}`, class: classes('own-match', result) },
    span(
      { class: 'when' },
      span({ class: 'date' }, match.date ? dayOfSeason(match.date) : ''),
      !cup && span({ class: 'round' }, common.round(match.round))
    ),
    span({ class: 'venue', title }, span({ 'aria-hidden': 'true' }, letter), unseen(spoken)),
    a({ href: toLeague(where, 'match', String(match.number)) }, crest(other, name, 20), span({}, name)),
    result && ownScore
      ? span(
          { class: 'own-score' },
          span({ class: 'mark ' + result, 'aria-hidden': 'true' }, common.form.letters[result]),
          strong({}, isWalkover(score) ? walkoverMark(score) : goalsText(ownScore)),
          unseen(common.form.said[result])
        )
      : span(
          { class: 'own-score quiet' },
          score ? common.match.struck : isPlayed(match) ? texts.played : match.time || texts.toCome
        ),
    note && span({ class: 'own-cup' }, note)
  );
}

/**
 * @param {string} team
 * @param {{match: Api.Fixture, where: any, list: Api.FixtureList, cup: Api.Cup | undefined}[]} matches
 * @param {string} none
 */
const matchList = (team, matches, none) =>
  matches.length ? ul({ class: 'own-matches' }, ...matches.map(x => ownMatch(team, x))) : p({ class: 'quiet' }, none);

/**
 * @param {{team: string, matches: {match: Api.Fixture, where: any, list: Api.FixtureList, cup: Api.Cup | undefined}[],
 *   linked: any}} properties
 */
function ComingMatches({ team, matches, linked }) {
  // The link leads to one competition, so all matches of the others are listed here.
  const more = matches.slice(listed).filter(x => x.where.league === linked.league);
  const address = `${toLeague(linked, 'fixtures')}?team=${encodeURIComponent(team)}`;
  return card(
    texts.coming,
    matchList(
      team,
      matches.filter(x => !more.includes(x)),
      texts.over
    ),
    more.length > 0 && p({ class: 'more-matches' }, a({ href: address }, texts.more(more.length)))
  );
}

/**
 * @param {{where: any, team: Api.TeamDetails, division: import('../shared/route.js').Competition | undefined,
 *   cups: Api.Cup[], positions: Api.Positions}} properties
 */
export function Results({ where, team, division, cups, positions }) {
  const missing = instead(read(`${leaguePath(where)}fixtures`), common.fixtures.theFixtures, 8);
  if (missing) return missing;
  const matches = matchesOf(team.team, division, cups);
  if (!matches.length) {
    const next = linkButton(texts.seeFixtures, toLeague(where, 'fixtures'));
    return empty(texts.noFixtures, texts.noFixturesHelp, next);
  }
  const coming = matches.filter(x => isOpen(x.match));
  const played = matches.filter(x => isPlayed(x.match)).reverse();
  return div(
    { class: 'two' },
    div(
      {},
      el(ComingMatches, { team: team.team, matches: coming, linked: division ?? where }),
      el(PositionChart, { team, positions })
    ),
    card(
      hidesResults(division ?? where) ? texts.playedMatches : texts.results,
      matchList(team.team, played, texts.noneYet)
    )
  );
}
