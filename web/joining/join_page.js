// Joins a separate league to this one as a division, and separates it again.
import { action, confirmation, problem, selectField, textField } from '../components/controls.js';
import { Component, div, el, h2, li, p, section, strong, ul } from '../components/elements.js';
import { postSecret } from '../components/credentials.js';
import { heading, instead } from '../components/pieces.js';
import { isOfficial, me, pyramidOf, pyramidOfAccount } from '../signed_in/catalogue.js';
import { ownEntries } from '../signed_in/league_key.js';
import { failureText } from '../signed_in/failure.js';
import { Form } from '../signed_in/forms.js';
import { accountPath, sendAboutAccounts } from '../accounts/invitations.js';
import { readLeagueSeason } from '../signed_in/league_season.js';
import { joinedPath, JoinForm, nameOf, namesOf } from './join_form.js';
import { PublicSwitch } from './public_switch.js';
import { texts } from './texts/joining.js';
import { codeField, takeFocus } from '../components/secret_form.js';

/** @import { Candidate } from './join_form.js' */

/** Long enough to fill in the form. The token is not stored. */
const secondTokenMs = 15 * 60 * 1000;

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
async function findCandidate(account, { password, code }, own) {
  try {
    const { token } = await postSecret(`${accountPath(account)}/tokens`, {
      password,
      ...(code && { code }),
      lifetime_ms: secondTokenMs
    });
    const leagues = await fetchEntries(pyramidOfAccount(account), token);
    const found = candidatesIn(leagues, own).find(x => x.pyramid === pyramidOfAccount(account));
    return {
      ok: Boolean(found),
      body: found ? { ...found, token } : { detail: texts.noOtherLeague }
    };
  } catch (/** @type {any} */ error) {
    return { ok: false, needsCode: error.needsCode, body: { detail: failureText(error) } };
  }
}

/** Properties: `pyramid`, `done(candidate)`. */
class SecondSignIn extends Component {
  constructor(properties) {
    super(properties);
    this.state = { account: '', password: '', code: '', needsCode: false };
  }

  async signIn() {
    const { account, password, code } = this.state;
    const outcome = await findCandidate(account.trim().toLowerCase(), { password, code }, this.props.pyramid);
    if (outcome.needsCode) this.setState({ needsCode: true });
    return outcome;
  }

  render({ done }, { account, password, needsCode }) {
    return el(
      Form,
      {
        save: () => this.signIn(),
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
      }),
      needsCode &&
        codeField({
          ref: takeFocus,
          required: false,
          onInput: event => this.setState({ code: event.currentTarget.value })
        })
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
            action(texts.separate, () => this.separate(league, x), 'small danger', {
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
            where: this.props.where,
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
