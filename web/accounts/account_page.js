// Signing in and out.
import { a, div, el, h2, p } from '../components/elements.js';
import { holder } from '../components/account.js';
import { accountCard } from '../components/account_card.js';
import { read, readOnce, redraw } from '../components/data.js';
import { texts } from '../components/language.js';
import { loadOffice } from '../shared/lazy.js';
import { LostPassword } from './lost_password.js';
import { InstallHint } from '../offline/install_hint.js';
import { heading } from '../components/pieces.js';
import { SignInPage } from '../components/sign_in.js';
import { entriesOf } from '../shared/league_data.js';
import { signUpOffer } from '../sign_up/offer.js';

/** A league's first account is an operator too, but on one machine it has no cluster to look after. */
const runsCluster = office =>
  office?.me()?.role === 'OPERATOR' &&
  office.readRights().data?.has_cluster &&
  readOnce('/v1/cluster/nodes').data?.nodes.length > 1;

/** The name of an account's league, if visitors may see it. */
const leagueNameOf = account =>
  entriesOf(account.split('/').slice(0, -1)[0]).find(x => account.startsWith(x.pyramid + '/'))?.pyramid_name;

export function AccountPage({ entered }) {
  const words = texts.account;
  const now = holder();
  if (!now)
    return [
      el(
        SignInPage,
        { entered, tokenHelp: words.tokenHelp, groupOf: leagueNameOf },
        read('/v1/first-account').data?.mail && el(LostPassword, {})
      ),
      div({ class: 'narrow' }, signUpOffer(), el(InstallHint, {}))
    ];
  const office = loadOffice();
  return div(
    { class: 'narrow' },
    heading(words.title),
    accountCard(
      office?.me() && p({}, office.roleNames(office.me())),
      office?.me()?.role === 'OPERATOR' && p({}, a({ href: '#/office/leagues' }, words.leagues)),
      runsCluster(office) && p({}, a({ href: '#/cluster' }, words.machines))
    ),
    office &&
      div(
        { class: 'card' },
        h2({}, words.another),
        el(office.PasswordForm, { key: now.account, account: now.account, entered: redraw })
      ),
    office && el(office.SecondFactorCard, { key: 'factor of ' + now.account, account: now.account }),
    office && el(office.MailForm, { key: 'mail of ' + now.account, account: now.account }),
    office && el(office.SharedPhone, { key: 'phone of ' + now.account, account: now.account }),
    office && el(office.OwnAccountDeletion, {}),
    el(InstallHint, {})
  );
}
