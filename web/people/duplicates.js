// Players with the same name and date of birth, whom the administrator merges or marks as different.
import { action, buttonRow, confirmation, hint, problem, rowList } from '../components/controls.js';
import { read } from '../components/data.js';
import { a, Component, div, h2, p, section, strong } from '../components/elements.js';
import { pyramidOf } from '../shared/route.js';
import { birthday } from '../shared/words.js';
import { decide } from '../signed_in/person_decisions.js';
import { playerAddress } from './person_requests.js';
import { texts } from './texts/persons.js';

export const readDuplicates = where =>
  read(`/v1/pyramids/${encodeURIComponent(pyramidOf(where.league))}/duplicates`).data ?? { pairs: [] };

/** Properties: `where`. */
export class Duplicates extends Component {
  constructor(properties) {
    super(properties);
    this.state = { saved: '', refused: '' };
  }

  /**
   * @param {'merges' | 'distinctions'} decision
   * @param {Api.Duplicates['pairs'][number]} pair
   */
  async decide(decision, { first, second }) {
    const [kept, other] = first.has_left ? [second, first] : [first, second];
    const outcome = await decide(decision, pyramidOf(this.props.where.league), kept.player, other.player);
    this.setState({
      saved: outcome.ok ? texts.decided[decision](kept.name) : '',
      refused: outcome.ok ? '' : outcome.body.detail
    });
  }

  render({ where }, { saved, refused }) {
    const { pairs, has_more: hasMore } = readDuplicates(where);
    /** @param {Api.Duplicates['pairs'][number]['first']} x */
    const record = x =>
      p({}, a({ href: playerAddress(where, x.player) }, x.has_left ? texts.formerly(x.team_name) : x.team_name));
    const draw = pair =>
      div(
        { class: 'stack' },
        strong({}, `${pair.first.name}, ${texts.born(birthday(pair.first.date_of_birth))}`),
        record(pair.first),
        record(pair.second),
        buttonRow(
          action(texts.merge, () => this.decide('merges', pair)),
          action(texts.different, () => this.decide('distinctions', pair))
        )
      );
    return [
      confirmation(saved),
      pairs.length > 0 &&
        section(
          { class: 'card stack', 'aria-label': texts.duplicates },
          h2({}, texts.duplicates),
          p({ class: 'quiet' }, texts.duplicatesHelp),
          rowList(pairs, draw, x => `${x.first.player}/${x.second.player}`),
          hasMore && hint(texts.moreDuplicates),
          problem(refused)
        )
    ];
  }
}
