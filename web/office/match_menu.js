// What becomes of a match beside its result: called off, broken off, awarded, moved, taken back. Two
// taps do for what happens most.
import {
  a,
  button,
  Component,
  div,
  el,
  fieldset,
  form,
  h2,
  input,
  label,
  legend,
  li,
  option,
  p,
  select,
  span,
  ul
} from '../components/elements.js';
import { read } from '../components/data.js';
import { instead } from '../components/pieces.js';
import { leaguePath, toLeague } from '../route.js';
import { dayOfSeason, shortName } from '../words.js';
import { audienceNote, note } from './audience.js';
import { may, squadOf, teamPath } from './catalogue.js';
import { closedOn, deskOf } from './desk.js';
import {
  aboutOf,
  awardMatch,
  breakOff,
  collisions,
  move,
  postpone,
  setScorers,
  takeBack
} from './matches.js';
import { ReportForm } from './match_report.js';
import { latest, send } from './outbox.js';
import { RefereeChoice } from './referee_choice.js';
import { texts } from './texts.js';
import { mayDiscard } from './unsaved.js';
import { usualTime } from './weeks.js';

const choice = (words, act, kind = '') =>
  button({ type: 'button', class: 'choice ' + kind, onClick: act, key: words }, words);

const group = (name, ...choices) =>
  fieldset({ class: 'choices', key: name }, legend({}, name), div({}, ...choices));

/** Another day, and what is on it already. */
export class MoveForm extends Component {
  constructor(properties) {
    super(properties);
    const { date, postponed_from, time, reason } = properties.match;
    // A match that was called off has lost its kick-off, and is moved for the same reason.
    this.state = date
      ? { date, time: time ?? '', reason: '' }
      : { date: '', time: usualTime(properties.fixtures, postponed_from), reason: reason ?? '' };
  }

  /** `command` makes of it what is sent, as `message`; without one the match is moved at once. */
  render(properties, { date, time, reason }) {
    const { where, match, names, fixtures, close, command = move, submit, closed = [] } = properties;
    const { message = 'fixture.update' } = properties;
    const found = collisions(fixtures, match, date);
    const shut = closedOn(closed, match.home, date);
    const field = (name, type, value, more = {}) =>
      label(
        { class: 'field' },
        span({}, texts.fields[name]),
        input({
          type,
          name,
          value,
          onInput: event => this.setState({ [name]: event.currentTarget.value }),
          ...more
        }),
        type === 'text' && audienceNote(message, name)
      );
    return form(
      {
        class: 'move-form',
        onSubmit: event => {
          event.preventDefault();
          send(command(where, match, names, { date, time, reason }));
          close();
        }
      },
      field('date', 'date', date, { required: true }),
      field('time', 'time', time),
      field('reason', 'text', reason, { maxlength: 300 }),
      found.length > 0 &&
        div(
          { class: 'collisions', role: 'status' },
          ul(
            {},
            ...found.map(x =>
              li(
                { class: x.kind === 'near' ? '' : 'bad', key: x.match.number + x.team },
                texts.match.collisions[x.kind](
                  names.get(x.team),
                  `${shortName(names.get(x.match.home))} – ${shortName(names.get(x.match.away))}`,
                  dayOfSeason(x.match.date)
                )
              )
            )
          )
        ),
      shut &&
        p(
          { class: 'bad-words', role: 'status' },
          texts.match.isClosed(names.get(match.home), shut.reason)
        ),
      found.length === 0 && !shut && date && p({ class: 'quiet', role: 'status' }, texts.match.isFree),
      button({ type: 'submit', class: 'button main' }, submit ?? texts.match.moveIt)
    );
  }
}

/** Who scored, of the squads: so one player is one player. */
class ScorersForm extends Component {
  constructor(properties) {
    super(properties);
    /** What was chosen here, by side and number of the goal. */
    this.state = {};
  }

  render({ where, match, names, close }, changed) {
    const sides = ['home', 'away'];
    const source = read(`${leaguePath(where)}goals?number=${match.number}`);
    const coming = sides.map(x => read(teamPath(where, match[x]))).find(x => !x.data && !x.problem);
    const absent = instead(coming ?? source, texts.match.theScorers, 2);
    if (absent) return absent;
    const recorded = latest(aboutOf(where, match))?.body?.goals ?? source.data.matches[0]?.goals;
    const goals = sides.flatMap(side =>
      Array.from({ length: match.score[side] }, (_, i) => {
        const was = recorded?.filter(x => x.team === match[side])[i];
        const before = was?.own_goal ? '*' : (was?.player ?? '');
        return { side, key: side + i, was, before, player: changed[side + i] ?? before };
      })
    );
    const squads = { home: squadOf(where, match.home), away: squadOf(where, match.away) };
    const options = ({ side, before }) => [
      ...squads[side].map(x =>
        option({ value: x.name, key: x.player || x.name }, `${x.shirt_number || '–'} ${x.name}`)
      ),
      // Who has left since has scored all the same.
      !['', '*', ...squads[side].map(x => x.name)].includes(before) &&
        option({ value: before }, before),
      option({ value: '*', key: '*' }, texts.match.ownGoal)
    ];
    if (!squads.home.length && !squads.away.length)
      return p(
        { class: 'quiet' },
        texts.match.noSquads,
        ' ',
        a({ href: toLeague(where, 'team', match.home, 'squad') }, names.get(match.home)),
        ', ',
        a({ href: toLeague(where, 'team', match.away, 'squad') }, names.get(match.away))
      );
    return form(
      {
        class: 'scorers-form',
        onSubmit: event => {
          event.preventDefault();
          const chosen = goals
            .filter(x => x.player)
            .map(x =>
              x.player === x.before
                ? x.was
                : {
                    minute: x.was?.minute,
                    team: match[x.side],
                    player: x.player === '*' ? texts.match.ownGoalBy : x.player,
                    own_goal: x.player === '*'
                  }
            );
          send(setScorers(where, match, names, chosen));
          close();
        }
      },
      ...goals.map((x, i) =>
        label(
          { class: 'field', key: i },
          span(
            {},
            texts.match.goalOf(
              goals.slice(0, i + 1).filter(y => y.side === x.side).length,
              shortName(names.get(match[x.side]))
            )
          ),
          select(
            {
              value: x.player,
              onChange: event => this.setState({ [x.key]: event.currentTarget.value })
            },
            option({ value: '' }, texts.match.unknown),
            ...options(x)
          )
        )
      ),
      button({ type: 'submit', class: 'button main' }, texts.match.saveScorers)
    );
  }
}

export class MatchMenu extends Component {
  constructor(properties) {
    super(properties);
    this.state = { part: '' };
  }

  render(properties, { part }) {
    const { where, match, names, close } = properties;
    const mayClose = () => mayDiscard(document.getElementById(`menu-${match.number}`));
    const done = command => {
      if (!mayClose()) return;
      send(command);
      close();
    };
    const about = { league: where.league };
    const desk = deskOf(where);
    const rules = desk?.rules;
    const home = shortName(names.get(match.home));
    const away = shortName(names.get(match.away));
    const state = match.state ?? 'SCHEDULED';
    const hasSaid = match.score || state === 'ABANDONED' || state === 'VOID';
    const toForm = (name, words) =>
      a({ href: toLeague(where, 'do', name, `number=${match.number}`) }, words);
    const show = name => () => mayClose() && this.setState({ part: part === name ? '' : name });
    return div(
      {
        id: `menu-${match.number}`,
        class: 'match-menu',
        role: 'group',
        'aria-label': texts.match.menu(home, away)
      },
      h2({ class: 'unseen' }, texts.match.menu(home, away)),
      match.score &&
        (match.score.award ?? 'BY_GOALS') === 'BY_GOALS' &&
        match.score.home + match.score.away > 0 &&
        may('result.correct', about) &&
        group(texts.match.whoScored, choice(texts.match.scorers, show('scorers'))),
      part === 'scorers' && el(ScorersForm, properties),
      hasSaid &&
        may('result.withdraw', about) &&
        group(
          texts.match.wasWrong,
          choice(texts.match.takeBack, () => done(takeBack(where, match, names)), 'main')
        ),
      !match.score &&
        state !== 'POSTPONED' &&
        may('fixture.update', about) &&
        group(
          texts.match.calledOff,
          ...texts.match.weather.map(x => choice(x, () => done(postpone(where, match, names, x))))
        ),
      may('fixture.update', about) &&
        group(texts.match.otherDay, choice(texts.match.move, show('move'))),
      part === 'move' && el(MoveForm, { ...properties, closed: desk?.closed }),
      rules?.referees &&
        may('referee.appoint', about) &&
        el(RefereeChoice, {
          where,
          match,
          asked: desk?.appointments.find(x => x.number === match.number)
        }),
      rules?.cards &&
        may('match.report', about) &&
        group(texts.referee.cards, choice(texts.referee.report, show('report'))),
      part === 'report' &&
        el(ReportForm, {
          ...properties,
          hasCards: true,
          sheet: desk?.sheets.find(x => x.number === match.number)
        }),
      may('result.create', about) &&
        group(
          texts.match.awardedTo,
          choice(texts.match.absent(away), () =>
            done(awardMatch(where, match, names, 'TO_HOME', texts.match.absent(away)))
          ),
          choice(texts.match.absent(home), () =>
            done(awardMatch(where, match, names, 'TO_AWAY', texts.match.absent(home)))
          ),
          choice(texts.match.nobody, () =>
            done(awardMatch(where, match, names, 'TO_NOBODY', texts.match.nobodyCame))
          )
        ),
      !match.score &&
        may('result.create', about) &&
        group(
          texts.match.brokenOff,
          ...texts.match.accidents.map(x => choice(x, () => done(breakOff(where, match, names, x))))
        ),
      p({}, note(texts.audience.chosenReason)),
      p(
        { class: 'more-actions' },
        toForm(match.score ? 'result.correct' : 'result.create', texts.match.otherwise),
        toForm('fixture.update', texts.match.otherGround),
        button(
          { type: 'button', class: 'link', onClick: () => mayClose() && close() },
          texts.match.close
        )
      )
    );
  }
}
