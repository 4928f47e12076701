// Who referees a match: an account of the league, which is asked.
import { label, option, select, span } from '../components/elements.js';
import { leaguePath } from '../route.js';
import { accountsOf, pyramidOf } from './catalogue.js';
import { aboutOf } from './matches.js';
import { send } from './outbox.js';
import { texts } from './texts.js';

/** Accounts that read, and nothing more, are those of referees first. */
const byRole = (x, y) =>
  Number(y.role === 'VIEWER') - Number(x.role === 'VIEWER') || x.name.localeCompare(y.name);

export function RefereeChoice({ where, match, asked }) {
  const known = accountsOf(pyramidOf(where.league)).data;
  const accounts = [...(known?.accounts ?? [])].sort(byRole);
  return label(
    { class: 'field' },
    span(
      {},
      texts.referee.of,
      asked?.account && asked.state !== 'REFUSED' && `: ${texts.referee.states[asked.state]}`
    ),
    select(
      {
        name: 'referee-' + match.number,
        value: asked?.state === 'REFUSED' ? '' : (asked?.account ?? ''),
        onChange: event => {
          const account = event.currentTarget.value;
          send({
            method: 'PUT',
            path: `${leaguePath(where)}fixtures/${match.number}/referee`,
            body: { account, name: accounts.find(x => x.account === account)?.name ?? '' },
            about: `${aboutOf(where, match)}/referee`,
            label: texts.referee.of
          });
        }
      },
      option({ value: '' }, texts.form.none),
      ...accounts.map(x => option({ value: x.account, key: x.account }, x.name))
    )
  );
}
