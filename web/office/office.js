// All that only those need who run a league: loaded when one of them is there.
import { AccountsPage } from './accounts_page.js';
import { ActionPage } from './action_page.js';
import { a, div, el } from '../components/elements.js';
import { holder } from '../components/account.js';
import { read } from '../components/data.js';
import { empty, heading, instead, notice } from '../components/pieces.js';
import { catalogue, homeOf, isOfficial, isReferee, may, me, ownTeam } from './catalogue.js';
import { ClubPage } from './club_page.js';
import { FirstAccountPage, InvitationPage, PasswordForm } from './first_page.js';
import { HistoryPage } from './history_page.js';
import { MailForm } from './mail.js';
import { MendPage } from './mend_page.js';
import { NewLeaguePage, NextSeasonPage } from './new_league_page.js';
import { OfficePage } from './office_page.js';
import { RefereePage } from './referee_page.js';
import { SitePage } from './site_page.js';
import { texts } from './texts.js';
import { Offers } from './transfers.js';
import { Waiting } from './waiting.js';
import { WeekendPage } from './weekend_page.js';

/** By the name in the address behind league and season, with what one has to be allowed for it. */
const pages = {
  weekend: [WeekendPage, 'result.create'],
  office: [OfficePage, ''],
  club: [ClubPage, ''],
  referee: [RefereePage, ''],
  accounts: [AccountsPage, 'account.create'],
  history: [HistoryPage, 'result.create'],
  mend: [MendPage, 'fixturelist.generate'],
  site: [SitePage, 'site.update'],
  do: [ActionPage, '']
};

export const isOfficePage = name => Object.hasOwn(pages, name);

/** A page of the office for who may see it; for others, why they do not. */
export function OfficeRoom({ where }) {
  const [page, needed] = pages[where.page];
  if (!holder())
    return div(
      {},
      heading(texts.office.title),
      notice(
        'sign',
        texts.newLeague.signIn,
        texts.office.forOfficials,
        a({ class: 'button', href: '#/account' }, texts.signIn)
      )
    );
  const own = read('/v1/accounts/' + encodeURIComponent(holder()?.account ?? ''));
  const known = catalogue();
  if (!own.data || !known.size)
    return div(
      {},
      heading(texts.office.title),
      instead(own.data ? read('/openapi.json') : own, texts.office.theOffice, 8)
    );
  if (needed && !may(needed, where))
    return div(
      {},
      heading(texts.office.title),
      empty(texts.form.notAllowed, texts.form.askOfficial)
    );
  return el(page, { where });
}

export {
  FirstAccountPage,
  homeOf,
  InvitationPage,
  isOfficial,
  isReferee,
  MailForm,
  may,
  me,
  NewLeaguePage,
  NextSeasonPage,
  Offers,
  ownTeam,
  PasswordForm,
  texts,
  Waiting
};
