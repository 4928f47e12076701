// Settings: the way to everything that is set once or twice a season. Rare actions come last.
import { linkRow, rowList } from '../components/controls.js';
import { a, el, p } from '../components/elements.js';
import { card, instead, linkButton, notice } from '../components/pieces.js';
import { to, toLeague } from '../shared/route.js';
import { AgeLimitsForm } from '../squads/age_limits_form.js';
import { SuspensionRules } from '../discipline/suspension_rules.js';
import { PartNotice } from '../signed_in/large_league.js';
import { DeletionForm } from './league_deletion.js';
import { DownloadData } from '../imports/league_file.js';
import { DetailsForm, DivisionsForm } from './league_forms.js';
import { readLeagueSeason } from '../signed_in/league_season.js';
import { OtherActions } from './other_actions.js';
import { PublicSwitch } from '../joining/public_switch.js';
import { RetentionPage } from '../people/retention.js';
import { SeasonEnding, unfinishedDivisions } from '../rollover/season_ending.js';
import { mayUndoStart, seasonBefore, undoAddress } from '../rollover/undo_offer.js';
import { isRemoved } from '../rollover/undo_page.js';
import { hasLaterSeason } from '../shared/later_season.js';
import { page } from '../signed_in/setup_pieces.js';
import { texts as rolloverTexts } from '../rollover/texts/rollover.js';
import { texts } from './texts/settings.js';
import { readRights } from '../signed_in/catalogue.js';
import { UsagePage } from '../quotas/usage.js';
import { WebhooksPage } from '../webhooks/webhooks_page.js';

const EndSeason = ({ where, season }) =>
  unfinishedDivisions(season).length > 0
    ? el(SeasonEnding, { where, season })
    : notice(
        'sign',
        rolloverTexts.over,
        rolloverTexts.overHelp,
        linkButton(rolloverTexts.title, toLeague(where, 'rollover'), 'main')
      );

/** By the name after "settings" in the address. */
const subPages = {
  details: DetailsForm,
  divisions: DivisionsForm,
  ages: AgeLimitsForm,
  suspensions: SuspensionRules,
  end: EndSeason,
  webhooks: WebhooksPage,
  retention: RetentionPage,
  usage: UsagePage,
  data: DownloadData,
  delete: DeletionForm
};

function showImport(event) {
  event.preventDefault();
  const chooser = /** @type {HTMLElement | null} */ (document.querySelector('.drop input'));
  chooser?.focus({ preventScroll: true });
  chooser?.closest('.drop')?.scrollIntoView({ block: 'center' });
}

function links(where, ...names) {
  const target = name => {
    if (name === 'new') return { href: to('office', 'new') };
    if (name === 'undo') return { href: undoAddress({ league: where.league, season: seasonBefore(where) ?? '' }) };
    if (name === 'import') return { href: toLeague(where, 'settings'), onClick: showImport };
    return { href: name in subPages ? toLeague(where, 'settings', name) : toLeague(where, name) };
  };
  const link = name => {
    const [title, detail] = texts.links[name];
    return linkRow({ title, detail, ...target(name) });
  };
  return rowList(names, link);
}

export function SettingsPage({ where }) {
  const [name = ''] = where.rest;
  const source = readLeagueSeason(where, name === 'details' || name === 'divisions');
  if (Object.hasOwn(subPages, name))
    return page(
      texts.links[name][0],
      ['ages', 'suspensions', 'end'].includes(name) && el(PartNotice, { where }),
      instead(source, texts.theSettings) ?? el(subPages[name], { where, season: source.data, key: name }),
      p({}, a({ class: 'more', href: toLeague(where, 'settings') }, texts.back))
    );
  const undo =
    seasonBefore(where) && !hasLaterSeason(where) && !isRemoved(where) && mayUndoStart(where) ? ['undo'] : [];
  const usage = readRights().data?.has_quotas ? ['usage'] : [];
  return page(
    texts.title,
    el(PublicSwitch, { where }),
    card(
      texts.league,
      links(where, 'details', 'divisions', 'site', 'webhooks', 'join', 'new', 'retention', ...usage, 'data', 'delete')
    ),
    card(
      texts.season,
      links(where, 'calendar', 'rules', 'ages', 'suspensions', 'cups', 'import', 'history', 'end', 'rollover', ...undo)
    ),
    el(OtherActions, { where })
  );
}
