// The operator's page: every league on the server with its usage, a page at a time.
import { action, buttonRow, checkField, textField } from '../components/controls.js';
import { load, read, readOnce } from '../components/data.js';
import { Component, div, el } from '../components/elements.js';
import { empty, instead } from '../components/pieces.js';
import { page, showFromTop } from '../signed_in/setup_pieces.js';
import { HostedLeague } from './hosted_league.js';
import { texts } from './texts/quotas.js';

/** The search starts once nothing has been typed for this long. */
const typingPauseMs = 300;

/** @param {Api.LeagueUsage} league When it is deleted unless it is used; 0 if it has had no warning. */
function expiryOf({ pyramid, hosting }) {
  if (!Number(hosting?.signed_up_ms)) return 0;
  return Number(readOnce('/v1/sign-ups').data?.leagues.find(x => x.pyramid === pyramid)?.expires_ms ?? 0);
}

export class LeaguesPage extends Component {
  constructor(properties) {
    super(properties);
    // `cursors` has the `after` of each page that led to this one.
    this.state = { search: '', suspended: false, cursors: [] };
  }

  componentWillUnmount() {
    clearTimeout(this.timer);
  }

  /** @param {string} typed */
  searchFor(typed) {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.setState({ search: typed.trim(), cursors: [] }), typingPauseMs);
  }

  /** @param {Api.Source<Api.UsagePage>} source */
  list(source) {
    const { leagues, next } = source.data;
    const { cursors } = this.state;
    const reload = () => {
      source.isOutrun = source.loading;
      return load(source);
    };
    const turn = (words, to) => action(words, () => this.setState({ cursors: to }, showFromTop));
    return [
      leagues.length === 0 && empty(texts.none, texts.noneHelp),
      leagues.map(league => el(HostedLeague, { league, reload, expiresMs: expiryOf(league), key: league.pyramid })),
      buttonRow(
        cursors.length > 0 && turn(texts.previous, cursors.slice(0, -1)),
        next && turn(texts.next, [...cursors, next])
      )
    ];
  }

  render(_, { search, suspended, cursors }) {
    const query = new URLSearchParams({ search, suspended, after: cursors.at(-1) ?? '' }).toString();
    const source = read(`/v1/usage?${query}`);
    return page(
      texts.title,
      div(
        { class: 'card stack' },
        textField({
          label: texts.search,
          name: 'search',
          type: 'search',
          maxlength: 100,
          change: x => this.searchFor(x)
        }),
        checkField({
          label: texts.onlySuspended,
          name: 'suspended',
          value: suspended,
          change: value => this.setState({ suspended: value, cursors: [] })
        })
      ),
      instead(source, texts.theLeagues) ?? this.list(source)
    );
  }
}
