// Cards and words about a match: of its referee, or of the league.
import {
  button,
  Component,
  div,
  fieldset,
  form,
  label,
  legend,
  li,
  option,
  p,
  select,
  span,
  textarea,
  ul
} from '../components/elements.js';
import { icon } from '../components/pieces.js';
import { leaguePath } from '../route.js';
import { audienceNote } from './audience.js';
import { squadOf } from './catalogue.js';
import { send } from './outbox.js';
import { texts } from './texts.js';
import { unsaved } from './unsaved.js';
import { pairOf } from './matches.js';

const kinds = ['YELLOW', 'SECOND_YELLOW', 'RED'];

/**
 * Properties: `match`, `names`; `sheet`, what was said before; `lineUps`, who played, where nobody
 * may see the squads; `account` of the referee, none for the league; `score` to report with it.
 */
export class ReportForm extends Component {
  constructor(properties) {
    super(properties);
    const { cards = [], text = '' } = properties.sheet ?? {};
    this.state = { cards, text, side: 'home', player: '', kind: kinds[0], wrong: '', isSent: false };
  }

  players(side) {
    const { where, match, lineUps = [] } = this.props;
    const team = match[side];
    const lined = lineUps.find(x => x.number === match.number && x.team === team)?.players ?? [];
    return lined.length ? lined : squadOf(where, team);
  }

  /** Adds the card that is chosen, if there is one, and returns all cards. */
  add() {
    const { match } = this.props;
    const { side, player, kind } = this.state;
    const found = this.players(side).find(x => (x.player || x.name) === player);
    if (!found) return this.state.cards;
    const card = { team: match[side], player: found.player, name: found.name, kind };
    const cards = [...this.state.cards, card];
    this.setState({ cards, player: '', kind: kinds[0] });
    return cards;
  }

  /** Whether the form has anything that the league has not received. */
  isUnsaved() {
    const { sheet, score } = this.props;
    const { cards, text, player, kind, isSent } = this.state;
    const isChanged =
      text !== (sheet?.text ?? '') || JSON.stringify(cards) !== JSON.stringify(sheet?.cards ?? []);
    return !isSent && (score || player || kind !== kinds[0] || isChanged);
  }

  async submit(event) {
    event.preventDefault();
    const { where, match, names, account, score, close } = this.props;
    const { text } = this.state;
    const cards = this.add();
    this.setState({ isSent: true });
    const outcome = await send({
      method: 'POST',
      path: leaguePath(where) + 'match-reports',
      body: {
        number: match.number,
        ...(account ? { account } : {}),
        ...(score ? { score } : {}),
        cards: cards.map(({ team, player, name, kind, minute }) => ({
          team,
          player,
          name,
          kind,
          minute
        })),
        text
      },
      label: `${pairOf(names, match)}: ${texts.referee.report}`
    });
    if (outcome.ok) close?.();
    this.setState({ wrong: outcome.ok ? '' : outcome.body.detail, isSent: outcome.ok });
  }

  render({ match, names, hasCards }, { cards, text, side, player, kind, wrong }) {
    const choose = (name, value, ...options) =>
      select(
        {
          name,
          value,
          'aria-label': texts.referee.fields[name],
          // A card without its player must not be dropped silently.
          required: name === 'player' && kind !== kinds[0],
          onChange: event =>
            this.setState({
              ...(name === 'side' && { player: '' }),
              [name]: event.currentTarget.value
            })
        },
        ...options
      );
    return form(
      {
        class: 'stack match-report',
        ...unsaved(this.isUnsaved()),
        onSubmit: event => this.submit(event)
      },
      hasCards &&
        fieldset(
          { class: 'group' },
          legend({}, texts.referee.cards),
          cards.length > 0 &&
            ul(
              { class: 'plain wish-list' },
              ...cards.map((x, i) =>
                li(
                  { key: i },
                  span(
                    { class: 'grow' },
                    `${x.name} (${names.get(x.team)}): ${texts.referee.kinds[x.kind]}`
                  ),
                  button(
                    {
                      type: 'button',
                      class: 'icon-button',
                      'aria-label': texts.referee.without(x.name),
                      onClick: () => this.setState({ cards: cards.filter((_, at) => at !== i) })
                    },
                    icon('M6 6l12 12', 'M18 6L6 18')
                  )
                )
              )
            ),
          div(
            { class: 'pair' },
            choose(
              'side',
              side,
              ...['home', 'away'].map(x =>
                option({ value: x, key: x }, names.get(match[x]))
              )
            ),
            choose(
              'player',
              player,
              option({ value: '' }, texts.form.choose),
              ...this.players(side).map(x =>
                option({ value: x.player || x.name, key: x.player || x.name }, x.name)
              )
            ),
            choose(
              'kind',
              kind,
              ...kinds.map(x => option({ value: x, key: x }, texts.referee.kinds[x]))
            )
          ),
          button(
            { type: 'button', class: 'button', disabled: !player, onClick: () => this.add() },
            texts.referee.add
          )
        ),
      label(
        { class: 'field' },
        span({}, texts.referee.text),
        textarea({
          name: 'text',
          rows: 3,
          maxlength: 4000,
          value: text,
          onInput: event => this.setState({ text: event.currentTarget.value })
        }),
        audienceNote('match.report', 'text')
      ),
      wrong && p({ class: 'bad-words', role: 'alert' }, wrong),
      button({ type: 'submit', class: 'button main' }, texts.referee.send)
    );
  }
}
