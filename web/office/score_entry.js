// A score for two thumbs.
import { button, classes, Component, div, span, strong } from '../components/elements.js';
import { crest } from '../league_pieces.js';
import { icon } from '../components/pieces.js';
import { shortName } from '../words.js';
import { texts } from './texts.js';
import { unsaved } from './unsaved.js';

const mostGoals = 36;

/** Two numbers, each under a thumb. */
export class ScoreEntry extends Component {
  constructor(properties) {
    super(properties);
    const { home = 0, away = 0 } = properties.from ?? {};
    this.state = { home, away, isChanged: false };
  }

  render({ names, match, done, submit = texts.club.report }, score) {
    const side = x => {
      const name = shortName(names.get(match[x]) ?? match[x]);
      const change = by =>
        this.setState({ [x]: Math.min(mostGoals, Math.max(0, score[x] + by)), isChanged: true });
      const thumb = (by, words_, drawing) =>
        button(
          {
            type: 'button',
            class: classes('thumb', by > 0 && 'more'),
            'aria-label': words_(name),
            onClick: () => change(by)
          },
          icon(...drawing)
        );
      return div(
        { class: 'score-side', role: 'group', 'aria-label': name },
        crest(match[x], name, 30),
        span({ class: 'score-name' }, name),
        strong({ class: 'score-number', 'aria-live': 'polite' }, score[x]),
        thumb(1, texts.club.goalMore, ['M12 5v14', 'M5 12h14']),
        thumb(-1, texts.club.goalLess, ['M5 12h14'])
      );
    };
    return div(
      { class: 'score-entry', ...unsaved(score.isChanged) },
      div({ class: 'score-sides' }, side('home'), side('away')),
      button(
        {
          type: 'button',
          class: 'button main whole-width',
          onClick: () => done({ home: score.home, away: score.away })
        },
        submit(score)
      )
    );
  }
}
