// A calendar to subscribe to: an address with a key of its own, made when somebody wants it.
import { button, Component, input, label, p, span } from '../components/elements.js';
import { postSecret } from '../components/account.js';
import { notice } from '../components/pieces.js';
import { leaguePath } from '../route.js';
import { copy } from './invitation.js';
import { texts } from './texts.js';
import { failureText } from './failure.js';

export class CalendarLink extends Component {
  constructor(properties) {
    super(properties);
    this.state = { address: '', copied: false, failed: '' };
  }

  async make() {
    const { where, team } = this.props;
    try {
      const name = texts.calendarLink.name;
      const { key } = await postSecret('/v1/links', { name, league: where.league });
      // That of a club goes on with its next season.
      const path = team
        ? `/v1/leagues/${encodeURIComponent(where.league)}/teams/${encodeURIComponent(team)}/`
        : leaguePath(where);
      const address = `${location.origin}${path}fixtures.ics?key=${key}`;
      this.setState({ address, failed: '' });
    } catch (wrong) {
      this.setState({ failed: failureText(wrong) });
    }
  }

  render(_, { address, copied, failed }) {
    if (!address)
      return p(
        {},
        button({ type: 'button', class: 'link', onClick: () => this.make() }, texts.calendarLink.make),
        failed && notice('bad', texts.calendarLink.failed, failed)
      );
    return label(
      { class: 'field' },
      span({}, texts.calendarLink.help),
      input({ readOnly: true, value: address, name: 'calendar', onFocus: x => x.target.select() }),
      button(
        {
          type: 'button',
          class: 'button small',
          onClick: () => copy(address).then(() => this.setState({ copied: true }))
        },
        copied ? texts.invitation.copied : texts.invitation.copy
      )
    );
  }
}
