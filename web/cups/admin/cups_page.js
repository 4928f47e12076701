// Cups: the season's list at …/cups, Create cup at …/cups/new, Start a tournament at
// …/cups/tournament, and a cup's own page at …/cups/manage.
import { buttonRow, linkRow, rowList } from '../../components/controls.js';
import { div, el, p } from '../../components/elements.js';
import { loadStyle } from '../../components/load_style.js';
import { instead, linkButton } from '../../components/pieces.js';
import { stageName } from '../../shared/cup_words.js';
import { leagueEntry, readCup } from '../../shared/league_data.js';
import { toLeague } from '../../shared/route.js';
import { CreateCupForm } from './cup_create.js';
import { dueDraw, freePlaces, toCupAdmin } from './cup_data.js';
import { CupPage } from './cup_page.js';
import { TournamentForm } from './tournament_start.js';
import { line } from '../../fixtures/league_matches.js';
import { cupsOf, readLeagueSeason } from '../../signed_in/league_season.js';
import { readCalendar, teamsOf } from '../../signed_in/league_teams.js';
import { page } from '../../signed_in/setup_pieces.js';
import { texts } from './texts/cups.js';
import { administers, managesMatches } from '../../signed_in/committee.js';

loadStyle('/page/cups/admin/cups.css');

/** A league without fixtures has no calendar to propose. */
const noCalendar = { start: '', end: '', days: [], midweek: [], closed: [] };

/**
 * How far a cup has got.
 * @param {Api.Cup} cup
 */
function progressOf(cup) {
  const winner = cup.teams.find(x => x.team === cup.winner);
  const due = dueDraw(cup);
  if (freePlaces(cup) > 0) return texts.places.free(freePlaces(cup));
  if (due) return texts.readyToDraw(stageName(due));
  const current = cup.stages.find(x => !x.complete);
  return winner ? texts.wonBy(winner.name) : current && stageName(current);
}

/** @param {Api.LeagueSeason} season */
function cupList(where, season) {
  const row = ({ where: own, name, teams }) => {
    const cup = readCup(own).data;
    const detail = line(texts.teamCount(teams.length), cup && progressOf(cup));
    return linkRow({ title: name, detail, href: toCupAdmin(own) });
  };
  const cups = cupsOf(season).filter(x => managesMatches(x.where));
  return div(
    { class: 'card stack' },
    cups.length ? rowList(cups, row) : p({}, texts.none),
    administers(where) &&
      buttonRow(
        linkButton(texts.create, toLeague(where, 'cups', 'new'), 'main'),
        linkButton(texts.start.title, toLeague(where, 'cups', 'tournament'), 'main')
      )
  );
}

/** @param {Api.LeagueSeason} season */
function newCup(where, season) {
  const calendar = readCalendar(where, season);
  const teams = teamsOf(season);
  if (!calendar.data && !calendar.problem) return instead(calendar, texts.theCups);
  return div({ class: 'card' }, el(CreateCupForm, { season, teams, calendar: calendar.data ?? noCalendar }));
}

export function CupsPage({ where }) {
  const source = readLeagueSeason(where);
  const season = source.data;
  const [part] = where.rest;
  if (part === 'new') return page(texts.create, instead(source, texts.theCups) ?? newCup(where, season));
  if (part === 'tournament')
    return page(
      texts.start.title,
      instead(source, texts.theCups) ?? div({ class: 'card' }, el(TournamentForm, { season, teams: teamsOf(season) }))
    );
  if (part !== 'manage') return page(texts.title, instead(source, texts.theCups) ?? cupList(where, season));
  const cup = readCup(where);
  const missing = instead(cup, texts.theCups) ?? instead(source, texts.theCups);
  if (missing) return page(leagueEntry(where.league)?.name ?? texts.title, missing);
  return el(CupPage, { where, season, cup: cup.data });
}
