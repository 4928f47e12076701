// What is around every page.
import { holder } from '../components/account.js';
import { a, div, el, main } from '../components/elements.js';
import { Banner, Guard } from '../components/frame.js';
import { language, texts } from '../components/language.js';
import { wear } from '../shared/look.js';
import { Page } from '../app/pages.js';
import { Announcements } from './announcements.js';
import { Footer } from './footer.js';
import { FirstSteps, Header, PrintHeader } from './header.js';
import { listenTo } from './live_updates.js';
import { MainMenu } from './navigation.js';
import { isDark } from './theme.js';

/** @param {Event} event */
function skipToContent(event) {
  event.preventDefault();
  document.getElementById('content')?.focus();
}

/**
 * @param {{scope: import('./scope.js').Scope, isFirstDraw: boolean}} properties The printed header
 *   is left out of the first draw, because its date makes a phone load its calendar data.
 */
export function Layout({ scope, isFirstDraw }) {
  const { where, office, site } = scope;
  wear(site, isDark());
  // Public pages about a whole league are kept fresh by polling.
  const isLive = where.season || (where.area === 'due' && holder());
  listenTo(isLive ? (scope.competition?.league ?? '') : where.area === 'account' ? undefined : '');
  return div(
    { class: 'frame' },
    a({ class: 'skip', href: '#content', onClick: skipToContent }, texts.frame.skip),
    el(Header, { scope }),
    el(Banner, {}),
    office && el(office.Waiting, {}),
    where.area !== 'first' && el(FirstSteps, {}),
    div(
      { class: 'frame-body' },
      where.area !== 'cluster' && el(MainMenu, { scope }),
      main(
        {
          id: 'content',
          tabindex: '-1',
          lang: where.area === 'cluster' && language !== 'en' ? 'en' : undefined
        },
        !isFirstDraw && where.season && el(PrintHeader, { scope }),
        office && el(office.SuspensionBanner, scope),
        el(Guard, {}, el(Page, { where, office, site }))
      )
    ),
    el(Footer, { scope }),
    el(MainMenu, { scope, isBar: true }),
    el(Announcements, { where })
  );
}
