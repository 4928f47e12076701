// Finds a league, club or team by name. Without a query it lists the leagues.
import { holder } from '../components/account.js';
import { action, linkRow, rowList } from '../components/controls.js';
import { readOnce } from '../components/data.js';
import { button, Component, div, form, input, label, p, unseen } from '../components/elements.js';
import { card, empty, heading, instead, linkButton } from '../components/pieces.js';
import { crest } from '../shared/league_pieces.js';
import { amend } from '../components/address.js';
import { to } from '../shared/route.js';
import { withoutSeason } from '../shared/words.js';
import { readPages } from '../shared/paged_read.js';
import { signUpOffer } from '../sign_up/offer.js';
import { texts } from './texts/search.js';

const typingPauseMs = 250;
/** As `max_search_code_points`. */
const longestQuery = 100;

const queryInAddress = () => new URLSearchParams(location.search).get('q') ?? '';

/** @param {Api.SearchResult} x */
function resultRow(x) {
  if (!x.team) return linkRow({ href: to('league', x.pyramid), title: withoutSeason(x.name) });
  const club = x.name.includes(x.club_name) ? '' : x.club_name;
  const context = new Set([club, x.division_name, x.pyramid_name].filter(Boolean).map(withoutSeason));
  return linkRow({
    href: to('team', x.pyramid, x.team),
    before: crest(x.team, x.name),
    title: x.name,
    detail: [...context].join(' · ')
  });
}

/**
 * @param {string} title
 * @param {Api.SearchResult[]} results
 */
const resultCard = (title, results) =>
  results.length > 0 &&
  card(
    title,
    rowList(results, resultRow, x => `${x.pyramid}/${x.team}`)
  );

export class SearchPage extends Component {
  constructor(properties) {
    super(properties);
    this.query = queryInAddress();
    this.typed = this.query;
    this.pageCount = 1;
    this.timer = 0;
    /** @type {Api.SearchResults[]} They stay in sight while the next query's results are loading. */
    this.shownPages = [];
  }

  componentWillUnmount() {
    clearTimeout(this.timer);
  }

  /** @param {string} text */
  type(text) {
    this.typed = text;
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.search(text), typingPauseMs);
  }

  /** @param {string} text */
  search(text) {
    clearTimeout(this.timer);
    this.typed = text;
    this.query = text.trim();
    this.pageCount = 1;
    amend(to('search') + (this.query && '?' + new URLSearchParams({ q: this.query })));
    this.forceUpdate();
  }

  searchForm() {
    const submit = event => {
      event.preventDefault();
      this.search(this.typed);
    };
    return form(
      { class: 'toolbar', role: 'search', onSubmit: submit },
      label(
        { class: 'field grow' },
        unseen(texts.label),
        input({
          type: 'search',
          name: 'q',
          value: this.typed,
          placeholder: texts.label,
          maxlength: longestQuery,
          autocomplete: 'off',
          onInput: event => this.type(event.currentTarget.value)
        })
      ),
      button({ type: 'submit', class: 'button main' }, texts.submit)
    );
  }

  nothingFound() {
    if (this.query)
      return empty(
        texts.nothing,
        texts.nothingHelp,
        action(texts.showAll, () => this.search(''))
      );
    return empty(texts.noLeagues, texts.noLeaguesHelp, !holder() && linkButton(texts.signIn, '#/account'));
  }

  results() {
    const { pages, waiting, hasMore } = readPages(
      after => readOnce(`/v1/search?${new URLSearchParams({ q: this.query, ...(after && { after }) })}`),
      this.pageCount
    );
    if (pages.length > 0 || waiting?.problem) this.shownPages = pages;
    const all = this.shownPages.flatMap(x => x.results);
    const showMore = () => {
      ++this.pageCount;
      this.forceUpdate();
    };
    return [
      p({ class: 'unseen', role: 'status' }, !waiting && texts.found(all.length, hasMore)),
      resultCard(
        texts.leagues,
        all.filter(x => !x.team)
      ),
      resultCard(
        texts.teams,
        all.filter(x => x.team)
      ),
      !hasMore && all.length === 0 && this.nothingFound(),
      waiting && (waiting.problem || all.length === 0) && instead(waiting, texts.theResults, 4),
      hasMore && pages.length > 0 && action(texts.more, showMore)
    ];
  }

  render() {
    // A link or the Back button has changed the address.
    if (queryInAddress() !== this.query) {
      this.query = this.typed = queryInAddress();
      this.pageCount = 1;
    }
    return div({ class: 'middle' }, heading(texts.title), this.searchForm(), this.results(), signUpOffer());
  }
}
