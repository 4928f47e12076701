// Appoints a match's referee from the league's accounts.
import { a, div } from '../components/elements.js';
import { accountsOf, pyramidOf } from '../office/catalogue.js';
import { deskOf } from '../office/desk.js';
import { sendAndWarn } from '../office/last_change.js';
import { aboutOf } from '../office/matches.js';
import { latest, send } from '../office/outbox.js';
import { texts as office } from '../office/texts.js';
import { leaguePath, toLeague } from '../route.js';
import { selectField } from './forms.js';
import { isUnclaimed } from './invitations.js';
import { refereeOf, titleOf } from './league_matches.js';
import { texts } from './texts/matches.js';

/** Referees have accounts that can only read. */
const isRefereeAccount = x => x.role === 'VIEWER';

/** Anyone with an account may referee; referees come first. */
const candidatesOf = where =>
  (accountsOf(pyramidOf(where.league)).data?.accounts ?? [])
    .filter(x => !x.suspended && !/-link-\d+$/u.test(x.account) && !isUnclaimed(x))
    .sort(
      (x, y) =>
        Number(isRefereeAccount(y)) - Number(isRefereeAccount(x)) || x.name.localeCompare(y.name)
    );

/** Whether a division appoints referees, or has some to appoint. */
export const usesReferees = where =>
  Boolean(deskOf(where)?.rules?.referees) || candidatesOf(where).some(isRefereeAccount);

/** @param {import('./league_matches.js').LeagueMatch} item */
function appoint(item, account, name, isSwitchedOn) {
  const { where } = item.division;
  if (!isSwitchedOn)
    send({
      method: 'PATCH',
      path: leaguePath(where) + 'desk',
      body: { rules: { referees: true } },
      about: `${where.league}/${where.season}/referees`,
      label: texts.referee.switchOn
    });
  const command = {
    method: 'PUT',
    path: `${leaguePath(where)}fixtures/${item.match.number}/referee`,
    body: { account, name },
    about: `${aboutOf(where, item.match)}/referee`,
    label: `${titleOf(item)}: ${texts.referee.label}`
  };
  sendAndWarn(command, texts.referee.saved(name));
}

/** @param {{item: import('./league_matches.js').LeagueMatch, done?: () => void}} properties */
export function RefereeChoice({ item, done }) {
  const { where } = item.division;
  const accounts = candidatesOf(where);
  const isSwitchedOn = deskOf(where)?.rules?.referees;
  const stored = refereeOf(item);
  const asked = stored?.state === 'REFUSED' ? undefined : stored;
  const last = latest(`${aboutOf(where, item.match)}/referee`);
  return div(
    { class: 'referee-choice' },
    selectField({
      label: texts.referee.label,
      name: `referee-${item.match.number}`,
      value: last?.body.account ?? asked?.account ?? '',
      note: asked && office.referee.states[asked.state],
      options: [['', texts.referee.nobody], ...accounts.map(x => [x.account, x.name])],
      change: account => {
        appoint(item, account, accounts.find(x => x.account === account)?.name ?? '', isSwitchedOn);
        done?.();
      }
    }),
    !accounts.some(isRefereeAccount) &&
      a({ class: 'more', href: toLeague(where, 'people', 'referees') }, texts.referee.add)
  );
}
