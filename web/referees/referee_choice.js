// Choosing a match's referee, with the reasons that speak against each candidate.
import { buttonRow } from '../components/controls.js';
import { a, div, el, label, option, select, span, unseen } from '../components/elements.js';
import { badge, instead } from '../components/pieces.js';
import { sendAndWarn } from '../signed_in/last_change.js';
import { texts as office } from '../signed_in/texts/office.js';
import { toLeague } from '../shared/route.js';
import { matchesOf, refereeOf, titleOf } from '../fixtures/league_matches.js';
import { competitionsOf } from '../signed_in/league_season.js';
import { appointment, readMatchday, switchOnReferees } from './matchday.js';
import { findingsOf, matchesToday } from './referee_plan.js';
import { texts } from './texts/referees.js';
import { administers } from '../signed_in/committee.js';

/**
 * @typedef {object} RefereeFieldProperties
 * @property {import('./matchday.js').Matchday} matchday
 * @property {import('./matchday.js').MatchdayMatch} match
 * @property {import('./referee_plan.js').Choices} choices
 * @property {(account: string) => void} change
 * @property {string} [title] A visible label. Without one, only screen readers get a label.
 * @property {any} [status] Shown in the place of the referee's reply.
 */

/** @param {RefereeFieldProperties} properties */
function findingTexts({ matchday, match, choices }, referee) {
  const titleAt = key => {
    const other = matchday.matches.find(x => x.key === key);
    return other ? titleOf(other.item) : '';
  };
  return findingsOf(match, referee, choices).map(({ kind, about }) => {
    if (kind === 'busy') return texts.findings.busy(titleAt(about));
    return kind === 'connected' ? texts.findings.connected(about) : texts.findings[kind];
  });
}

/** @param {RefereeFieldProperties} properties */
function optionGroups(properties) {
  const { matchday, choices } = properties;
  const all = matchday.referees.map(referee => {
    const findings = findingTexts(properties, referee);
    const count = referee.elsewhere + matchesToday(referee, choices);
    const group = !referee.isRegular ? 'others' : findings.length > 0 ? 'doubtful' : 'free';
    return { value: referee.account, text: texts.option(referee.name, count, findings), group };
  });
  return Object.entries(texts.groups).map(([group, name]) => {
    const own = all.filter(x => x.group === group);
    return (
      own.length > 0 &&
      el('optgroup', { key: group, label: name }, ...own.map(x => option({ key: x.value, value: x.value }, x.text)))
    );
  });
}

/** @param {RefereeFieldProperties} properties */
export function RefereeField(properties) {
  const { matchday, match, choices, change, title, status } = properties;
  const account = choices.get(match.key) ?? '';
  const chosen = matchday.referees.find(x => x.account === account);
  const stored = refereeOf(match.item);
  const reply =
    stored?.account === account &&
    stored.state !== 'REFUSED' &&
    badge(office.referee.states[stored.state], stored.state === 'ACCEPTED' ? 'good' : '');
  return div(
    { class: 'referee-field' },
    label(
      { class: 'field' },
      title ? span({}, title) : unseen(texts.labelOf(titleOf(match.item))),
      select(
        { name: `referee-${match.key}`, value: account, onChange: event => change(event.currentTarget.value) },
        option({ value: '' }, texts.nobody),
        ...optionGroups(properties)
      )
    ),
    buttonRow(status || reply, ...(chosen ? findingTexts(properties, chosen) : []).map(x => badge(x, 'bad')))
  );
}

/**
 * Appoints one match's referee as soon as they are chosen.
 * @param {{season: Api.LeagueSeason, item: import('../fixtures/league_matches.js').LeagueMatch,
 *   done?: () => void}} properties
 */
export function RefereeChoice({ season, item, done }) {
  const { where } = item.division;
  const source = readMatchday(season, matchesOf(competitionsOf(season)), item.match.date, item.key);
  const matchday = source.data;
  const match = matchday?.matches.find(x => x.key === item.key);
  if (!matchday || !match) return div({ class: 'referee-choice' }, instead(source, texts.theMatchday, 1));
  const change = account => {
    const referee = matchday.referees.find(x => x.account === account);
    switchOnReferees(where);
    sendAndWarn(appointment(item, referee), referee && texts.appointed(referee.name));
    done?.();
  };
  return div(
    { class: 'referee-choice' },
    el(RefereeField, { matchday, match, choices: matchday.saved, change, title: texts.label }),
    !matchday.referees.some(x => x.isRegular) &&
      administers(where) &&
      a({ class: 'more', href: toLeague(where, 'people', 'referees') }, texts.invite)
  );
}
