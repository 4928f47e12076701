// People: the clubs' officials and the league's administrators, squads, referees, and everyone by name.
import { a, Component, details, div, el, h2, li, p, section, strong, summary, ul } from '../components/elements.js';
import { action, hint, linkRow, panel, selectField } from '../components/controls.js';
import { empty, heading, instead, tabs } from '../components/pieces.js';
import { accountsOf, may, me, pyramidOfAccount } from '../signed_in/catalogue.js';
import { FailedMail } from '../accounts/mail.js';
import { texts as office } from '../signed_in/texts/office.js';
import { nextStep } from '../shared/next_step.js';
import { go, toLeague } from '../shared/route.js';
import { AccountRow, linkPanel, PersonForm } from './account_row.js';
import { ClubOfficials, officialsOf } from './club_officials.js';
import { CommitteeCard } from './committee_card.js';
import { Duplicates } from './duplicates.js';
import { clubsOf, createAccount, isReadingLink, isUnclaimed, tenantsOf } from '../accounts/invitations.js';
import { competitionsByTeam, readLeagueSeason } from '../signed_in/league_season.js';
import { PeopleSearch, personDetail } from './people_search.js';
import { ErasurePage } from './person_erasure.js';
import { PersonPage } from './person_page.js';
import { personAddress, playerAddress } from './person_requests.js';
import { SquadEditor } from '../squads/squad_editor.js';
import { texts } from './texts/people.js';
import { texts as refereeTexts } from '../referees/texts/referees.js';
import { texts as squads } from '../squads/texts/squads.js';

/**
 * @param {Api.AccountDetails[]} accounts
 * @param {(...values: any[]) => any} [remarkOn]
 */
const accountList = (where, accounts, remarkOn) =>
  ul(
    { class: 'rows' },
    ...accounts.map(account => el(AccountRow, { key: account.account, where, account, remark: remarkOn?.(account) }))
  );

/** The accounts of one role. Properties: `where`, `pyramid`, `accounts`, `role`, `title`, `invite`, `help`. */
class RoleCard extends Component {
  constructor(properties) {
    super(properties);
    this.state = { isOpen: false, link: null };
  }

  render({ where, pyramid, accounts, role, title, invite, help }, { isOpen, link }) {
    return section(
      { class: 'card stack', 'aria-label': title },
      h2({}, title),
      help && p({ class: 'quiet' }, help),
      accountList(
        where,
        accounts.filter(x => x.role === role && !isReadingLink(x) && !x.duties?.length)
      ),
      link && linkPanel(link, () => this.setState({ link: null })),
      isOpen
        ? panel(
            el(PersonForm, {
              submit: texts.createLink,
              save: person => createAccount(pyramid, person, { role }, accounts),
              done: account => this.setState({ isOpen: false, link: account }),
              cancel: () => this.setState({ isOpen: false })
            })
          )
        : action(invite, () => this.setState({ isOpen: true, link: null }))
    );
  }
}

/**
 * The accounts of all of a league's tenants, as `read` gives them.
 * @param {Api.League} league
 */
function readAccounts(league) {
  const sources = tenantsOf(league).map(accountsOf);
  return (
    sources.find(x => !x.data) ?? {
      problem: null,
      data: {
        accounts: sources.flatMap(x => x.data?.accounts),
        next: sources.some(x => x.data?.next)
      }
    }
  );
}

/**
 * Sponsors, officials of no listed club, and accounts of no league. The link waits for the list:
 * otherwise it would move while it is tapped.
 * @param {import('../signed_in/league_season.js').Where} where
 * @param {Api.AccountDetails[]} accounts The league's accounts.
 * @param {Set<any>} listed Those that are shown with a club.
 */
function otherAccounts(where, accounts, listed) {
  const all = pyramidOfAccount(me()?.account ?? '') ? null : accountsOf();
  const others = accounts
    .filter(x => x.role === 'SPONSOR' || (x.role === 'TEAM_OWNER' && !isUnclaimed(x) && !listed.has(x)))
    .concat(all?.data?.accounts ?? []);
  return section(
    { class: 'card stack' },
    h2({}, texts.others),
    (all && instead(all, texts.theAccounts, 2)) ?? [
      others.length > 0 && accountList(where, others, x => office.roles[x.role]),
      a({ href: toLeague(where, 'do', 'account.create') }, texts.otherAccount)
    ]
  );
}

function officialsTab(where, season, { accounts, next }) {
  const { pyramid } = season.league;
  const clubs = clubsOf(season);
  const listed = new Set(clubs.flatMap(x => officialsOf(x, accounts)));
  return div(
    {},
    may('mail.repeat', where) && tenantsOf(season.league).map(x => el(FailedMail, { key: x, pyramid: x })),
    clubs.length > 0 && el(ClubOfficials, { where, pyramid, clubs, accounts }),
    el(RoleCard, {
      where,
      pyramid,
      accounts,
      role: 'LEAGUE_ADMINISTRATOR',
      title: texts.administrators,
      invite: texts.inviteAdministrator
    }),
    el(CommitteeCard, { where, pyramid, accounts }),
    otherAccounts(where, accounts, listed),
    next && hint(texts.notAll(accounts.length)),
    details(
      {},
      summary({}, texts.whoMay),
      ul(
        { class: 'plain' },
        ...Object.entries(office.roles).map(([role, name]) =>
          li({ key: role }, strong({}, name), ': ', office.roleHelp[role])
        )
      )
    )
  );
}

const refereesTab = (where, season, { accounts }) => [
  el(RoleCard, {
    key: 'referees',
    where,
    pyramid: season.league.pyramid,
    accounts,
    role: 'VIEWER',
    title: texts.referees,
    help: texts.refereesHelp,
    invite: texts.inviteReferee
  }),
  div(
    { class: 'card', key: 'appointments' },
    linkRow({ title: refereeTexts.title, detail: refereeTexts.linkHelp, href: toLeague(where, 'appointments') })
  )
];

/**
 * The address names the team: …/LEAGUE/SEASON/people/squads/TEAM.
 * @param {Api.LeagueSeason} season
 */
function squadsTab(where, season) {
  const divisions = competitionsByTeam(season).filter(x => !x.isCup || x.teams.length > 0);
  const teams = divisions.flatMap(division =>
    [...division.teams]
      .sort((x, y) => x.name.localeCompare(y.name))
      .map(x => ({ ...x, division, address: toLeague(division.where, 'people', 'squads', x.team) }))
  );
  const own = teams.filter(x => x.division.where.league === where.league);
  const chosen = own.find(x => x.team === where.rest[1]) ?? own[0] ?? teams[0];
  if (!chosen) return empty(texts.noTeams, texts.noTeamsHelp, nextStep(where, 'teams'));
  return div(
    {},
    div(
      { class: 'people-chooser' },
      selectField({
        label: squads.team,
        name: 'squad-team',
        value: chosen.address,
        options: teams.map(x => [x.address, divisions.length > 1 ? `${x.name} (${x.division.name})` : x.name]),
        change: go
      })
    ),
    el(SquadEditor, {
      key: chosen.address,
      where: chosen.division.where,
      team: chosen.team,
      addressOf: key => playerAddress(chosen.division.where, key)
    })
  );
}

function everyoneTab(where) {
  const draw = x => linkRow({ title: x.name, detail: personDetail(x), href: personAddress(where, x.id) });
  return div(
    {},
    el(Duplicates, { where }),
    div({ class: 'card' }, el(PeopleSearch, { key: where.league, where, draw }))
  );
}

function tabContent(tab, where) {
  if (tab === 'everyone') return everyoneTab(where);
  const season = readLeagueSeason(where);
  if (!season.data) return instead(season, texts.theLeague, 6);
  if (tab === 'squads') return squadsTab(where, season.data);
  const accounts = readAccounts(season.data.league);
  if (!accounts.data) return instead(accounts, texts.theAccounts, 6);
  return (tab === 'referees' ? refereesTab : officialsTab)(where, season.data, accounts.data);
}

/** @param {{where: import('../signed_in/league_season.js').Where & {rest: string[]}}} properties */
export function PeoplePage({ where }) {
  const tab = Object.hasOwn(texts.tabs, where.rest[0] ?? '') ? where.rest[0] : 'officials';
  const [, id, step] = where.rest;
  if (tab === 'everyone' && id) return el(step === 'erase' ? ErasurePage : PersonPage, { key: id, where, id });
  return div(
    { class: 'middle directory' },
    heading(texts.title),
    tabs(
      texts.title,
      Object.entries(texts.tabs).map(([name, words]) => ({
        words,
        href: toLeague(where, 'people', name),
        isCurrent: name === tab
      }))
    ),
    tabContent(tab, where)
  );
}
