// /league/LEAGUE/SEASON/club/TEAM: one team's matches in all competitions, for its officials.
import { SquadEditor } from '../squads/squad_editor.js';
import { a, div, el, h2, p } from '../components/elements.js';
import { empty, heading, instead, linkButton, tabs } from '../components/pieces.js';
import { pyramidFor } from '../shared/league_data.js';
import { CalendarLink } from '../team_page/calendar/calendar_link.js';
import { readMatches } from '../signed_in/account_matches.js';
import { may } from '../signed_in/catalogue.js';
import { LastChange } from '../signed_in/last_change.js';
import { texts as office } from '../signed_in/texts/office.js';
import { Offers } from '../money/transfers.js';
import { ParentLinks } from '../parents/share_card.js';
import { pyramidOf, to, toLeague } from '../shared/route.js';
import { ClosuresCard } from './closures.js';
import { ClubLinks, ClubOfficials, EarlierResults } from './club_details.js';
import { ComingMatches, comingOf } from './coming_matches.js';
import { awaitsResult, isComing, requestsOf, resultStep, takesLineUp } from './due.js';
import { LineUpCard } from './line_up.js';
import { Linked, linkedMatch } from './linked.js';
import { linkedCards } from './linked_cards.js';
import { readSeasonMatches, teamsIn } from './own_matches.js';
import { RegistrationsCard } from './registrations.js';
import { RequestsCard } from './requests.js';
import { ResultCard } from './result_card.js';
import { SuspensionsCard, suspensionsOf } from './suspensions.js';
import { texts } from './texts/club.js';

/** @import { TeamMatch } from './own_matches.js' */

/** @typedef {import('./own_matches.js').Team} Team */
/** @typedef {import('../shared/route.js').Where} Where */

const comingMatchesShown = 5;

const withoutTeam = body => div({ class: 'middle' }, heading(texts.club.title), body);

const noTeam = (title, help) => withoutTeam(empty(title, help, linkButton(texts.club.toDue, to('due'))));

/**
 * Without a team in the address, it shows the account's team in this competition, or else its first.
 * @param {{where: Where}} properties
 */
export function ClubPage({ where }) {
  const [named] = where.rest;
  const { source, entries } = readSeasonMatches(pyramidFor(where), where.season);
  const absent = instead(source, texts.theMatches, 6);
  if (absent) return withoutTeam(absent);
  const teams = teamsIn(entries);
  const own = named
    ? teams.find(x => x.team === named && pyramidOf(x.where.league) === pyramidOf(where.league))
    : (teams.find(x => x.competitions.includes(where.league)) ?? teams[0]);
  if (own) return el(TeamPage, { where, own, teams, key: own.team });
  if (!named) return noTeam(texts.club.notHere, texts.club.notHereHelp);
  if (!may('result.report', { league: where.league, team: named }))
    return noTeam(texts.club.notYours, texts.club.notYoursHelp);
  // An administrator can act for any team.
  const other = readMatches(pyramidOf(where.league), { season: where.season, team: named });
  if (!other.data) return withoutTeam(instead(other, texts.theMatches, 6));
  const [team] = teamsIn(other.data.competitions);
  return team
    ? el(TeamPage, { where, own: team, teams: [], key: named })
    : noTeam(texts.club.notHere, texts.club.notHereHelp);
}

/** @param {Team} own */
const squadPage = ({ where, team, name }) =>
  div(
    { class: 'middle directory' },
    heading(`${name}: ${texts.club.squad}`),
    el(SquadEditor, { where, team }),
    p({}, a({ class: 'more', href: toLeague(where, 'club', team) }, office.back.club))
  );

/** @param {{where: Where, own: Team, teams: Team[]}} properties */
function TeamPage({ where, own, teams }) {
  if (where.rest[1] === 'squad') return squadPage(own);
  const linked = linkedMatch(where, own.matches);
  const first = linkedCards(where.query, own, linked);
  const shows = part => !where.query.has('match') && where.query.get('show') === part;
  const matches = own.matches.filter(x => x !== linked);
  const open = matches.filter(resultStep);
  const [last, ...earlier] = matches.filter(x => x.match.score && !open.includes(x)).reverse();
  const lineUps = [matches.filter(awaitsResult).at(-1) ?? last, own.matches.find(isComing)];
  /** @param {TeamMatch} item */
  const resultCard = item => el(ResultCard, { item, key: item.key });
  /** @param {Team} x */
  const tabOf = x => ({ words: x.name, href: toLeague(x.where, 'club', x.team), isCurrent: x === own });
  return div(
    { class: 'middle club' },
    heading(own.name),
    teams.length > 1 && tabs(texts.club.teams, teams.map(tabOf)),
    div(
      { class: 'two' },
      div(
        {},
        first && el(Linked, { key: where.query.toString() }, first),
        open.length > 0 && h2({ class: 'club-part' }, texts.club.due),
        open.map(resultCard),
        el(RequestsCard, { requests: matches.flatMap(requestsOf) }),
        !shows('transfers') && el(Offers, { where: own.where, team: own.team }),
        !shows('suspensions') && suspensionsOf(own).length > 0 && el(SuspensionsCard, { own }),
        el(ComingMatches, { items: comingOf(own, comingMatchesShown) }),
        lineUps
          .filter(x => x && x !== linked && takesLineUp(x))
          .map(item =>
            el(LineUpCard, { item: /** @type {import('./own_matches.js').TeamMatch} */ (item), key: item?.key })
          ),
        own.desk.rules?.registration && el(RegistrationsCard, { own })
      ),
      div(
        {},
        last && [h2({ class: 'club-part' }, texts.club.last), resultCard(last)],
        el(EarlierResults, { items: earlier }),
        el(ClubLinks, { own }),
        el(ClosuresCard, { own }),
        el(ClubOfficials, { own }),
        el(ParentLinks, { where: own.where, team: own.team, name: own.name }),
        el(CalendarLink, { where: own.where, team: own.team })
      )
    ),
    el(LastChange, {})
  );
}
