// Joins a separate league to this one as a division, and separates it again.
import { action, confirmation, numberField, pair, problem, selectField, textField } from '../components/controls.js';
import { Component, div, el, fieldset, h2, legend, li, p, section, strong, ul } from '../components/elements.js';
import { postSecret } from '../components/account.js';
import { heading, instead } from '../components/pieces.js';
import { refreshLeague, refreshLeagueList } from '../shared/league_data.js';
import { isOfficial, me, pyramidOf, pyramidOfAccount, refreshAccounts } from '../signed_in/catalogue.js';
import { ownEntries } from '../signed_in/league_key.js';
import { ask } from '../signed_in/outbox.js';
import { failureText } from '../signed_in/failure.js';
import { Form } from '../signed_in/forms.js';
import { accountPath, sendAboutAccounts } from '../accounts/invitations.js';
import { divisionsOf, readLeagueSeason } from '../signed_in/league_season.js';
import { PublicSwitch } from './public_switch.js';
import { texts } from './texts/joining.js';

/**
 * A league that may be joined.
 * @typedef {object} Candidate
 * @property {string} pyramid
 * @property {Api.LeagueEntry[]} divisions Its entries in /v1/leagues.
 * @property {string} [token] Of its administrator, if that is another account.
 */

/** Long enough to fill in the form. The token is not stored. */
const secondTokenMs = 15 * 60 * 1000;
const usualTeamsMoving = 2;

/** @param {Api.League} league */
const joinedPath = league => /** @type {const} */ (`/v1/pyramids/${encodeURIComponent(league.pyramid)}/joined-leagues`);
/** @param {Api.League} league */
const nameOf = league => league.settings?.name || league.divisions[0]?.name || league.pyramid;
/** @param {Api.LeagueEntry[]} divisions */
const namesOf = divisions => divisions.map(x => x.name || x.league).join(', ');

/** @returns {Candidate[]} */
function candidatesIn(entries, own) {
  const all = new Map(entries.map(({ pyramid }) => [pyramid, { pyramid, divisions: [] }]));
  for (const x of entries) if (!x.cup) all.get(x.pyramid).divisions.push(x);
  all.delete(own);
  return [...all.values()];
}

/**
 * All entries of a league in /v1/leagues, read with its administrator's token.
 * @param {string} pyramid
 * @param {string} token
 */
async function fetchEntries(pyramid, token) {
  const entries = [];
  if (!pyramid) return entries;
  for (let after = ''; ;) {
    const url = /** @type {const} */ (`/v1/leagues?${new URLSearchParams({ pyramid, after })}`);
    const { leagues = [], next } = await (await fetch(url, { headers: { Authorization: 'Bearer ' + token } })).json();
    entries.push(...leagues);
    if (!next) break;
    after = next;
  }
  return entries;
}

/** Signs in as the other league's administrator, beside the present account. Gives an outcome. */
async function findCandidate(account, password, own) {
  try {
    const { token } = await postSecret(`${accountPath(account)}/tokens`, {
      password,
      lifetime_ms: secondTokenMs
    });
    const leagues = await fetchEntries(pyramidOfAccount(account), token);
    const found = candidatesIn(leagues, own).find(x => x.pyramid === pyramidOfAccount(account));
    return {
      ok: Boolean(found),
      body: found ? { ...found, token } : { detail: texts.noOtherLeague }
    };
  } catch (error) {
    return { ok: false, body: { detail: failureText(error) } };
  }
}

/** Properties: `pyramid`, `done(candidate)`. */
class SecondSignIn extends Component {
  constructor(properties) {
    super(properties);
    this.state = { account: '', password: '' };
  }

  render({ pyramid, done }, { account, password }) {
    return el(
      Form,
      {
        save: () => findCandidate(account.trim().toLowerCase(), password, pyramid),
        done,
        submit: texts.next
      },
      p({ class: 'quiet' }, texts.signInHelp),
      textField({
        label: texts.userName,
        name: 'other-account',
        value: account,
        placeholder: texts.userNameExample,
        required: true,
        autocapitalize: 'none',
        autocomplete: 'off',
        change: value => this.setState({ account: value })
      }),
      textField({
        label: texts.password,
        name: 'other-password',
        type: 'password',
        value: password,
        required: true,
        autocomplete: 'off',
        change: value => this.setState({ password: value })
      })
    );
  }
}

/**
 * Properties: `season` (a LeagueSeason), `candidate`, `done(text)`, `cancel()`.
 * @extends {Component<{season: Api.LeagueSeason, candidate: Candidate, done: Function, cancel: Function}>}
 */
class JoinForm extends Component {
  constructor(properties) {
    super(properties);
    const { season, candidate } = properties;
    const lowest = divisionsOf(season).reduce((x, y) => (y.entry.division.tier >= x.entry.division.tier ? y : x));
    const moving = String(lowest.entry.list?.rules?.relegated || usualTeamsMoving);
    this.state = {
      rows: candidate.divisions.map((x, i, all) => ({
        league: x.league,
        name: x.name || x.league,
        upper: all[i - 1]?.league ?? lowest.entry.division.league,
        up: moving,
        down: moving,
        tier: '1',
        age_group: ''
      }))
    };
  }

  /** The rows as Divisions. One that is promoted into another takes its tier and age group from it. */
  divisions() {
    /** @type {(Pick<Api.Division, 'league' | 'tier'> & Api.Given<Api.Division>)[]} */
    const all = [...this.props.season.league.divisions];
    for (const { league, name, upper, up, down, tier, age_group: ageGroup } of this.state.rows) {
      const above = all.find(x => x.league === upper);
      all.push({
        league,
        name: name.trim(),
        tier: above ? above.tier + 1 : Number(tier),
        age_group: above ? above.age_group : ageGroup.trim(),
        ...(above ? { promotion: { league: upper, up: Number(up), down: Number(down) } } : {})
      });
    }
    return all.slice(-this.state.rows.length);
  }

  /** Not through the outbox, which would store the token. */
  async save() {
    const { season, candidate } = this.props;
    const body = {
      joining: candidate.pyramid,
      token: candidate.token,
      divisions: this.divisions()
    };
    const outcome = await ask({ method: 'POST', path: joinedPath(season.league), body });
    refreshLeagueList();
    refreshAccounts();
    refreshLeague();
    return outcome;
  }

  fields(row, index) {
    const { rows } = this.state;
    const field = name => ({
      label: texts[name],
      name: `${name}-${index}`,
      value: row[name],
      change: value => this.setState({ rows: rows.map(x => (x === row ? { ...x, [name]: value } : x)) })
    });
    const above = [...this.props.season.league.divisions, ...rows.slice(0, index)];
    return fieldset(
      { class: 'group', key: row.league },
      legend({}, namesOf([this.props.candidate.divisions[index]])),
      textField({ ...field('name'), required: true, maxlength: 100 }),
      selectField({
        ...field('upper'),
        options: [...above.map(x => [x.league, texts.below(x.name)]), ['', texts.noPromotion]]
      }),
      row.upper
        ? pair(numberField({ ...field('up'), required: true }), numberField({ ...field('down'), required: true }))
        : pair(numberField({ ...field('tier'), required: true }), textField({ ...field('age_group'), maxlength: 20 }))
    );
  }

  /** @param {this['props']} properties */
  render({ done, cancel }, { rows }) {
    return el(
      Form,
      {
        save: () => this.save(),
        done: league => done(texts.joined(namesOf(rows), nameOf(league))),
        submit: texts.join,
        cancel
      },
      ...rows.map((row, i) => this.fields(row, i)),
      ul({ class: 'plain' }, ...texts.consequences.map(x => li({}, x)))
    );
  }
}

/** Properties: `where`. */
export class JoinPage extends Component {
  constructor(properties) {
    super(properties);
    this.state = { choice: '', signedIn: null, saved: '', refused: '' };
  }

  /**
   * @param {Api.League} league
   * @param {Candidate} candidate
   */
  async separate(league, { pyramid, divisions }) {
    const name = namesOf(divisions);
    if (!confirm(texts.confirmSeparate(name))) return;
    const path = /** @type {const} */ (`${joinedPath(league)}/${encodeURIComponent(pyramid)}`);
    const { ok, body } = await sendAboutAccounts({
      method: 'DELETE',
      path,
      label: texts.separateLeague(name)
    });
    this.setState({ saved: ok ? texts.separated(name) : '', refused: ok ? '' : body.detail });
  }

  /** @param {Api.League} league */
  joinedCard(league) {
    const entries = league.divisions.map(x => ({ ...x, pyramid: pyramidOf(x.league) }));
    const joined = candidatesIn(entries, league.pyramid);
    if (!joined.length) return null;
    return section(
      { class: 'card stack' },
      h2({}, texts.joinedLeagues),
      ul(
        { class: 'rows' },
        ...joined.map(x =>
          li(
            { key: x.pyramid, class: 'row' },
            strong({ class: 'grow' }, namesOf(x.divisions)),
            action(texts.separate, () => this.separate(league, x), 'small', {
              'aria-label': texts.separateLeague(namesOf(x.divisions))
            })
          )
        )
      ),
      problem(this.state.refused)
    );
  }

  /** @param {Api.LeagueSeason} season */
  addCard(season) {
    const { league } = season;
    const candidates = candidatesIn(ownEntries(), league.pyramid).filter(x => isOfficial(me(), x.pyramid));
    const { choice } = this.state;
    // An account of no league administers all of them.
    const needsSecondAccount = Boolean(pyramidOfAccount(me()?.account ?? ''));
    const candidate = this.state.signedIn ?? candidates.find(x => x.pyramid === choice);
    const close = (saved = '') => this.setState({ choice: '', signedIn: null, saved });
    return section(
      { class: 'card stack' },
      h2({}, texts.add),
      p({}, texts.intro(nameOf(league))),
      candidates.length > 0 &&
        selectField({
          label: texts.league,
          name: 'joining',
          value: choice,
          options: [['', texts.choose], ...candidates.map(x => [x.pyramid, namesOf(x.divisions)])],
          change: value => this.setState({ choice: value, signedIn: null, saved: '' })
        }),
      candidate
        ? el(JoinForm, {
            key: candidate.pyramid,
            season,
            candidate,
            done: close,
            cancel: () => close()
          })
        : needsSecondAccount &&
            el(SecondSignIn, {
              pyramid: league.pyramid,
              done: signedIn => this.setState({ signedIn, saved: '' })
            }),
      !candidates.length && !needsSecondAccount && p({ class: 'quiet' }, texts.noneLeft)
    );
  }

  render({ where }, { saved }) {
    const season = readLeagueSeason(where, true);
    if (!season.data) return div({ class: 'narrow' }, heading(texts.title), instead(season, texts.theLeague, 6));
    const joined = this.joinedCard(season.data.league);
    return div(
      { class: 'narrow' },
      heading(texts.title),
      confirmation(saved),
      joined,
      this.addCard(season.data),
      joined && el(PublicSwitch, { where })
    );
  }
}
