// A club asks the league to rearrange one of its matches.
import { Component, el } from '../components/elements.js';
import { Form, pair, textField } from '../admin/forms.js';
import { audienceNote } from './audience.js';
import { requestMove } from './desk.js';
import { sendAndWarn } from './last_change.js';
import { texts } from './texts.js';

/** Properties: `where`, `team`, `match`, `names` and `close()`. */
export class RequestForm extends Component {
  constructor(properties) {
    super(properties);
    const { date, time } = properties.match;
    this.state = { date, time, reason: '' };
  }

  render({ where, team, match, names, close }, state) {
    const field = (name, more) =>
      textField({
        name,
        label: texts.fields[name],
        value: state[name],
        change: x => this.setState({ [name]: x }),
        ...more
      });
    const save = () => {
      sendAndWarn(requestMove(where, team, match, names, state), texts.club.requested);
      return { ok: true };
    };
    return el(
      Form,
      { save, done: close, submit: texts.club.ask },
      pair(field('date', { type: 'date', required: true }), field('time', { type: 'time' })),
      field('reason', { maxlength: 300, note: audienceNote('fixture.request', 'reason') })
    );
  }
}
