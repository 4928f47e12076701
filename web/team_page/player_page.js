// Somebody who plays: as much as the league shows of him.
import { linkRow, rowList } from '../components/controls.js';
import { a, div, p, span } from '../components/elements.js';
import { read } from '../components/data.js';
import { texts } from '../components/language.js';
import { byDay } from '../shared/match_list.js';
import { crest } from '../shared/league_pieces.js';
import { card, empty, heading, instead, linkButton } from '../components/pieces.js';
import { leaguePath, toLeague } from '../shared/route.js';
import { texts as teamTexts } from './texts/team.js';
import { birthday, dayOfSeason } from '../shared/words.js';
import { number } from '../components/formats.js';
import { texts as scorerTexts } from '../tables/texts/scorers.js';
import { tile } from '../components/figures.js';

/**
 * A match in which the player scored, with the minutes of the goals.
 * @param {any} where
 * @param {Map<string, string>} names
 * @param {any} team
 * @param {{match: Api.Fixture, goals: Api.Goal[]}} given
 */
function scoringMatch(where, names, team, { match, goals }) {
  const isHome = match.home === team;
  const other = isHome ? match.away : match.home;
  const name = names.get(other) ?? '';
  const minutes = goals.filter(x => x.minute).map(x => `${x.minute}′`);
  const venue = (isHome ? teamTexts.home : teamTexts.guest)[1];
  return linkRow({
    href: toLeague(where, 'match', String(match.number)),
    before: crest(other, name),
    title: name,
    detail: [venue, match.date && dayOfSeason(match.date), minutes.join(', ')].filter(Boolean).join(' · ')
  });
}

/** Address: player/TEAM/NAME. Scorers are known by their names. */
export function PlayerPage({ where }) {
  const words = texts.player;
  const [team = '', name = ''] = where.rest;
  const goals = read(`${leaguePath(where)}goals`);
  const fixtures = read(`${leaguePath(where)}fixtures`);
  const club = read(`/v1/leagues/${encodeURIComponent(where.league)}/teams/${encodeURIComponent(team)}`);
  const missing = instead(goals, words.theGoals, 6) ?? instead(fixtures, words.theGoals, 6);
  if (missing) return div({}, heading(name), missing);
  const player = club.data?.squad.find(x => x.name === name);
  const matches = new Map(fixtures.data.fixtures.map(x => [x.number, x]));
  const names = new Map(fixtures.data.teams.map(x => [x.team, x.name]));
  const scored = goals.data.matches
    .map(x => ({
      match: /** @type {Api.Fixture} */ (matches.get(x.number)),
      goals: x.goals.filter(y => y.player === name && y.team === team && !y.own_goal)
    }))
    .filter(x => x.match && x.goals.length)
    .sort((x, y) => byDay(x.match, y.match));
  const played = read(`${leaguePath(where)}line-ups`).data?.appearances.find(x => x.team === team && x.name === name);
  // Nobody is named who is in no list.
  if (!player && !played && !scored.length) {
    const scorers = linkButton(scorerTexts.title, toLeague(where, 'scorers'));
    return div({}, heading(scorerTexts.player), empty(words.none, words.noneHelp, scorers));
  }
  const all = scored.flatMap(x => x.goals);
  return div(
    { class: 'player-page middle' },
    heading(name),
    p(
      { class: 'who' },
      crest(team, names.get(team) ?? ''),
      a({ href: toLeague(where, 'team', team) }, names.get(team) ?? ''),
      player && words.positions[player.position] && span({}, words.positions[player.position])
    ),
    div(
      { class: 'tiles' },
      tile(words.goals, number(all.length), words.ofPenalties(all.filter(x => x.penalty).length)),
      played && tile(words.appearances, number(played.matches)),
      player && player.shirt_number > 0 && tile(words.number, number(player.shirt_number)),
      player?.date_of_birth && tile(words.born, birthday(player.date_of_birth))
    ),
    card(
      words.goals,
      scored.length ? rowList(scored, x => scoringMatch(where, names, team, x)) : p({ class: 'quiet' }, words.noGoals)
    )
  );
}
