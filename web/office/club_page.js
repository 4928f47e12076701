// A club's own page, for its secretary at the pitch: the score with two thumbs, and whatever else
// the club says by itself.
import {
  a,
  button,
  classes,
  Component,
  div,
  el,
  form,
  h2,
  input,
  label,
  li,
  nav,
  p,
  section,
  span,
  strong,
  ul
} from '../components/elements.js';
import { SquadEditor } from '../admin/squad_editor.js';
import { read } from '../components/data.js';
import { readGrounds, venueText } from '../grounds.js';
import { leagueEntry } from '../league_data.js';
import { isOpen, isSameScore, isUnarranged, isVoid } from '../match_rules.js';
import { crest } from '../league_pieces.js';
import { empty, heading, icon, instead } from '../components/pieces.js';
import { leaguePath, toLeague } from '../route.js';
import { navLink } from '../components/address.js';
import { day, dayOfSeason, scoreText, weekdayAndTime } from '../words.js';
import { audienceNote } from './audience.js';
import { CalendarLink } from './calendar_link.js';
import {
  accountsOf,
  competitionsOfAccount,
  may,
  me,
  ownTeam,
  ownTeams,
  pyramidOf,
  usesTransfers
} from './catalogue.js';
import {
  aboutReport,
  aboutRequest,
  closeGround,
  consent,
  deskOf,
  isAnswered,
  report,
  requestText,
  saidOf
} from './desk.js';
import { LastChange } from './last_change.js';
import { cupRoundOf, expected, pairOf, stateText } from './matches.js';
import { LineUpCard, RegisterCard } from './line_up.js';
import { latest, refusal, send } from './outbox.js';
import { RequestForm } from './request_form.js';
import { ScoreEntry } from './score_entry.js';
import { texts } from './texts.js';
import { Offers } from './transfers.js';
import { mayDiscard } from './unsaved.js';
import { isDue, today } from './weeks.js';

const other = (match, team) => (match.home === team ? match.away : match.home);

/**
 * One of a team's matches, with what its cards need to know about its division or cup.
 * @typedef {object} TeamMatch
 * @property {string} key
 * @property {{league: string, season: string}} where
 * @property {any} list The FixtureList.
 * @property {Map<string, string>} names
 * @property {any} desk
 * @property {string} team
 * @property {any} match
 * @property {any} [said] The reports that are still open.
 */

const noDesk = { reports: [], consents: [], closed: [], rules: null };

/** @returns {TeamMatch[]} */
function matchesIn(where, list, team) {
  const names = new Map(list.teams.map(x => [x.team, x.name]));
  const desk = deskOf(where, team) ?? noDesk;
  return list.fixtures
    .map(x => expected(where, x))
    .filter(x => (x.home === team || x.away === team) && !isVoid(x))
    .map(match => ({
      key: `${where.league}/${match.number}`,
      where,
      list,
      names,
      desk,
      team,
      match,
      said: desk.reports.find(x => x.number === match.number)
    }));
}

/** A team's matches in the league's cups, other than the competition at `where`. */
const cupMatchesOf = (where, team) =>
  competitionsOfAccount(me(), where)
    .filter(x => x.league !== where.league && leagueEntry(x.league).cup)
    .filter(x => pyramidOf(x.league) === pyramidOf(where.league))
    .flatMap(x => {
      const list = read(leaguePath(x) + 'fixtures').data;
      return list?.teams.some(y => y.team === team) ? matchesIn(x, list, team) : [];
    });

/** @param {TeamMatch} item */
const openRequests = ({ list, match }) =>
  list.requests.filter(x => x.number === match.number && x.state === 'OPEN');

// -- results --------------------------------------------------------------------------------------

/** A match that is over: what both clubs have said, and what is missing. */
class ResultCard extends Component {
  constructor(properties) {
    super(properties);
    this.state = { typing: false };
  }

  render({ where, names, team, match, said, list }, { typing }) {
    const all = said ? saidOf(names, match, said) : [];
    const last = latest(aboutReport(where, match));
    const no = refusal(aboutReport(where, match));
    const mine = last?.shown ?? all.find(x => x.team === team)?.score;
    const theirs = all.find(x => x.team !== team);
    const done = score => {
      send(report(where, match, names, team, score));
      this.setState({ typing: false });
    };
    const deadline = Number(said?.enough_ms) ? weekdayAndTime(Number(said.enough_ms)) : '';
    const differs = mine && theirs && !isSameScore(mine, theirs.score);
    const change = words_ =>
      button(
        { type: 'button', class: 'button', onClick: () => this.setState({ typing: true }) },
        words_
      );
    return section(
      { class: 'card report', 'aria-label': pairOf(names, match) },
      h2({}, pairOf(names, match)),
      match.stage > 0 && p({}, cupRoundOf(list, match)),
      p({ class: 'quiet' }, [day(match.date), match.time].filter(Boolean).join(', ')),
      no && p({ class: 'bad-words', role: 'alert' }, no.sentence),
      match.score && p({}, texts.tasks.recorded(match.score)),
      theirs && p({}, texts.tasks.says(theirs.name, theirs.score)),
      mine && p({}, texts.club.youSaid(mine)),
      mine && !match.score && p({ role: 'status' }, differs ? texts.club.differs : theirs ? '' : texts.club.waits(deadline)),
      typing || (!mine && !theirs && !match.score)
        ? el(ScoreEntry, { names, match, list, from: mine ?? theirs?.score ?? match.score, done })
        : div(
            { class: 'toolbar' },
            !mine &&
              theirs &&
              button(
                { type: 'button', class: 'button main', onClick: () => done(theirs.score) },
                texts.club.isRight(theirs.score)
              ),
            change(mine || match.score ? texts.club.change : texts.club.wasDifferent)
          )
    );
  }
}

/** The newest result, which may be wrong. */
class LastResult extends Component {
  constructor(properties) {
    super(properties);
    this.state = { wrong: false };
  }

  render(properties, { wrong }) {
    const { names, match } = properties;
    if (wrong) return el(ResultCard, { ...properties, said: null });
    return p(
      { class: 'last-result' },
      `${names.get(match.home)} ${scoreText(match.score)} ${names.get(match.away)}`,
      ' ',
      button(
        { type: 'button', class: 'link', onClick: () => this.setState({ wrong: true }) },
        texts.club.isWrong
      )
    );
  }
}

// -- other days -----------------------------------------------------------------------------------

/** Matches to come, and the wish to play one on another day. */
class Coming extends Component {
  constructor(properties) {
    super(properties);
    this.state = { moving: '' };
  }

  /** @param {TeamMatch} item */
  row(item) {
    const { key, where, list, names, team, match } = item;
    const isMoving = this.state.moving === key;
    const opponent = names.get(other(match, team)) ?? other(match, team);
    const venue = venueText(match, readGrounds(where)(match));
    return li(
      { key },
      div(
        { class: 'coming-match' },
        crest(other(match, team), opponent, 26),
        div(
          { class: 'grow' },
          strong({}, (match.home === team ? texts.club.atHome : texts.club.away)(opponent)),
          match.stage > 0 && p({}, cupRoundOf(list, match)),
          p(
            { class: 'quiet' },
            [match.date ? day(match.date) : stateText(match), match.time, venue]
              .filter(Boolean)
              .join(', ')
          )
        ),
        !openRequests(item).length &&
          (match.date || isUnarranged(match)) &&
          may('fixture.request', { league: where.league, team }) &&
          button(
            {
              type: 'button',
              class: 'button small',
              'aria-expanded': String(isMoving),
              'aria-label': (match.date ? texts.club.otherDayFor : texts.club.proposeDateFor)(opponent),
              onClick: event =>
                mayDiscard(event.currentTarget.closest('.coming')) &&
                this.setState({ moving: isMoving ? '' : key })
            },
            match.date ? texts.club.otherDay : texts.club.proposeDate
          )
      ),
      isMoving &&
        el(RequestForm, { where, team, match, names, close: () => this.setState({ moving: '' }) })
    );
  }

  render({ matches }) {
    return section(
      { class: 'card' },
      h2({}, texts.club.coming),
      matches.length === 0 && p({ class: 'quiet' }, texts.club.nothingComes),
      ul({ class: 'plain coming' }, ...matches.map(x => this.row(x)))
    );
  }
}

/**
 * What this club has asked for, and what others ask of it.
 * @param {{matches: TeamMatch[]}} properties
 */
function Requests({ matches }) {
  const open = matches.flatMap(item => openRequests(item).map(request => ({ ...item, request })));
  if (!open.length) return null;
  return section(
    { class: 'card tasks' },
    h2({}, texts.club.requests),
    ul(
      {},
      ...open.map(({ where, names, desk, team, match, request: x }) => {
        const isOwn = x.team === team;
        const word = desk.consents.find(y => y.request === x.request);
        const name = names.get(isOwn ? other(match, team) : team);
        return li(
          { class: 'task', key: aboutRequest(where, x) },
          strong(
            {},
            pairOf(names, match),
            match.date && `, ${dayOfSeason(match.date)}`
          ),
          p(
            {},
            requestText(names, x),
            (isOwn || word) && ` ${texts.tasks.word(name, word)}`,
            ` ${texts.club.leagueDecides}`
          ),
          !isOwn &&
            !isAnswered(aboutRequest(where, x)) &&
            div(
              { class: 'task-choices' },
              ...[true, false].map(agrees =>
                button(
                  {
                    type: 'button',
                    class: classes('choice', agrees && 'good'),
                    key: String(agrees),
                    'aria-pressed': word ? String(word.agrees === agrees) : undefined,
                    onClick: () => send(consent(where, x, team, agrees))
                  },
                  agrees ? texts.club.agree : texts.club.cannot
                )
              )
            )
        );
      })
    )
  );
}

// -- the ground -----------------------------------------------------------------------------------

class ClosedDays extends Component {
  constructor(properties) {
    super(properties);
    this.state = { wrong: '' };
  }

  async save(days) {
    const { where, team } = this.props;
    const outcome = await send(closeGround(where, team, days));
    this.setState({ wrong: outcome.ok ? '' : outcome.body.detail });
    return outcome.ok;
  }

  render({ days }, { wrong }) {
    const field = (name, words_, type, more = {}) =>
      label(
        { class: 'field' },
        span({}, words_),
        input({ name, type, ...more }),
        type === 'text' && audienceNote('ground.close', 'days', name)
      );
    return section(
      { class: 'card' },
      h2({}, texts.club.closedDays),
      p({ class: 'quiet' }, texts.club.closedHelp),
      ul(
        { class: 'plain wish-list' },
        ...days.map((x, i) =>
          li(
            { key: x.from + x.to },
            span(
              { class: 'grow' },
              x.to && x.to !== x.from ? `${day(x.from)} – ${day(x.to)}` : day(x.from),
              x.reason && `: ${x.reason}`
            ),
            button(
              {
                type: 'button',
                class: 'icon-button',
                'aria-label': texts.club.openAgain(day(x.from)),
                onClick: () => this.save(days.filter((_, at) => at !== i))
              },
              icon('M6 6l12 12', 'M18 6L6 18')
            )
          )
        )
      ),
      form(
        {
          class: 'move-form',
          onSubmit: async event => {
            event.preventDefault();
            const whole = event.currentTarget;
            const { from, to, reason } = whole.elements;
            const added = { from: from.value, to: to.value, reason: reason.value.trim() };
            if (await this.save([...days, added])) whole.reset();
          }
        },
        field('from', texts.club.closedFrom, 'date', { required: true, min: today() }),
        field('to', texts.club.closedTo, 'date'),
        field('reason', texts.fields.reason, 'text', { maxlength: 300 }),
        button({ type: 'submit', class: 'button' }, texts.club.close)
      ),
      wrong && p({ class: 'bad-words', role: 'alert' }, wrong)
    );
  }
}

// -- the club -------------------------------------------------------------------------------------

function People({ where, team }) {
  const known = accountsOf(pyramidOf(where.league)).data;
  const people = (known?.accounts ?? []).filter(x => x.teams.includes(team));
  return section(
    { class: 'card' },
    h2({}, texts.club.people),
    ul(
      { class: 'plain' },
      ...people.map(x =>
        li(
          { key: x.account },
          strong({}, x.name),
          ' ',
          span(
            { class: 'quiet' },
            [texts.roles[x.role], x.contact, !x.active && texts.accounts.invited]
              .filter(Boolean)
              .join(' · ')
          )
        )
      )
    ),
    p({}, a({ href: '#/account' }, texts.first.change))
  );
}

/** Each is a part of the club's or the team's page, with its icon. */
const links = [
  ['squad', 'club', ['M9 5a3.5 3.5 0 1 0 .01 0', 'M3 20c0-4 2.5-6 6-6s6 2 6 6']],
  ['transfers', 'team', ['M4 8h14', 'M14 4l4 4-4 4', 'M20 16H6', 'M10 12l-4 4 4 4']],
  ['results', 'team', ['M5 5h14v15H5z', 'M8 12l3 3 5-6']]
];

const mostComing = 5;

const byDay = ({ match: x }, { match: y }) =>
  (x.date || '9').localeCompare(y.date || '9') || x.time.localeCompare(y.time);

/**
 * /league/LEAGUE/SEASON/club/TEAM. Without a team it shows the account's first one in this division,
 * or else in another division of the league.
 */
export function ClubPage({ where }) {
  const own = ownTeams(where);
  if (!own) return div({ class: 'middle' }, heading(texts.club.title), instead({}, texts.match.theMatches, 6));
  const first = own.find(x => x.where.league === where.league) ?? own[0];
  const [named] = where.rest;
  // In a cup, the page is that of the team's division, which includes its cup matches.
  const ofDivision = leagueEntry(where.league)?.cup ? own.find(x => x.team === named) : null;
  const shown = named ? { where: { ...where, ...ofDivision?.where }, team: named } : first;
  const team = shown?.team ?? ownTeam(me(), where.league);
  return el(TeamMatches, { where: shown?.where ?? where, team, own, key: team });
}

function TeamMatches({ where, team, own }) {
  const source = read(leaguePath(where) + 'fixtures');
  const absent = instead(source, texts.match.theMatches, 6);
  if (absent) return div({ class: 'middle' }, heading(texts.club.title), absent);
  const names = new Map(source.data.teams.map(x => [x.team, x.name]));
  if (!may('result.report', { league: where.league, team }))
    return div(
      {},
      heading(texts.club.title),
      empty(texts.form.notAllowed, texts.form.askOfficial)
    );
  if (!names.has(team))
    return div({}, heading(texts.club.title), empty(texts.club.notHere, texts.club.notHereHelp));
  if (where.rest?.[1] === 'squad')
    return div(
      { class: 'middle' },
      heading(`${names.get(team)}: ${texts.club.squad}`),
      el(SquadEditor, { where, team }),
      p({}, a({ class: 'more', href: toLeague(where, 'club', team) }, texts.back.club))
    );
  const matches = [...matchesIn(where, source.data, team), ...cupMatchesOf(where, team)].sort(byDay);
  const desk = deskOf(where, team) ?? noDesk;
  const due = matches.filter(x => isDue(x.match));
  const disputed = matches.filter(x => x.match.score && x.said);
  const coming = matches.filter(x => isOpen(x.match) && !due.includes(x));
  const tiles = links.filter(([part]) => part !== 'transfers' || usesTransfers(where));
  const lately = matches.filter(x => x.match.score && !disputed.includes(x)).at(-1);
  return div(
    { class: 'middle club' },
    heading(names.get(team)),
    own.length > 1 &&
      nav(
        { class: 'tabs', 'aria-label': texts.club.teams },
        ...own.map(x =>
          navLink(
            toLeague(x.where, 'club', x.team),
            x.team === team && x.where.league === where.league,
            x.name
          )
        )
      ),
    due.length + disputed.length > 0 && h2({ class: 'club-part' }, texts.club.due),
    ...[...due, ...disputed].map(x => el(ResultCard, x)),
    el(Requests, { matches }),
    el(Offers, { where, names, team }),
    // The next cup match is listed even if it is a long way off, or has no date.
    el(Coming, {
      matches: coming.filter((x, i) => i < mostComing || x === coming.find(y => y.match.stage > 0))
    }),
    [due.at(-1) ?? lately, coming[0]]
      .filter(x => x?.desk.rules?.line_ups)
      .map(x => el(LineUpCard, { ...x, key: 'line-up' + x.key })),
    desk.rules?.registration && el(RegisterCard, { where, team, desk }),
    lately && el(LastResult, lately),
    div(
      { class: 'office-tiles' },
      ...tiles.map(([part, page, drawing]) =>
        a(
          { class: 'office-tile', key: part, href: toLeague(where, page, team, part) },
          icon(...drawing),
          span({}, strong({}, texts.club[part]))
        )
      )
    ),
    // Saving replaces all closed days, so they have to be known first.
    desk.rules &&
      el(ClosedDays, {
        where,
        team,
        days: desk.closed.find(x => x.team === team)?.days ?? []
      }),
    el(People, { where, team }),
    el(CalendarLink, { where, team }),
    el(LastChange, {})
  );
}
