// The dates on which a team's ground is closed.
import { closureTimesFields, savedTimes, timesText } from '../calendar/closure_times.js';
import { Form } from '../signed_in/forms.js';
import { pair, problem, row, rowList, selectField, textField } from '../components/controls.js';
import { Component, el, p } from '../components/elements.js';
import { card } from '../components/pieces.js';
import { audienceNote } from '../signed_in/audience.js';
import { latest, refusal, send } from '../signed_in/outbox.js';
import { texts as office } from '../signed_in/texts/office.js';
import { today } from '../signed_in/weeks.js';
import { readGrounds } from '../shared/grounds.js';
import { leaguePath } from '../shared/route.js';
import { day } from '../shared/words.js';
import { removeButton } from './remove_button.js';
import { texts } from './texts/club.js';

/** @import { Team } from './own_matches.js' */

const blank = { from: '', to: '', pitch: '', reason: '', times: undefined };

/** @typedef {{own: Team}} ClosuresCardProperties */

/**
 * Properties: `own`, a Team.
 * @extends {Component<ClosuresCardProperties>}
 */
export class ClosuresCard extends Component {
  constructor(properties) {
    super(properties);
    this.state = blank;
  }

  /** @param {this['props']} properties */
  render({ own: { where, team, desk } }, state) {
    const words = texts.closures;
    const path = /** @type {const} */ (`${leaguePath(where)}teams/${encodeURIComponent(team)}/closed-days`);
    const days = latest(path)?.shown ?? desk.closed.find(x => x.team === team)?.days ?? [];
    const pitches = readGrounds(where)({ home: team })?.pitches ?? [];
    const save = all => send({ method: 'PUT', path, body: { days: all }, about: path, label: words.title, shown: all });
    const add = () => {
      const { times, reason, ...dates } = state;
      save([...days, { ...dates, reason: reason.trim(), ...savedTimes(times) }]);
      return { ok: true };
    };
    const field = (name, label, more) =>
      textField({ name, label, value: state[name], change: x => this.setState({ [name]: x }), ...more });
    const closureRow = x =>
      row(
        {
          title: x.to && x.to !== x.from ? `${day(x.from)} – ${day(x.to)}` : day(x.from),
          detail: [x.pitch, timesText(x.times), x.reason].filter(Boolean).join(' · ')
        },
        removeButton(words.remove(day(x.from)), () => save(days.filter(y => y !== x)))
      );
    return card(
      words.title,
      p({ class: 'quiet' }, words.help),
      days.length > 0 && rowList(days, closureRow),
      el(
        Form,
        { save: add, done: () => this.setState(blank), submit: words.add },
        pitches.length > 1 &&
          selectField({
            label: words.part,
            name: 'pitch',
            value: state.pitch,
            options: [['', words.wholeGround], ...pitches.map(x => [x, x])],
            change: pitch => this.setState({ pitch })
          }),
        pair(
          field('from', words.from, { type: 'date', required: true, min: today() }),
          field('to', words.to, { type: 'date', min: state.from })
        ),
        closureTimesFields({ name: 'closure', times: state.times, change: times => this.setState({ times }) }),
        field('reason', office.fields.reason, { maxlength: 300, note: audienceNote('ground.close', 'days', 'reason') })
      ),
      problem(refusal(path)?.sentence)
    );
  }
}
