// What a transfer needs besides its form: a transfer window, and the other side's answer.
import { buttonRow, problem } from '../components/controls.js';
import { button, h2, li, p, section, strong, ul } from '../components/elements.js';
import { read } from '../components/data.js';
import { instead, linkButton, notice } from '../components/pieces.js';
import { pyramidFor } from '../shared/league_data.js';
import { pyramidOf, toLeague } from '../shared/route.js';
import { money } from '../shared/money_words.js';
import { readMatches } from '../signed_in/account_matches.js';
import { isOfficial, leagueOf, may, me, readTeam, squadOf, teamPath } from '../signed_in/catalogue.js';
import { latest, refusal, send } from '../signed_in/outbox.js';
import { texts } from '../signed_in/texts/office.js';

/** In the place of a form that the league would refuse; null when it has a transfer window. */
export function withoutWindows(where) {
  const words = texts.transfers;
  const path = /** @type {const} */ (`${leagueOf(where)}rules`);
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
    linkButton(words.setWindows, toLeague(where, 'do', 'league.update'))
  );
}

/** @param {Api.TransferProposal} x */
const aboutOffer = (where, x) => `${pyramidOf(where.league)}/offer/${x.proposal}`;

/** @param {Api.TransferProposal} x */
function offerRow(where, x) {
  const words = texts.transfers;
  const [from, to] = x.buys ? [x.with, x.team] : [x.team, x.with];
  const player = squadOf(where, from).find(y => y.player === x.player)?.name ?? texts.fields.player;
  const decides = x.with
    ? may('transfer.accept', { league: where.league, team: x.with })
    : isOfficial(me(), where.league);
  const speaker = teamPath(where, (decides && x.with) || x.team);
  const path = `${speaker}/transfers/proposals/${encodeURIComponent(x.proposal)}`;
  const about = aboutOffer(where, x);
  const choice = (text, kind, command) =>
    button(
      {
        type: 'button',
        class: 'choice ' + kind,
        onClick: () => send({ ...command, about, label: `${player}: ${text}` })
      },
      text
    );
  // The other team may play in any division.
  const name = team => team && (readTeam(where, team).data?.name ?? '…');
  const suspension = readMatches(pyramidFor(where)).data?.suspended_offers?.find(y => y.proposal === x.proposal);
  return li(
    { class: 'task', key: x.proposal },
    strong({}, player),
    p({}, words.offer(name(from), name(to), x.fee?.currency && money(x.fee), name(x.with))),
    suspension && p({}, words.suspended(suspension.left)),
    problem(refusal(about)?.sentence),
    buttonRow(
      decides && choice(words.accept, 'good', { method: 'POST', path: path + '/acceptance', body: {} }),
      choice(decides ? words.decline : words.takeBack, '', { method: 'DELETE', path })
    )
  );
}

/** A league's transfers and offers, as `read` gives them. */
export const readOffers = where => read(`${leagueOf({ league: pyramidOf(where.league) })}transfers`);

/** The offers that are waiting for an answer: those that involve a team, or all. */
export const openOffers = (where, team = '') =>
  (readOffers(where).data?.proposals ?? []).filter(
    x => (!team || x.team === team || x.with === team) && !latest(aboutOffer(where, x))
  );

/** @param {{where: {league: string}, offers: Api.TransferProposal[]}} properties */
export const OffersCard = ({ where, offers }) =>
  offers.length > 0 &&
  section({ class: 'card offers' }, h2({}, texts.transfers.offers), ul({}, ...offers.map(x => offerRow(where, x))));

/** @param {{where: {league: string}, team?: string}} properties */
export const Offers = ({ where, team = '' }) =>
  may('transfer.decline', { league: where.league, team }) && OffersCard({ where, offers: openOffers(where, team) });
