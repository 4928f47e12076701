// Shows a page once it is known who is signed in, or says why it cannot be shown.
import { div, el } from '../components/elements.js';
import { holder } from '../components/account.js';
import { read } from '../components/data.js';
import { texts as frameTexts } from '../components/language.js';
import { empty, heading, instead, linkButton, notice } from '../components/pieces.js';
import { readLeague } from '../shared/league_data.js';
import { readUsualLeagues } from '../shared/start.js';
import { catalogue } from './catalogue.js';
import { texts } from './texts/office.js';
import { administers, mayOpen } from './committee.js';

/** @param {{where: any, page: any, banner?: any, isForAdmins?: boolean}} properties */
export function SignedInPage({ where, page, banner, isForAdmins }) {
  const words = texts.office;
  const only = body => div({}, heading(words.title), body);
  const now = holder();
  if (!now) {
    const signIn = linkButton(texts.signIn, '#/account', 'main');
    return only(notice('sign', words.signIn, words.forOfficials, signIn));
  }
  const own = read(`/v1/accounts/${encodeURIComponent(now.account)}`);
  const leagues = where.league ? readLeague(where.league) : readUsualLeagues();
  if (!catalogue().size || !own.data) return only(instead(own.data ? read('/openapi.json') : own, words.theOffice, 8));
  // The list says which league a division has joined, and so who runs it.
  if (!leagues.data && !leagues.problem) return only(instead(leagues, words.theOffice, 8));
  if (isForAdmins && !mayOpen(where))
    return only(
      empty(texts.form.notAllowed, texts.form.askOfficial, linkButton(frameTexts.missing.another, '#/account'))
    );
  return [banner && administers(where) && el(banner, { where }), el(page, { where })];
}
