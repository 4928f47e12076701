// A calendar to subscribe to, on the pages of clubs and administrators.
import { button, Component, div, el, p } from '../../components/elements.js';
import { notice } from '../../components/pieces.js';
import { calendarAddress, privateCalendarAddress, subscriptionLinks } from './address.js';
import { CalendarOptions, TimeZoneWarning } from './subscribe.js';
import { isPublic } from '../../shared/visibility.js';
import { texts } from '../../signed_in/texts/office.js';
import { failureText } from '../../signed_in/failure.js';

/** Properties: `where`, and `team` for a team's calendar. */
export class CalendarLink extends Component {
  constructor(properties) {
    super(properties);
    this.state = { address: '', failed: '' };
  }

  /** A public league's address needs no key, so it still works when the account is handed on. */
  async make(isOpen) {
    const { where, team } = this.props;
    try {
      const address = isOpen ? calendarAddress(where, team) : await privateCalendarAddress(where, team);
      this.setState({ address, failed: '' });
    } catch (wrong) {
      this.setState({ failed: failureText(wrong) });
    }
  }

  render({ where }, { address, failed }) {
    const words = texts.calendarLink;
    const isOpen = isPublic(where.league);
    const make = { type: 'button', class: 'link', disabled: isOpen === undefined };
    return div(
      {},
      el(TimeZoneWarning, { where }),
      address
        ? el(CalendarOptions, { address, isSecret: !isOpen, links: subscriptionLinks(address) })
        : p({}, button({ ...make, onClick: () => this.make(isOpen) }, words.make)),
      failed && notice('bad', words.failed, failed)
    );
  }
}
