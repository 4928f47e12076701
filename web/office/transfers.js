// What a transfer needs beside its form: a window, and the word of the other side.
import { a, button, div, h2, li, p, section, strong, ul } from '../components/elements.js';
import { read } from '../components/data.js';
import { instead, notice } from '../components/pieces.js';
import { toLeague } from '../route.js';
import { money } from '../words.js';
import { isOfficial, leagueOf, may, me, squadOf, teamPath } from './catalogue.js';
import { latest, refusal, send } from './outbox.js';
import { texts } from './texts.js';

/** In the place of a form that the league would refuse; null when it has a transfer window. */
export function withoutWindows(where) {
  const words = texts.transfers;
  const path = leagueOf(where) + 'rules';
  const rules = read(path);
  if (!rules.data) return instead(rules, texts.form.theForm, 4);
  if (rules.data.windows.length) return null;
  if (!may('league.update', where)) return notice('empty', words.noWindow, texts.form.askOfficial);
  const body = { windows: [{ name: words.allYear, from: '01-01', to: '12-31' }] };
  const allow = () => send({ method: 'PATCH', path, body, about: path, label: words.allow });
  return notice(
    'empty',
    words.noWindow,
    words.when,
    button({ type: 'button', class: 'button main', onClick: allow }, words.allow),
    a({ class: 'button', href: toLeague(where, 'do', 'league.update') }, words.setWindows)
  );
}

const aboutOffer = (where, x) => `${where.league}/offer/${x.proposal}`;

function offer(where, names, x) {
  const words = texts.transfers;
  const [from, to] = x.buys ? [x.with, x.team] : [x.team, x.with];
  const player = squadOf(where, from).find(y => y.player === x.player)?.name ?? texts.fields.player;
  const decides = x.with
    ? may('transfer.accept', { league: where.league, team: x.with })
    : isOfficial(me(), where.league);
  const speaker = teamPath(where, (decides && x.with) || x.team);
  const path = `${speaker}/transfers/proposals/${encodeURIComponent(x.proposal)}`;
  const about = aboutOffer(where, x);
  const no = refusal(about);
  const choice = (text, kind, command) =>
    button(
      {
        type: 'button',
        class: 'choice ' + kind,
        onClick: () => send({ ...command, about, label: `${player}: ${text}` })
      },
      text
    );
  const name = team => names.get(team) ?? team;
  return li(
    { class: 'task', key: x.proposal },
    strong({}, player),
    p({}, words.offer(name(from), name(to), x.fee?.currency && money(x.fee), name(x.with))),
    no && p({ class: 'bad-words', role: 'alert' }, no.sentence),
    div(
      { class: 'task-choices' },
      decides &&
        choice(words.accept, 'good', { method: 'POST', path: path + '/acceptance', body: {} }),
      choice(decides ? words.decline : words.takeBack, '', { method: 'DELETE', path })
    )
  );
}

/** Offers that wait for a word: those about a club, or all. */
export function Offers({ where, names, team = '' }) {
  if (!may('transfer.decline', { league: where.league, team })) return null;
  const open = (read(leagueOf(where) + 'transfers').data?.proposals ?? []).filter(
    x => (!team || x.team === team || x.with === team) && !latest(aboutOffer(where, x))
  );
  if (!open.length) return null;
  return section(
    { class: 'card offers' },
    h2({}, texts.transfers.offers),
    ul({}, ...open.map(x => offer(where, names, x)))
  );
}
