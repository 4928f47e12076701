// A cup's admin page: its rounds with their draws, and the actions for the whole cup.
import { action, buttonRow, confirmation, linkRow, row, rowList } from '../../components/controls.js';
import { badge, card } from '../../components/pieces.js';
import { a, Component, div, el, h2, li, p, section, span, ul } from '../../components/elements.js';
import { placesName, sideName, stageName } from '../../shared/cup_words.js';
import { roundOf } from '../tree.js';
import { isOpen } from '../../shared/match_rules.js';
import { mondayOf, today } from '../../signed_in/weeks.js';
import { toLeague } from '../../shared/route.js';
import { versus } from '../../shared/words.js';
import { dueDraw, freePlaces, matchesOfStage, roundLine } from './cup_data.js';
import { DrawForm, earlyMeetings } from './cup_draw.js';
import { RemoveForm, RenameForm, renameLabel, TeamsForm, TimetableForm, WithdrawForm } from './cup_forms.js';
import { PlacesCard } from './cup_places.js';
import { isSeeded } from './cup_plan.js';
import { CancelDrawForm, ClearOrderForm, levelTeams, OrderForm, RoundForm } from './cup_round_forms.js';
import { outcomeOf, whenOf } from '../../fixtures/league_matches.js';
import { cupsOf } from '../../signed_in/league_season.js';
import { clashesWithRemedy, page, showFromTop } from '../../signed_in/setup_pieces.js';
import { texts } from './texts/cups.js';
import { administers } from '../../signed_in/committee.js';

const link = (words, href, kind = '') => a({ class: 'button small ' + kind, href }, words);

/**
 * A walkover that follows from a withdrawal does not count.
 * @param {Api.CupStage} stage
 */
const hasResults = stage => matchesOfStage(stage).some(x => x.score && x.cause !== 'TEAM_WITHDREW');

/** The pages that an organiser needs on the day of a tournament. */
const dayCard = where =>
  card(
    texts.day.title,
    rowList(['pitches', 'fixtures', 'screen', 'poster'], name =>
      linkRow({ title: texts.day.pages[name], detail: texts.day.help[name], href: toLeague(where, name) })
    )
  );

/** @typedef {{season: Api.LeagueSeason, where: any, cup: Api.Cup}} CupPageProperties */

/**
 * Properties: `where`; `season`, the LeagueSeason; `cup`, the Cup.
 * @extends {Component<CupPageProperties>}
 */
export class CupPage extends Component {
  constructor(properties) {
    super(properties);
    /** @type {{form: {title: string, component: any, properties: object} | null, saved: string}} */
    this.state = { form: null, saved: '' };
  }

  get competition() {
    return cupsOf(this.props.season).find(x => x.where.league === this.props.where.league);
  }

  /**
   * A button that opens a form. The form takes the page's place, as a phone has no room for both.
   * @param {string} words
   * @param {any} component
   * @param {Record<string, any>} [more] The form's `title` and properties, and the button's `kind`.
   */
  opener(words, component, more = {}) {
    const { title = words, kind = 'small', ...properties } = more;
    const open = () => this.setState({ form: { title, component, properties }, saved: '' }, showFromTop);
    return action(words, open, kind, title === words ? {} : { 'aria-label': `${words}: ${title}` });
  }

  /**
   * A tie's line, with a link to each of its matches.
   * @param {Api.CupStage} stage
   * @param {Api.CupTie} tie
   */
  tie(stage, tie) {
    const division = /** @type {import('../../signed_in/league_season.js').DivisionView} */ (this.competition);
    /** @param {Api.Fixture} match */
    const matchLink = match =>
      a(
        { href: toLeague(this.props.where, 'match', String(match.number)), key: match.number },
        outcomeOf({ division, match }) || whenOf(match)
      );
    return li(
      { key: tie.number },
      span({ class: 'grow' }, versus(sideName(tie.home), sideName(tie.away))),
      placesName(stage, tie) && span({ class: 'quiet' }, placesName(stage, tie)),
      division && tie.matches.filter(x => x.number > 0).map(matchLink)
    );
  }

  /** @param {Api.CupStage} stage */
  level(stage) {
    /** @param {{place: string, rows: Api.Standing[]}} given */
    const listItem = ({ place, rows }) => {
      const title = texts.order.level(
        place,
        rows.map(x => x.name),
        rows[0].points
      );
      return li({ key: title }, row({ title }, this.opener(texts.order.open, OrderForm, { title, stage, rows })));
    };
    const all = levelTeams(stage);
    return all.length > 0 && ul({ class: 'rows cup-level' }, ...all.map(listItem));
  }

  /** @param {Api.CupStage} stage */
  round(stage) {
    const { where, cup } = this.props;
    const title = stageName(stage);
    const matches = matchesOfStage(stage);
    const next = matches
      .filter(isOpen)
      .map(x => x.date)
      .filter(Boolean)
      .sort()[0];
    const kind = stage === dueDraw(cup) ? 'main' : 'small';
    const drawOpener = (words, more) =>
      this.opener(words, DrawForm, { title: texts.draw.title(title), stage, ...more });
    return section(
      { class: 'card stack cup-round', key: stage.stage, 'aria-label': title },
      h2({}, title, stage.complete && badge(texts.round.complete, 'good')),
      p({ class: 'quiet' }, roundLine(cup, stage)),
      stage.ties.length > 0 &&
        !stage.complete &&
        ul({ class: 'rows cup-ties' }, ...stage.ties.map(x => this.tie(stage, x))),
      this.level(stage),
      buttonRow(
        stage.ready_to_draw &&
          (isSeeded(cup.format.draw)
            ? drawOpener(texts.makeDraw, { kind })
            : [
                drawOpener(texts.draw.atRandom, { kind }),
                drawOpener(texts.draw.byHand, { isByHand: true, kind: kind === 'main' ? '' : kind })
              ]),
        next &&
          link(
            texts.round.enterResults,
            cup.format.tournament ? toLeague(where, 'pitches') : toLeague(where, 'weekend', mondayOf(next)),
            'main'
          ),
        this.opener(texts.round.open, RoundForm, { title, stage }),
        roundOf(cup, stage).order.length > 0 && this.opener(texts.clearOrder.open, ClearOrderForm, { title, stage }),
        this.hasDraw(stage) &&
          !hasResults(stage) &&
          this.opener(texts.cancelDraw.open(title), CancelDrawForm, { stage, kind: 'small danger' })
      )
    );
  }

  wholeCup() {
    const { where, cup } = this.props;
    const hasUndrawnEntrants = cup.stages.some(
      x => roundOf(cup, x).entrants.length > 0 && !hasResults(x) && !this.hasDraw(x)
    );
    return section(
      { class: 'card stack' },
      h2({}, texts.wholeCup),
      p({ class: 'quiet' }, texts.teamCount(cup.teams.length)),
      buttonRow(
        (hasUndrawnEntrants || freePlaces(cup) > 0) && this.opener(texts.teams.open, TeamsForm),
        cup.format.tournament && this.opener(texts.tournament.open, TimetableForm),
        cup.format.rounds.some(x => x.groups) && link(texts.groupRules, toLeague(where, 'rules')),
        !cup.complete &&
          cup.teams.length > 0 &&
          this.opener(texts.withdrawal.open, WithdrawForm, { kind: 'small danger' }),
        this.opener(renameLabel(cup), RenameForm),
        this.opener(texts.removal.open(cup.league_name), RemoveForm, { kind: 'small danger' })
      )
    );
  }

  /** @param {Api.CupStage} stage */
  hasDraw(stage) {
    return Boolean(this.competition?.entry.list.cup.draws.some(x => x.stage === stage.stage));
  }

  /** @param {this['props']} properties */
  render({ where, season, cup }, { form, saved }) {
    if (form) {
      const close = () => this.setState({ form: null }, showFromTop);
      const done = (text, { displaced = '' }) =>
        this.setState({ form: null, saved: `${text} ${displaced}`.trim() }, showFromTop);
      const context = { where, season, cup, close, done };
      return page(form.title, div({ class: 'card' }, el(form.component, { ...context, ...form.properties })));
    }
    const winner = cup.teams.find(x => x.team === cup.winner);
    const clashes = season.clashes.filter(x => x.date >= today() && x.matches.some(y => y.league === where.league));
    return page(
      cup.league_name,
      confirmation(saved),
      clashesWithRemedy(where, clashes),
      earlyMeetings(texts.draw.notApart, cup.not_kept_apart),
      winner && p({ class: 'summary-line setup-lead' }, texts.wonBy(winner.name)),
      administers(where) && !cup.stages[0].drawn && el(PlacesCard, { where, cup }),
      cup.format.tournament && !freePlaces(cup) && dayCard(where),
      div(
        { class: 'toolbar' },
        link(texts.toBracket, toLeague(where, 'table')),
        link(texts.toMatches, `${toLeague(where, 'schedule')}?division=${encodeURIComponent(where.league)}&show=all`),
        link(texts.toCups, toLeague(where, 'cups'))
      ),
      ...cup.stages.map(x => this.round(x)),
      administers(where) && this.wholeCup()
    );
  }
}
