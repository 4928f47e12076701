// A club asks the league to rearrange one of its matches.
import { Form } from '../signed_in/forms.js';
import { pair, textField } from '../components/controls.js';
import { Component, el } from '../components/elements.js';
import { audienceNote } from '../signed_in/audience.js';
import { sendAndWarn } from '../signed_in/last_change.js';
import { aboutOf, pairOf } from '../signed_in/matches.js';
import { texts as office } from '../signed_in/texts/office.js';
import { leaguePath } from '../shared/route.js';
import { dayOfSeason } from '../shared/words.js';
import { texts } from './texts/club.js';

/** @param {import('./own_matches.js').TeamMatch} item */
export const aboutOwnRequest = ({ where, match }) => `${aboutOf(where, match)}/request`;

/** Properties: `item`, a TeamMatch, and `close()`. */
export class RequestForm extends Component {
  constructor(properties) {
    super(properties);
    const { date, time } = properties.item.match;
    this.state = { date, time, reason: '' };
  }

  save() {
    const { item } = this.props;
    const { where, team, match, names } = item;
    const { date, time, reason } = this.state;
    const command = {
      method: 'POST',
      path: `${leaguePath(where)}requests`,
      body: /** @satisfies {Api.Request<'POST', '/v1/leagues/{}/seasons/{}/requests'>} */ ({
        team,
        number: match.number,
        date,
        ...(time && { time }),
        reason
      }),
      about: aboutOwnRequest(item),
      label: `${pairOf(names, match)}: ${office.match.moved(dayOfSeason(date), time)}`
    };
    sendAndWarn(command, texts.requests.sent);
    return { ok: true };
  }

  render({ close }, state) {
    const field = (name, more) =>
      textField({
        name,
        label: office.fields[name],
        value: state[name],
        change: x => this.setState({ [name]: x }),
        ...more
      });
    return el(
      Form,
      { save: () => this.save(), done: close, submit: texts.requests.send },
      pair(field('date', { type: 'date', required: true }), field('time', { type: 'time' })),
      field('reason', { maxlength: 300, note: audienceNote('fixture.request', 'reason') })
    );
  }
}
