// Settings, Import and export: a competition's imports, spreadsheets and calendar.
import { action, buttonRow, problem } from '../components/controls.js';
import { Component, div, el } from '../components/elements.js';
import { language } from '../components/language.js';
import { card } from '../components/pieces.js';
import { competitionChoice } from './competition_choice.js';
import { headers } from '../components/account.js';
import { CalendarLink } from '../team_page/calendar/calendar_link.js';
import { ImportBox } from '../imports/import_box.js';
import { mayDiscard } from '../signed_in/unsaved.js';
import { leaguePath } from '../shared/route.js';
import { saveFile } from '../signed_in/save_file.js';
import { texts } from '../fixtures/texts/matches.js';

/** Properties: `where` and `season`, the LeagueSeason. */
export class FilesPage extends Component {
  constructor(properties) {
    super(properties);
    this.state = { league: properties.where.league, failed: '' };
  }

  /** A plain link would not send the token. */
  async download(where, file) {
    const locale = encodeURIComponent(navigator.language || 'en');
    const more = file === 'fixtures.csv' ? '&postponed_from=true' : '';
    const reply = await fetch(`${leaguePath(where)}${file}?locale=${locale}&language=${language}${more}`, {
      headers: headers()
    }).catch(() => null);
    this.setState({ failed: reply?.ok ? '' : texts.other.notDownloaded });
    if (reply?.ok) saveFile(`${where.league}-${where.season}-${file}`, await reply.blob());
  }

  render({ season }, { league, failed }) {
    const choose = x => this.setState(mayDiscard(document.querySelector('main')) ? { league: x } : {});
    const { chosen, field } = competitionChoice(season, league, choose);
    if (!chosen) return null;
    const { where } = chosen;
    return div(
      { class: 'stack' },
      field,
      el(ImportBox, { where, key: where.league }),
      card(
        texts.other.download,
        buttonRow(
          Object.entries(texts.other.files).map(([file, words]) => action(words, () => this.download(where, file)))
        ),
        problem(failed)
      ),
      div({ class: 'card' }, el(CalendarLink, { where, key: where.league }))
    );
  }
}
