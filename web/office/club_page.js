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
import { isOpen, isSameScore, isVoid } from '../match_rules.js';
import { crest } from '../league_pieces.js';
import { empty, heading, icon, instead } from '../components/pieces.js';
import { leaguePath, toLeague } from '../route.js';
import { navLink } from '../components/address.js';
import { day, dayOfSeason, scoreText, weekdayAndTime } from '../words.js';
import { audienceNote } from './audience.js';
import { CalendarLink } from './calendar_link.js';
import { accountsOf, may, me, ownTeam, ownTeams, pyramidOf, usesTransfers } from './catalogue.js';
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
import { expected, pairOf } from './matches.js';
import { LineUpCard, RegisterCard } from './line_up.js';
import { latest, refusal, send } from './outbox.js';
import { RequestForm } from './request_form.js';
import { ScoreEntry } from './score_entry.js';
import { texts } from './texts.js';
import { Offers } from './transfers.js';
import { mayDiscard } from './unsaved.js';
import { isDue, today } from './weeks.js';

const other = (match, team) => (match.home === team ? match.away : match.home);

// -- results --------------------------------------------------------------------------------------

/** A match that is over: what both clubs have said, and what is missing. */
class ResultCard extends Component {
  constructor(properties) {
    super(properties);
    this.state = { typing: false };
  }

  render({ where, names, team, match, said, rules }, { typing }) {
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
      p({ class: 'quiet' }, [day(match.date), match.time].filter(Boolean).join(', ')),
      no && p({ class: 'bad-words', role: 'alert' }, no.sentence),
      match.score && p({}, texts.tasks.recorded(match.score)),
      theirs && p({}, texts.tasks.says(theirs.name, theirs.score)),
      mine && p({}, texts.club.youSaid(mine)),
      mine && !match.score && p({ role: 'status' }, differs ? texts.club.differs : theirs ? '' : texts.club.waits(deadline)),
      typing || (!mine && !theirs && !match.score)
        ? el(ScoreEntry, { names, match, rules, from: mine ?? theirs?.score ?? match.score, done })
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
    this.state = { moving: 0 };
  }

  render({ where, names, team, matches, requests }, { moving }) {
    const groundOf = readGrounds(where);
    const asked = match => requests.find(x => x.number === match.number && x.state === 'OPEN');
    return section(
      { class: 'card' },
      h2({}, texts.club.coming),
      matches.length === 0 && p({ class: 'quiet' }, texts.club.nothingComes),
      ul(
        { class: 'plain coming' },
        ...matches.map(x =>
          li(
            { key: x.number },
            div(
              { class: 'coming-match' },
              crest(other(x, team), names.get(other(x, team)) ?? '?', 26),
              div(
                { class: 'grow' },
                strong(
                  {},
                  (x.home === team ? texts.club.atHome : texts.club.away)(
                    names.get(other(x, team)) ?? other(x, team)
                  )
                ),
                p(
                  { class: 'quiet' },
                  [x.date ? day(x.date) : texts.match.states.POSTPONED, x.time, venueText(x, groundOf(x))]
                    .filter(Boolean)
                    .join(', ')
                )
              ),
              !asked(x) &&
                x.date &&
                may('fixture.request', { league: where.league, team }) &&
                button(
                  {
                    type: 'button',
                    class: 'button small',
                    'aria-expanded': String(moving === x.number),
                    'aria-label': texts.club.otherDayFor(names.get(other(x, team))),
                    onClick: event =>
                      mayDiscard(event.currentTarget.closest('.coming')) &&
                      this.setState({ moving: moving === x.number ? 0 : x.number })
                  },
                  texts.club.otherDay
                )
            ),
            moving === x.number &&
              el(RequestForm, {
                where,
                team,
                match: x,
                names,
                close: () => this.setState({ moving: 0 })
              })
          )
        )
      )
    );
  }
}

/** What this club has asked for, and what others ask of it. */
function Requests({ where, names, team, byNumber, requests, consents }) {
  const open = requests.filter(x => {
    const match = byNumber.get(x.number);
    return x.state === 'OPEN' && match && (match.home === team || match.away === team);
  });
  if (!open.length) return null;
  return section(
    { class: 'card tasks' },
    h2({}, texts.club.requests),
    ul(
      {},
      ...open.map(x => {
        const match = byNumber.get(x.number);
        const isOwn = x.team === team;
        const word = consents.find(y => y.request === x.request);
        const name = names.get(isOwn ? other(match, team) : team);
        return li(
          { class: 'task', key: x.request },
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

const byDay = (x, y) =>
  (x.date || '9').localeCompare(y.date || '9') || x.time.localeCompare(y.time);

/**
 * /league/LEAGUE/SEASON/club/TEAM. Without a team it shows the account's first one in this division,
 * or else in another division of the league.
 */
export function ClubPage({ where }) {
  const own = ownTeams(where);
  if (!own) return div({ class: 'middle' }, heading(texts.club.title), instead({}, texts.match.theMatches, 6));
  const first = own.find(x => x.where.league === where.league) ?? own[0];
  const shown = where.rest[0] ? { where, team: where.rest[0] } : first;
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
  const fixtures = source.data.fixtures.map(x => expected(where, x));
  const matches = fixtures
    .filter(x => (x.home === team || x.away === team) && !isVoid(x))
    .sort(byDay);
  const desk = deskOf(where, team) ?? { reports: [], consents: [], closed: [], rules: null };
  const said = new Map(desk.reports.map(x => [x.number, x]));
  const due = matches.filter(isDue);
  const disputed = matches.filter(x => x.score && said.has(x.number));
  const coming = matches.filter(x => isOpen(x) && !due.includes(x));
  const common = { where, names, team, rules: source.data.rules };
  const tiles = links.filter(([part]) => part !== 'transfers' || usesTransfers(where));
  const lately = matches.filter(x => x.score && !disputed.includes(x)).at(-1);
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
    ...[...due, ...disputed].map(x =>
      el(ResultCard, { key: x.number, ...common, match: x, said: said.get(x.number) })
    ),
    el(Requests, {
      ...common,
      byNumber: new Map(fixtures.map(x => [x.number, x])),
      requests: source.data.requests,
      consents: desk.consents
    }),
    el(Offers, common),
    el(Coming, {
      ...common,
      matches: coming.slice(0, 5),
      requests: source.data.requests
    }),
    desk.rules?.line_ups &&
      [due.at(-1) ?? lately, coming[0]]
        .filter(Boolean)
        .map(x => el(LineUpCard, { key: 'line-up' + x.number, ...common, match: x, desk })),
    desk.rules?.registration && el(RegisterCard, { where, team, desk }),
    lately && el(LastResult, { key: lately.number, ...common, match: lately }),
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
