// Settings: the way to everything that is set once or twice a season.
import { a, el, p } from '../components/elements.js';
import { instead, linkButton, notice } from '../components/pieces.js';
import { toLeague } from '../shared/route.js';
import { advancedSettings } from './advanced_settings.js';
import { AgeLimitsForm } from '../squads/age_limits_form.js';
import { SuspensionRules } from '../discipline/suspension_rules.js';
import { PartNotice } from '../signed_in/large_league.js';
import { DeletionForm } from './league_deletion.js';
import { DownloadData } from '../imports/league_file.js';
import { DetailsForm, DivisionsForm } from './league_forms.js';
import { readLeagueSeason } from '../signed_in/league_season.js';
import { FilesPage } from './files_page.js';
import { SettingsList } from './settings_list.js';
import { RetentionPage } from '../people/retention.js';
import { SeasonEnding, unfinishedDivisions } from '../rollover/season_ending.js';
import { page } from '../signed_in/setup_pieces.js';
import { texts as rolloverTexts } from '../rollover/texts/rollover.js';
import { texts } from './texts/settings.js';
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
  files: FilesPage,
  webhooks: WebhooksPage,
  retention: RetentionPage,
  usage: UsagePage,
  data: DownloadData,
  delete: DeletionForm
};

export function SettingsPage({ where }) {
  const [name = ''] = where.rest;
  const source = readLeagueSeason(where, name === 'details' || name === 'divisions');
  if (Object.hasOwn(subPages, name))
    return page(
      texts.links[name].title,
      ['ages', 'suspensions', 'end', 'files'].includes(name) && el(PartNotice, { where }),
      instead(source, texts.theSettings) ?? el(subPages[name], { where, season: source.data, key: name }),
      p({}, a({ class: 'more', href: toLeague(where, 'settings') }, texts.back))
    );
  const advanced = source.data ? advancedSettings(where, source.data) : source.problem && [];
  // A link that came later would move the others under the user's finger.
  if (!advanced) return page(texts.title, instead({}, texts.theSettings));
  return el(SettingsList, { where, season: source.data, advanced });
}
