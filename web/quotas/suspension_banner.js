// Tells a suspended league's users why, on every page.
import { holder } from '../components/account.js';
import { div, p } from '../components/elements.js';
import { loadStyle } from '../components/load_style.js';
import { linkButton, notice } from '../components/pieces.js';
import { toLeague } from '../shared/route.js';
import { pyramidOfAccount, readRights } from '../signed_in/catalogue.js';
import { texts } from './texts/quotas.js';

loadStyle('/page/quotas/quotas.css');

/** @param {{pyramid: string, competition?: import('../shared/route.js').Competition, isAdmin: boolean}} scope */
export function SuspensionBanner({ pyramid, competition, isAdmin }) {
  const rights = pyramidOfAccount(holder()?.account ?? '') ? readRights().data : null;
  if (!rights?.suspension_reason || (pyramid && !rights.leagues.some(x => x.pyramid === pyramid))) return null;
  return div(
    { class: 'suspension' },
    notice(
      'bad',
      texts.banner,
      texts.bannerReason(rights.suspension_reason),
      p({}, texts.bannerHelp),
      isAdmin && competition && linkButton(texts.download, toLeague(competition, 'settings', 'data'))
    )
  );
}
