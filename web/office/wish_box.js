// Wishes for a fixture list: put together from fields, or typed; each can be taken out again.
import {
  button,
  Component,
  div,
  input,
  label,
  li,
  option,
  select,
  span,
  ul
} from '../components/elements.js';
import { icon } from '../components/pieces.js';
import { note } from './audience.js';
import { texts } from './texts.js';
import { optional, wishKinds } from './wishes.js';

const inputTypes = { date: 'date', last: 'date', time: 'time' };
const isText = name => name === 'text' || name === 'ground';

/** Properties: `clubs`, their names; `wishes`, lines; `change` gets the new ones, `shown` the box. */
export class WishBox extends Component {
  constructor(properties) {
    super(properties);
    this.state = { kind: 'closed', values: {} };
  }

  componentDidMount() {
    this.props.shown(this);
  }

  componentWillUnmount() {
    this.props.shown(null);
  }

  /**
   * Adds the wish of the fields if it is complete, and returns all. Who drafts a list calls this
   * too: people fill a wish in and go on. It is no form, for it stands in one.
   */
  add() {
    const { kind, values } = this.state;
    const { fields, write } = wishKinds[kind];
    if (fields.some(x => !optional.has(x) && !values[x]?.trim())) return this.props.wishes;
    const wishes = [...this.props.wishes, write(values)];
    this.props.change(wishes);
    this.setState({ values: {} });
    return wishes;
  }

  /** @param {Element} within Any element of this box. */
  addOrComplain(within) {
    const wrong = within.closest('.wishes')?.querySelector(':invalid');
    if (wrong) /** @type {HTMLInputElement} */ (wrong).reportValidity();
    else this.add();
  }

  /** Whether any field of the current kind is filled in. */
  isBegun() {
    const { kind, values } = this.state;
    return wishKinds[kind].fields.some(x => values[x]?.trim());
  }

  field(name) {
    const { values } = this.state;
    const properties = {
      name: 'wish-' + name,
      value: values[name] ?? '',
      // The surrounding form refuses a half-filled wish instead of dropping it.
      required: this.isBegun() && !optional.has(name),
      min: name === 'last' ? values.date : undefined,
      onInput: event => this.setState({ values: { ...values, [name]: event.currentTarget.value } }),
      onKeyDown: event => {
        if (event.key !== 'Enter') return;
        event.preventDefault();
        this.addOrComplain(event.currentTarget);
      }
    };
    return label(
      { class: 'field', key: name },
      span({}, texts.wishes.fields[name]),
      inputTypes[name]
        ? input({ type: inputTypes[name], ...properties })
        : isText(name)
          ? input({ maxlength: 200, placeholder: texts.wishes.examples[name], ...properties })
          : select(
              properties,
              option({ value: '' }, name === 'clubOrAll' ? texts.wishes.all : texts.form.choose),
              ...(name === 'weekday'
                ? texts.wishes.weekdays.map((x, key) => option({ value: String(key), key }, x))
                : this.props.clubs.map(x => option({ value: x, key: x }, x)))
            ),
      isText(name) && note(name === 'ground' ? texts.audience.PUBLIC_VALUE : texts.audience.draftOnly)
    );
  }

  render({ wishes, change }, { kind }) {
    return div(
      { class: 'wishes stack' },
      wishes.length > 0 &&
        ul(
          { class: 'plain wish-list' },
          ...wishes.map((x, i) =>
            li(
              { key: x },
              span({ class: 'grow' }, x),
              button(
                {
                  type: 'button',
                  class: 'icon-button',
                  'aria-label': texts.wishes.without(x),
                  onClick: () => change(wishes.filter((_, at) => at !== i))
                },
                icon('M6 6l12 12', 'M18 6L6 18')
              )
            )
          )
        ),
      label(
        { class: 'field' },
        span({}, texts.wishes.add),
        select(
          {
            name: 'wish-kind',
            value: kind,
            onChange: event => this.setState({ kind: event.currentTarget.value })
          },
          ...Object.keys(wishKinds).map(x => option({ value: x, key: x }, texts.wishes.kinds[x]))
        )
      ),
      div({ class: 'pair' }, ...wishKinds[kind].fields.map(x => this.field(x))),
      button(
        { type: 'button', class: 'button', onClick: x => this.addOrComplain(x.currentTarget) },
        texts.wishes.take
      ),
      this.isBegun() &&
        button(
          { type: 'button', class: 'link', onClick: () => this.setState({ values: {} }) },
          texts.wishes.clear
        )
    );
  }
}
