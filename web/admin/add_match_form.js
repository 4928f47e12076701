// Adds one match to a division's season.
import { checkField, pair, selectField, textField } from '../components/controls.js';
import { Component, el } from '../components/elements.js';
import { audienceNote } from '../office/audience.js';
import { announce } from '../office/last_change.js';
import { pairOf, removeMatch } from '../office/matches.js';
import { send } from '../office/outbox.js';
import { usualTime } from '../office/weeks.js';
import { leaguePath } from '../route.js';
import { Form } from './forms.js';
import { homeGroundOf } from './league_matches.js';
import { texts } from './texts/matches.js';
import { homeVenue, venueFields, venueValues } from './venue_fields.js';

const words = texts.add;

/** Properties: `season`, the LeagueSeason; `divisions`; `league`, chosen at first; `close()`. */
export class AddMatchForm extends Component {
  constructor(properties) {
    super(properties);
    const { league } = properties;
    this.state = { league, home: '', away: '', date: '', time: null, round: '', decider: false, venue: homeVenue };
  }

  get division() {
    const { divisions } = this.props;
    return divisions.find(x => x.where.league === this.state.league) ?? divisions[0];
  }

  get time() {
    return this.state.time ?? usualTime(this.division.fixtures, this.state.date);
  }

  async save() {
    const { where, names } = this.division;
    const { home, away, date, round, decider, venue } = this.state;
    const outcome = await send({
      method: 'POST',
      path: leaguePath(where) + 'fixtures/extra',
      body: {
        home,
        away,
        date,
        time: date && this.time,
        round: round.trim(),
        decider,
        ...venueValues(this.props.season, venue)
      },
      label: `${words.title}: ${pairOf(names, { home, away })}`
    });
    const match = outcome.body;
    if (outcome.ok)
      announce({
        text: words.added(pairOf(names, match)),
        warnings: match.warnings,
        undo: removeMatch(where, match, names)
      });
    return outcome;
  }

  render({ season, divisions, close }, state) {
    const { division } = this;
    const field = (name, label, more = {}) => ({
      name,
      label,
      value: state[name],
      change: x => this.setState({ [name]: x }),
      ...more
    });
    const team = (side, other) =>
      selectField(
        field(side, words[side], {
          required: true,
          options: [
            ['', texts.result.choose],
            ...division.teams.filter(x => x.team !== state[other]).map(x => [x.team, x.name])
          ]
        })
      );
    return el(
      Form,
      { save: () => this.save(), done: close, cancel: close, submit: words.title },
      divisions.length > 1 &&
        selectField(
          field('league', texts.division, {
            value: division.where.league,
            options: divisions.map(x => [x.where.league, x.name]),
            change: league => this.setState({ league, home: '', away: '' })
          })
        ),
      team('home', 'away'),
      team('away', 'home'),
      pair(
        textField(field('date', words.date, { type: 'date' })),
        textField(field('time', texts.time, { type: 'time', value: this.time }))
      ),
      venueFields({
        season,
        venue: state.venue,
        change: venue => this.setState({ venue }),
        homeGround: homeGroundOf(season, division, state.home)
      }),
      textField(field('round', words.round, { note: audienceNote('fixture.add', 'round') })),
      checkField(field('decider', words.decider))
    );
  }
}
