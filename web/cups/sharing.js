// What the public may see of a tournament, and the poster that leads them to it.
import { action, buttonRow, hint } from '../components/controls.js';
import { a, div, el, h2, p } from '../components/elements.js';
import { texts } from '../components/language.js';
import { loadStyle } from '../components/load_style.js';
import { linkButton } from '../components/pieces.js';
import { QrCode } from '../components/qr_code.js';
import { leagueEntry } from '../shared/league_data.js';
import { toLeague } from '../shared/route.js';
import { isPublic } from '../shared/visibility.js';
import { factsOf } from './schedule.js';
import '../texts/cup.js';

loadStyle('/page/cups/clubhouse.css');

/**
 * False until the organiser's choice is known.
 * @param {Api.Cup} cup
 */
export function publishesResults(cup) {
  const entry = leagueEntry(cup.league);
  return entry !== undefined && !['FIXTURES_ONLY', 'NOT_PUBLISHED'].includes(entry.published);
}

/**
 * Whether the schedule can be read without signing in; undefined while loading.
 * @param {Api.Cup} cup
 */
export const isOpenToVisitors = cup => isPublic(cup.league) && leagueEntry(cup.league)?.published !== 'NOT_PUBLISHED';

/** @param {Api.Cup} cup */
const scheduleAddress = cup => location.origin + toLeague(cup, 'fixtures');

/** @param {Api.Cup} cup */
export const scheduleCode = cup => el(QrCode, { text: scheduleAddress(cup), label: texts.cup.poster.code });

const isLocalAddress = () => ['localhost', '127.0.0.1', '[::1]'].includes(location.hostname);

/** @param {{cup: Api.Cup}} properties */
export function Poster({ cup }) {
  const words = texts.cup.poster;
  return [
    isOpenToVisitors(cup) === false && hint(words.isPrivate),
    isLocalAddress() && hint(words.isLocal),
    div(
      { class: 'card poster' },
      h2({}, cup.league_name),
      p({}, factsOf(cup)),
      scheduleCode(cup),
      p({ class: 'poster-prompt' }, publishesResults(cup) ? words.scanForResults : words.scanForSchedule),
      a({ class: 'address', href: scheduleAddress(cup) }, scheduleAddress(cup))
    ),
    buttonRow(
      action(words.print, () => print(), 'main'),
      linkButton(texts.frame.schedule, toLeague(cup, 'fixtures'))
    )
  ];
}
