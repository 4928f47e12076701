// For the Settings page: a competition's rare actions as generated forms, its downloads and imports.
import { problem, selectField } from '../components/controls.js';
import { a, button, Component, div, el, h2, li, p, section, span, ul } from '../components/elements.js';
import { headers } from '../components/account.js';
import { CalendarLink } from '../team_page/calendar/calendar_link.js';
import { catalogue, may } from '../signed_in/catalogue.js';
import { ImportBox } from '../imports/import_box.js';
import { texts as office } from '../signed_in/texts/office.js';
import { mayDiscard } from '../signed_in/unsaved.js';
import { leaguePath, toLeague } from '../shared/route.js';
import { competitionsOf, readLeagueSeason } from '../signed_in/league_season.js';
import { saveFile } from '../signed_in/save_file.js';
import { texts } from '../fixtures/texts/matches.js';
import { texts as shared } from '../signed_in/texts/shared.js';

/** @import { DivisionView } from '../signed_in/league_season.js' */

/** Messages that have a designed form, or that only clubs, referees and programs send. */
const elsewhere =
  /^(?:cup|result|fixture|fixtures|fixturelist|lineup|match|player|account|token|site|person|text|import|interpretation|decision|sponsor|table|transfer|history)\.|^(?:league\.(?:configure|reserve)|season\.(?:next|restore|update)|team\.(?:create|fine|withdraw))$/u;

/** The order of the known actions; others come first. Removing a season is last. */
const order = ['desk.update', 'league.update', 'team.merge', 'season.close', 'season.reopen', 'season.remove'];

/** Whether a message can be started with nothing but the division and the season. */
const isOfDivision = x =>
  x.method !== 'GET' && x.inPath.includes('league') && x.inPath.every(y => y === 'league' || y === 'season');

/** A cup refuses these, or its own page has them. */
const ofDivisionsOnly = ['team.merge', 'season.close', 'season.reopen', 'season.remove'];

/** @param {DivisionView} view */
const actionsOf = ({ where, entry, isCup }) =>
  [...catalogue().values()]
    .filter(x => !isCup || !ofDivisionsOnly.includes(x.name))
    .filter(x => x.name !== (entry.list?.complete ? 'season.close' : 'season.reopen'))
    .filter(x => !elsewhere.test(x.name) && may(x.name, where))
    .filter(x => isOfDivision(x) || order.includes(x.name))
    .sort((x, y) => order.indexOf(x.name) - order.indexOf(y.name));

/** Properties: `where`. */
export class OtherActions extends Component {
  constructor(properties) {
    super(properties);
    this.state = { league: properties.where.league, failed: '' };
  }

  /** A plain link would not send the token. */
  async download(where, file) {
    const locale = encodeURIComponent(navigator.language || 'en');
    const more = file === 'fixtures.csv' ? '&postponed_from=true' : '';
    const reply = await fetch(`${leaguePath(where)}${file}?locale=${locale}${more}`, {
      headers: headers()
    }).catch(() => null);
    this.setState({ failed: reply?.ok ? '' : texts.other.notDownloaded });
    if (reply?.ok) saveFile(`${where.league}-${where.season}-${file}`, await reply.blob());
  }

  render(properties, { league, failed }) {
    const season = readLeagueSeason(properties.where).data;
    const divisions = season ? competitionsOf(season) : [];
    const division = divisions.find(x => x.where.league === league) ?? divisions[0];
    if (!division) return null;
    const { where } = division;
    return div(
      { id: 'other-actions' },
      section(
        { class: 'card stack' },
        h2({}, texts.other.title),
        divisions.length > 1 &&
          selectField({
            label: divisions.some(x => x.isCup) ? shared.competition : texts.division,
            name: 'actions-division',
            value: where.league,
            options: divisions.map(x => [x.where.league, x.name]),
            change: x => this.setState(mayDiscard(document.getElementById('other-actions')) ? { league: x } : {})
          }),
        ul(
          { class: 'actions' },
          ...actionsOf(division).map(({ name }) =>
            li(
              { key: name },
              a(
                { href: toLeague(where, 'do', name), class: name === 'season.remove' ? 'destructive' : '' },
                office.actions[name]?.title ?? name
              ),
              office.actions[name]?.help && span({ class: 'quiet' }, office.actions[name].help)
            )
          )
        ),
        p(
          {},
          texts.other.download,
          ...Object.entries(texts.other.files).map(([file, words]) =>
            button({ type: 'button', class: 'link', onClick: () => this.download(where, file) }, words)
          )
        ),
        problem(failed),
        el(CalendarLink, { where, key: where.league })
      ),
      el(ImportBox, { where, key: where.league })
    );
  }
}
