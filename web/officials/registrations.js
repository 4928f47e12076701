// Which of a team's players the league has registered, and the request to register the others.
import { action, buttonRow, problem, row, rowList } from '../components/controls.js';
import { p } from '../components/elements.js';
import { badge, card, linkButton } from '../components/pieces.js';
import { activeSquadOf } from '../signed_in/catalogue.js';
import { latest, refusal, send } from '../signed_in/outbox.js';
import { leaguePath, toLeague } from '../shared/route.js';
import { ageLimitsNote, ageProblem } from '../squads/age_limits.js';
import { aboutRegistrations, rejectionsOf } from './due.js';
import { texts } from './texts/club.js';

/** @typedef {import('./own_matches.js').Team} Team */

const badgeKinds = { WANTED: 'under-way', REGISTERED: 'good', REJECTED: 'bad' };

/** @param {Api.Desk} desk */
const registrationRow = desk => x =>
  row(
    { title: x.name, detail: [ageProblem(desk, x.player), x.reason].filter(Boolean).join(' · ') },
    badge(texts.registrations.states[x.state], badgeKinds[x.state])
  );

/**
 * @param {Team} own
 * @param {(Api.Player | Api.Registration)[]} players
 */
const ask = (own, players) =>
  send({
    method: 'POST',
    path: `${leaguePath(own.where)}registrations`,
    body: { team: own.team, players: players.map(({ player, name }) => ({ player, name })) },
    about: aboutRegistrations(own),
    label: `${own.name}: ${texts.registrations.title}`
  });

/** @param {Team} team */
const squadLink = ({ where, team }) => linkButton(texts.lineUp.toSquad, toLeague(where, 'club', team, 'squad'));

/** @param {{own: Team}} properties */
export function RegistrationsCard({ own }) {
  const { registrations } = own.desk;
  const squad = activeSquadOf(own.where, own.team);
  const missing = squad.filter(x => !registrations.some(y => y.player === x.player && y.state !== 'REJECTED'));
  return card(
    texts.registrations.title,
    ageLimitsNote(own.desk),
    rowList(registrations, registrationRow(own.desk)),
    problem(refusal(aboutRegistrations(own))?.sentence),
    squad.length === 0 && [p({ class: 'quiet' }, texts.lineUp.noSquad), buttonRow(squadLink(own))],
    missing.length > 0 &&
      latest(aboutRegistrations(own))?.state !== 'waiting' &&
      buttonRow(action(texts.registrations.ask(missing.length), () => ask(own, missing)))
  );
}

/** @param {{own: Team}} properties */
export function RejectionsCard({ own }) {
  const rejected = rejectionsOf(own);
  return card(
    texts.registrations.rejected(own.name),
    rowList(rejected, registrationRow(own.desk)),
    p({ class: 'quiet' }, texts.registrations.rejectedHelp),
    buttonRow(
      squadLink(own),
      action(texts.registrations.askAgain, () => ask(own, rejected))
    )
  );
}
