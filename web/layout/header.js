// The top of every page, on screen and on paper.
import { holder } from '../components/account.js';
import { connection, isShownStale, isStreaming, read } from '../components/data.js';
import { a, circle, div, el, header, path, span, strong, svg, unseen } from '../components/elements.js';
import { accountIcon } from '../components/frame.js';
import { texts } from '../components/language.js';
import { icon } from '../components/pieces.js';
import { divisionName } from '../shared/division_heading.js';
import { Picker } from './league_picker.js';
import { adminPages } from '../app/pages.js';
import { to } from '../shared/route.js';
import { todayInWords, withoutSeason } from '../shared/words.js';
import { crestImage } from '../shared/league_crest.js';
import { entriesOf, leagueEntry } from '../shared/league_data.js';

/** @typedef {{scope: import('./scope.js').Scope}} Properties */

/** @param {Properties} properties */
function Logo({ scope }) {
  const { pyramid, competition } = scope;
  const name = withoutSeason(
    (leagueEntry(competition?.league) ?? entriesOf(pyramid).find(x => x.pyramid === pyramid))?.pyramid_name ?? ''
  );
  return a(
    { class: 'logo', href: pyramid ? to('league', pyramid) : '/', title: texts.frame.home },
    crestImage(scope) ||
      svg(
        { viewBox: '0 0 32 32', width: 28, height: 28, 'aria-hidden': 'true' },
        path({ d: 'M6 4v24M6 16h22', class: 'logo-line' }),
        path({ d: 'M6 7a9 9 0 0 1 0 18', class: 'logo-ring' }),
        circle({ cx: 23, cy: 9.5, r: 3.5, class: 'logo-ball' })
      ),
    span({}, name || 'Touchline')
  );
}

function Live() {
  const { frame } = texts;
  const [kind, words, whole] =
    connection.state === 'lost' || isShownStale()
      ? ['lost', frame.offline, frame.lost]
      : isStreaming()
        ? ['live', frame.live, frame.streaming]
        : ['polling', frame.live, frame.polling];
  return span(
    { class: 'live ' + kind, title: whole },
    span({ class: 'dot', 'aria-hidden': 'true' }),
    span({ 'aria-hidden': 'true' }, words),
    unseen(whole)
  );
}

/** @param {Properties} properties */
export function Header({ scope }) {
  const { where } = scope;
  const account = holder()?.account;
  return header(
    { class: 'top' },
    div(
      { class: 'top-row' },
      el(Logo, { scope }),
      where.season && where.page !== 'statement'
        ? el(Picker, { where, page: adminPages.includes(where.page) ? where.page : 'table' })
        : div({ class: 'picker' }),
      div(
        { class: 'tools' },
        el(Live, {}),
        a(
          { class: 'icon-button', href: to('search'), 'aria-label': texts.frame.search },
          icon('M10.5 4a6.5 6.5 0 1 0 .01 0', 'M15.5 15.5L20 20')
        ),
        a(
          {
            class: 'icon-button' + (account ? ' signed-in' : ''),
            href: '#/account',
            'data-account': account,
            'aria-label': account ? texts.frame.account(scope.office?.me()?.name || account) : texts.frame.signIn
          },
          icon(...accountIcon)
        )
      )
    )
  );
}

/**
 * The competition, the date and the address, at the top of a printed page.
 * @param {Properties} properties
 */
export const PrintHeader = ({ scope }) =>
  div(
    { class: 'on-paper', 'aria-hidden': 'true' },
    crestImage(scope),
    div({}, strong({}, divisionName(scope.where)), scope.where.season),
    div(
      { class: 'when-printed' },
      texts.frame.asOf(todayInWords()),
      el('br'),
      location.host + to('league', scope.where.league)
    )
  );

/** A site without an administrator invites the person who started it to become one. */
export function FirstSteps() {
  if (holder() || !read('/v1/first-account').data?.open) return null;
  return div(
    { class: 'banner first-steps' },
    span({}, strong({}, texts.frame.nobodyYet), texts.frame.hasCode),
    a({ class: 'button', href: '#/first' }, texts.frame.iHaveIt)
  );
}
