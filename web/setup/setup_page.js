// New league: a few questions, a draft of all divisions' fixtures, and then the league is stored.
import { action, buttonRow, problem } from '../components/controls.js';
import { button, Component, el, form, p } from '../components/elements.js';
import { holder } from '../components/account.js';
import { linkButton, notice } from '../components/pieces.js';
import { refreshLeagueList } from '../shared/league_data.js';
import { ImportBox } from '../imports/import_box.js';
import { LoadData } from '../imports/league_file.js';
import { readRights } from '../signed_in/catalogue.js';
import { drawKey } from '../signed_in/outbox.js';
import { unsaved } from '../signed_in/unsaved.js';
import { current, go, toLeague } from '../shared/route.js';
import { DraftSummary, requestDraft } from './draft_summary.js';
import { page, showFromTop } from '../signed_in/setup_pieces.js';
import { forAdministrators, setupTabs } from './setup_frame.js';
import { keyed, noAnswers, planOf } from './setup_plan.js';
import { setupQuestions } from './setup_questions.js';
import { likelyKey, ownPyramid, storeLeague } from './setup_store.js';
import { texts } from './texts/setup.js';

/** @import { Progress } from './setup_store.js' */

const storageKey = () => `touchline.set-up.${holder()?.account}`;

/** `drafted` has a ScheduleDraft and the defaults that were shown; `progress` is that of storing. */
const fresh = (name = '') => ({ answers: { ...noAnswers, name }, drafted: null, progress: { attempt: drawKey() } });

/** The key keeps an import's report on the page when the import has created the account's league. */
const importBox = () => el(ImportBox, { key: 'import' });

function restored() {
  try {
    return JSON.parse(sessionStorage.getItem(storageKey()) ?? 'null');
  } catch {
    return null;
  }
}

/** @returns {boolean} Whether the browser has kept it. */
function remember(work) {
  try {
    if (work) sessionStorage.setItem(storageKey(), JSON.stringify(work));
    else sessionStorage.removeItem(storageKey());
    return true;
  } catch {
    return false;
  }
}

/** @typedef {{existing: Api.LeagueEntry | undefined}} SetupProperties */

/** @extends {Component<SetupProperties>} */
class Setup extends Component {
  constructor(properties) {
    super(properties);
    this.work = restored() ?? fresh(current().query.get('name') ?? readRights().data?.sign_up_name ?? '');
    this.isKept = true;
    this.state = { busy: '', wrong: '', created: null };
  }

  /**
   * The work survives a reload, and a visit to another page.
   * @param {{answers?: any, progress?: Progress, drafted?: {draft: Api.ScheduleDraft & {code: string, detail: string,
   *   field: string, phrase: Api.Problem['phrase'], status: number, title: string, type: string}, divisions: any[],
   *   shown: any}}} change
   * @param {(...values: any[]) => any} [then]
   */
  keep(change, then) {
    this.work = { ...this.work, ...change };
    this.isKept = remember(this.work);
    this.setState({}, then);
  }

  answer(change) {
    // Under another name it is another league than the one an interrupted attempt has reserved.
    const progress = 'name' in change ? fresh().progress : this.work.progress;
    this.keep({ answers: { ...this.work.answers, ...change }, progress });
    this.setState({ wrong: '' });
  }

  async draft() {
    const plan = planOf(this.work.answers);
    if (plan.problems.length) return this.setState({ wrong: plan.problems.join(' ') });
    this.setState({ busy: 'draft', wrong: '' });
    const { pyramid, season, divisions, grounds, calendar } = keyed(plan, likelyKey(plan.name));
    const { answers } = this.work;
    const outcome = await requestDraft(pyramid, season, {
      new_league: true,
      divisions: divisions.map(({ league, name }, i) => ({
        league,
        name,
        teams: plan.members[i],
        meetings: plan.meetings
      })),
      grounds,
      calendar
    });
    this.setState({ busy: '', wrong: outcome.ok ? '' : outcome.body.detail });
    if (!outcome.ok || answers !== this.work.answers) return undefined;
    const lists = /** @type {Api.FixtureListGenerate[]} */ (
      divisions.map(x => outcome.body.lists.find(y => y.league === x.league))
    );
    const drafted = {
      draft: { ...outcome.body, lists },
      divisions,
      shown: { calendar: plan.calendar, isPublic: plan.isPublic }
    };
    return this.keep({ drafted }, showFromTop);
  }

  async create() {
    const { answers, drafted, progress } = this.work;
    this.setState({ busy: 'create', wrong: '' });
    const plan = { ...planOf(answers), ...drafted.shown };
    const outcome = await storeLeague(plan, drafted.draft.lists, { ...progress }, x => this.keep({ progress: x }));
    if (!outcome.ok) return this.setState({ busy: '', wrong: outcome.body.detail });
    remember(null);
    refreshLeagueList();
    return this.setState({ created: outcome.body }, () => {
      if (!outcome.body.isUpgrading && !this.isGone) go(toLeague(outcome.body, 'schedule'));
    });
  }

  componentWillUnmount() {
    this.isGone = true;
  }

  questions() {
    const { answers } = this.work;
    const { busy, wrong } = this.state;
    const onSubmit = event => {
      event.preventDefault();
      this.draft();
    };
    return page(
      texts.title,
      setupTabs(),
      form(
        { class: 'stack', onSubmit, ...unsaved(!this.isKept) },
        ...setupQuestions(answers, planOf(answers), change => this.answer(change)),
        problem(wrong),
        button(
          { type: 'submit', class: 'button main', disabled: Boolean(busy) },
          busy ? texts.draft.making : texts.draft.make
        )
      ),
      importBox(),
      !ownPyramid() && el(LoadData, {})
    );
  }

  review() {
    const { drafted, progress } = this.work;
    const { busy, wrong } = this.state;
    const disabled = { disabled: Boolean(busy) };
    const isBegun = progress.hasFixtures && !busy;
    const create = isBegun ? texts.resume : texts.create;
    const leave = change => {
      this.setState({ wrong: '' });
      this.keep(change, showFromTop);
    };
    return page(
      texts.draft.title,
      el(
        DraftSummary,
        drafted,
        p({ class: 'quiet', ...unsaved(!this.isKept) }, isBegun ? texts.interrupted : texts.draft.notSaved),
        problem(wrong),
        buttonRow(
          action(busy === 'create' ? texts.creating : create, () => this.create(), 'main', disabled),
          isBegun
            ? action(texts.startAgain, () => confirm(texts.abandon) && leave(fresh()))
            : [
                action(busy === 'draft' ? texts.draft.making : texts.draft.again, () => this.draft(), '', disabled),
                action(texts.draft.back, () => leave({ drafted: null }), '', disabled)
              ]
        )
      )
    );
  }

  /** @param {this['props']} properties */
  render({ existing }, { created, busy }) {
    if (created)
      return page(
        texts.title,
        notice(
          'sign',
          texts.created,
          created.isUpgrading && texts.partlySaved,
          linkButton(texts.openFixtures, toLeague(created, 'schedule'), 'main')
        )
      );
    if (existing && !this.work.progress.hasFixtures && !busy) return ownLeague(existing);
    return this.work.drafted ? this.review() : this.questions();
  }
}

/**
 * An account that belongs to a league cannot create a second one.
 * @param {Api.LeagueEntry} entry
 */
function ownLeague({ league, seasons, pyramid_name: name }) {
  const divisions = toLeague({ league, season: seasons.at(-1) }, 'settings', 'divisions');
  return page(
    texts.title,
    setupTabs(),
    notice(
      'sign',
      texts.ownLeague(name || league),
      texts.ownLeagueHelp,
      linkButton(texts.addDivision, divisions, 'main')
    ),
    importBox()
  );
}

export const SetupPage = () =>
  forAdministrators(texts.title, existing => el(Setup, { existing, key: holder()?.account }));
