// The page of an application that has none of its own: signing in, and the cluster.
import { a, div, el, footer, header, main, render, span } from '../components/elements.js';
import { holder } from '../components/account.js';
import { accountCard } from '../components/account_card.js';
import { currentAddress, hashLink } from '../components/address.js';
import { begin, read, startReading } from '../components/data.js';
import { accountIcon, Banner, Guard, oncePerFrame } from '../components/frame.js';
import { texts } from '../components/language.js';
import { heading, icon, instead } from '../components/pieces.js';
import { SecondFactorCard } from '../components/second_factor.js';
import { SignInPage } from '../components/sign_in.js';
import { ClusterPage } from './cluster_pages.js';
import { EventsPage } from './events_page.js';
import { FirstAccountPage } from './first_account_page.js';

const home = hashLink('cluster', 'overview');

/** Replaces the current address, which may hold a one-time code. */
const goHome = () => location.replace(home);

/** @returns {string} Empty until the server has answered. */
const applicationName = () => read('/openapi.json').data?.info.title ?? '';

/** @param {{area?: string, rest: string[]}} properties */
function SignedOut({ area, rest }) {
  const first = read('/v1/first-account');
  const missing = instead(first, 'the sign-in form', 4);
  if (missing) return div({ class: 'narrow' }, heading(texts.account.signIn), missing);
  const program = applicationName();
  if (first.data.open && area !== 'account')
    return el(FirstAccountPage, { code: area === 'first' ? rest.join('/') : '', entered: goHome });
  return el(SignInPage, {
    // A link to one of the cluster's pages leads there after signing in.
    entered: area === 'cluster' ? draw : goHome,
    tokenHelp: `To get a token, run "${program} account login".`
  });
}

function Page() {
  const [area, ...rest] = currentAddress().names;
  if (!holder()) return el(SignedOut, { area, rest });
  if (area === 'account')
    return div(
      { class: 'narrow' },
      heading(texts.account.title),
      accountCard(),
      el(SecondFactorCard, { account: /** @type {import('../components/account.js').Holder} */ (holder()).account })
    );
  const [page = 'overview', ...more] = area === 'cluster' ? rest : [];
  return el(ClusterPage, {
    where: { page, rest: more },
    moreTabs: [['events', 'Events', EventsPage]]
  });
}

function App() {
  startReading();
  const account = holder()?.account;
  return div(
    { class: 'frame' },
    header(
      { class: 'top' },
      div(
        { class: 'top-row' },
        a({ class: 'logo', href: home }, span({}, applicationName() || 'Cluster')),
        div(
          { class: 'tools' },
          a(
            {
              class: account ? 'icon-button signed-in' : 'icon-button',
              href: hashLink('account'),
              'aria-label': account ? texts.frame.account(account) : texts.frame.signIn
            },
            icon(...accountIcon)
          )
        )
      )
    ),
    el(Banner, {}),
    main({ id: 'content' }, el(Guard, {}, el(Page, {}))),
    footer({}, a({ href: '/openapi.json' }, 'OpenAPI document'))
  );
}

const root = /** @type {HTMLElement} */ (document.getElementById('app'));

function show() {
  render(el(App, {}), root);
  const name = document.getElementById('heading')?.textContent;
  document.title = [name, applicationName()].filter(Boolean).join(' · ');
}

const draw = oncePerFrame(show);

function moved() {
  show();
  document.querySelector('.tabs [aria-current]')?.scrollIntoView({ block: 'nearest', inline: 'center' });
  // Screen readers then announce the new page.
  document.getElementById('heading')?.focus({ preventScroll: true });
  scrollTo(0, 0);
}

root.replaceChildren();
addEventListener('hashchange', moved);
addEventListener('resize', draw);
begin(draw);
show();
