// A score for two thumbs.
import { button, classes, Component, div, p, span, strong } from '../components/elements.js';
import { checkField, numberField, pair } from '../admin/forms.js';
import { hasShootout } from '../match_rules.js';
import { crest } from '../league_pieces.js';
import { icon } from '../components/pieces.js';
import { allowsExtraTime, isCupTie, offersShootout } from './cup_ties.js';
import { texts } from './texts.js';
import { unsaved } from './unsaved.js';

const mostGoals = 36;

/** Two numbers, each under a thumb. `list` is the FixtureList of the match's competition. */
export class ScoreEntry extends Component {
  constructor(properties) {
    super(properties);
    const from = properties.from ?? { home: 0, away: 0 };
    const penalties = hasShootout(from)
      ? { home: String(from.shootout_home), away: String(from.shootout_away) }
      : { home: '', away: '' };
    const { home, away, extra_time: extraTime } = from;
    this.state = { home, away, extraTime, penalties, isChanged: false };
  }

  render({ names, match, list, done, submit = texts.club.report }, state) {
    const { penalties } = state;
    const asksShootout = offersShootout(list, match, state);
    const isLevelTie = asksShootout && isCupTie(match);
    const asksExtraTime = allowsExtraTime(list, match);
    const hadExtraTime = asksExtraTime && (state.extraTime ?? asksShootout);
    const typed = asksShootout ? [penalties.home, penalties.away].filter(Boolean).length : 0;
    const score = {
      home: state.home,
      away: state.away,
      ...(hadExtraTime ? { extra_time: true } : {}),
      ...(typed === 2
        ? { shootout_home: Number(penalties.home), shootout_away: Number(penalties.away) }
        : {})
    };
    const penaltyBox = x =>
      numberField({
        label: texts.match.penalties(names.get(match[x])),
        name: `shootout-${x}`,
        maxlength: 2,
        value: penalties[x],
        change: digits =>
          this.setState({
            penalties: { ...penalties, [x]: digits.replace(/\D/gu, '') },
            isChanged: true
          })
      });
    const side = x => {
      const name = names.get(match[x]) ?? match[x];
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
      { class: 'score-entry', ...unsaved(state.isChanged) },
      div({ class: 'score-sides' }, side('home'), side('away')),
      asksExtraTime &&
        checkField({
          label: texts.match.extraTime,
          name: 'extra-time',
          value: hadExtraTime,
          change: extraTime => this.setState({ extraTime, isChanged: true })
        }),
      isLevelTie && p({ class: 'quiet' }, texts.match.levelTie),
      asksShootout && pair(penaltyBox('home'), penaltyBox('away')),
      button(
        {
          type: 'button',
          class: 'button main whole-width',
          disabled: typed === 1 || (isLevelTie && typed === 0),
          onClick: () => done(score)
        },
        submit(score)
      )
    );
  }
}
