// One tap to subscribe to a calendar, with Google Calendar and the plain address as alternatives.
import { a, Component, details, div, el, summary } from '../../components/elements.js';
import { copy } from '../../shared/clipboard.js';
import { action, buttonRow, hint, problem, textField } from '../../components/controls.js';
import { read } from '../../components/data.js';
import { texts as common } from '../../components/language.js';
import { loadedOffice } from '../../shared/lazy.js';
import { pyramidPath } from '../../shared/league_data.js';
import { leaguePath, toLeague } from '../../shared/route.js';
import { texts } from '../texts/team.js';
import { isPublic } from '../../shared/visibility.js';
import { calendarAddress, privateCalendarAddress, subscriptionLinks } from './address.js';

/**
 * Without a time zone, Google Calendar takes kick-off times as UTC.
 * @param {{where: import('../../shared/route.js').Competition}} properties
 */
export function TimeZoneWarning({ where }) {
  const list = read(`${leaguePath(where)}fixtures`).data;
  if (!list || list.rules?.time_zone) return null;
  const league = read(`${pyramidPath(where)}league`);
  if (league.data ? league.data.settings?.time_zone : !league.problem) return null;
  const office = loadedOffice();
  const isAdmin = office?.isOfficial(office.me(), where.league);
  return hint(
    texts.calendar.noTimeZone,
    isAdmin && [' ', a({ href: toLeague(where, 'settings', 'details') }, texts.calendar.setTimeZone)]
  );
}

/** The address with a button to copy it. Properties: `address`, `isSecret`, and `links` to offer. */
export class CalendarOptions extends Component {
  constructor(properties) {
    super(properties);
    this.state = { isCopied: false };
  }

  render({ address, isSecret, links }, { isCopied }) {
    const words = texts.calendar;
    const copyAddress = () => copy(address).then(() => this.setState({ isCopied: true }));
    return div(
      { class: 'stack' },
      textField({
        label: words.address,
        name: 'calendar',
        value: address,
        readOnly: true,
        change: () => {},
        onFocus: event => event.target.select(),
        note: isSecret ? `${words.help} ${words.secret}` : words.help
      }),
      buttonRow(
        action(isCopied ? words.copied : words.copy, copyAddress, 'small'),
        ...links.map(x => a({ class: 'button small', ...x.link }, x.words))
      )
    );
  }
}

/** Properties: `where`, and `team` for a team's calendar. */
export class Subscribe extends Component {
  constructor(properties) {
    super(properties);
    this.state = { secretAddress: '', failure: '' };
  }

  /** A private league's key is created only when somebody wants it. */
  async createAddress() {
    try {
      const secretAddress = await privateCalendarAddress(this.props.where, this.props.team);
      this.setState({ secretAddress, failure: '' });
      return secretAddress;
    } catch (/** @type {any} */ why) {
      this.setState({ failure: why instanceof TypeError ? common.notReached : why.message });
      return '';
    }
  }

  async subscribePrivately() {
    const address = await this.createAddress();
    if (address) location.assign(subscriptionLinks(address)[0].link.href);
  }

  render({ where, team }, { secretAddress, failure }) {
    const words = texts.calendar;
    const isOpen = isPublic(where.league);
    if (isOpen === undefined) return null;
    const address = isOpen ? calendarAddress(where, team) : secretAddress;
    const [first, ...links] = subscriptionLinks(address);
    const onToggle = event => event.target.open && !address && this.createAddress();
    return div(
      { class: 'subscribe' },
      el(TimeZoneWarning, { where }),
      div(
        { class: 'stack' },
        address
          ? a({ class: 'button main', ...first.link }, words.subscribe)
          : action(words.subscribe, () => this.subscribePrivately(), 'main'),
        problem(failure)
      ),
      details(
        { onToggle },
        summary({}, words.others),
        address && el(CalendarOptions, { address, isSecret: !isOpen, links })
      )
    );
  }
}
