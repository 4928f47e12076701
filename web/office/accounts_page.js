// Who may do what: clubs and their secretaries, administrators, sponsors. Invitations are links.
import {
  a,
  button,
  Component,
  details,
  div,
  el,
  form,
  h2,
  input,
  label,
  li,
  p,
  section,
  span,
  strong,
  summary,
  textarea,
  ul
} from '../components/elements.js';
import { read, refresh } from '../components/data.js';
import { crest } from '../league_pieces.js';
import { heading, instead } from '../components/pieces.js';
import { leaguePath, toLeague } from '../route.js';
import { note } from './audience.js';
import { accountsOf, may, me, pyramidOf } from './catalogue.js';
import { copy, InvitationLink, LinkButtons, linkOf } from './invitation.js';
import { FailedMail, mailIn } from './mail.js';
import { send } from './outbox.js';
import { texts } from './texts.js';
import { mayDiscard } from './unsaved.js';

const pathOf = account => '/v1/accounts/' + encodeURIComponent(account);
const isAccounts = url => url.startsWith('/v1/accounts');

/** @returns {Promise<any>} The answer, or nothing when it was refused: then `wrong` is told why. */
async function ask(command, wrong) {
  const outcome = await send(command);
  refresh(isAccounts);
  if (outcome.ok) return outcome.body;
  wrong(outcome.body.detail);
  return null;
}

const invite = account => ({
  method: 'POST',
  path: pathOf(account) + '/invitations',
  body: {},
  label: texts.accounts.inviting(account)
});

const stateOf = x =>
  x.suspended
    ? ['bad', texts.accounts.suspended]
    : x.active
      ? ['good', texts.accounts.active]
      : ['under-way', texts.accounts.invited];

/** One account, and what an administrator does about it. */
class AccountRow extends Component {
  constructor(properties) {
    super(properties);
    this.state = { link: null, wrong: '', part: '' };
  }

  render({ where, account }, { link, wrong, part }) {
    const path = pathOf(account.account);
    const tell = sentence => this.setState({ wrong: sentence });
    const [kind, words] = stateOf(account);
    const isSelf = me()?.account === account.account;
    const change = (body, label_) =>
      ask({ method: 'PATCH', path, body, label: label_ }, tell).then(done => {
        if (done) this.setState({ wrong: '', part: '' });
        return done;
      });
    const newLink = async () => {
      const done = await ask(invite(account.account), tell);
      if (done) this.setState({ link: done, wrong: '', part: '' });
    };
    const doing = (words_, act) =>
      button({ type: 'button', class: 'button small', onClick: act }, words_);
    return li(
      { class: 'account' },
      div(
        { class: 'account-head' },
        div(
          { class: 'grow' },
          strong({}, account.name),
          ' ',
          span({ class: 'tag ' + kind }, words),
          p(
            { class: 'quiet' },
            [texts.roles[account.role], account.account, account.contact]
              .filter(Boolean)
              .join(' · ')
          )
        )
      ),
      !isSelf &&
        div(
          { class: 'toolbar' },
          doing(account.active ? texts.accounts.lostPassword : texts.accounts.newLink, newLink),
          doing(texts.accounts.handOn, event => {
            if (mayDiscard(event.currentTarget.closest('.account')))
              this.setState({ part: part ? '' : 'hand-on' });
          }),
          a(
            {
              class: 'button small',
              href: toLeague(where, 'do', 'account.update', `account=${account.account}`)
            },
            texts.accounts.rights
          ),
          account.suspended
            ? doing(texts.accounts.restore, () => change({ suspended: false }, account.name))
            : doing(texts.accounts.suspend, () => change({ suspended: true }, account.name)),
          account.locks.length > 0 &&
            doing(texts.accounts.unlock, () =>
              ask({ method: 'DELETE', path: path + '/locks', label: account.name }, tell)
            )
        ),
      part === 'hand-on' &&
        form(
          {
            class: 'hand-on',
            onSubmit: async event => {
              event.preventDefault();
              const { next, contact } = event.currentTarget.elements;
              const reach = contact.value.trim();
              const body = { name: next.value.trim(), contact: reach, ...mailIn(reach) };
              if (await change(body, account.name)) await newLink();
            }
          },
          p({ class: 'quiet' }, texts.accounts.handOnHelp(account.name)),
          label(
            { class: 'field' },
            span({}, texts.accounts.nextHolder),
            input({ name: 'next', required: true, maxlength: 100 })
          ),
          label(
            { class: 'field' },
            span({}, texts.fields.contact),
            input({ name: 'contact', maxlength: 100 })
          ),
          p({}, note(texts.audience.people)),
          button({ type: 'submit', class: 'button main' }, texts.accounts.handOn)
        ),
      wrong && p({ class: 'bad-words', role: 'alert' }, wrong),
      link && el(InvitationLink, { account: link })
    );
  }
}

/** The clubs that nobody speaks for yet, and one button for all of them. */
class Uninvited extends Component {
  constructor(properties) {
    super(properties);
    this.state = { made: [], wrong: '', busy: false };
  }

  async inviteAll(event) {
    event.preventDefault();
    const { where, clubs } = this.props;
    const names = event.currentTarget.elements;
    const pyramid = pyramidOf(where.league);
    this.setState({ busy: true, wrong: '' });
    const made = [];
    // The list gets shorter with each that is done.
    const people = clubs.map(x => ({
      ...x,
      holder: names[x.team].value.trim() || x.name,
      contact: names[x.team + '/contact'].value.trim()
    }));
    for (const x of people) {
      const wrong = sentence => this.setState({ wrong: sentence });
      const { holder: name, contact } = x;
      // A club has an account from the start; nobody has its link yet.
      const done = x.account
        ? (await ask(
            {
              method: 'PATCH',
              path: pathOf(x.account),
              body: { name, contact, ...mailIn(contact) },
              label: texts.accounts.inviting(x.name)
            },
            wrong
          )) && (await ask(invite(x.account), wrong))
        : await ask(
            {
              method: 'POST',
              path: '/v1/accounts',
              body: {
                account: `${pyramid}/${x.team}`,
                name,
                role: 'TEAM_OWNER',
                teams: [x.team],
                contact,
                ...mailIn(contact)
              },
              label: texts.accounts.inviting(x.name)
            },
            wrong
          );
      if (!done) break;
      made.push({ ...done, club: x.name });
      this.setState({ made: [...made] });
    }
    this.setState({ busy: false });
  }

  render({ clubs: all }, { made, wrong, busy }) {
    const clubs = all.filter(x => !made.some(y => y.club === x.name));
    const letters = made
      .map(x => texts.invitation.line(x.club, linkOf(x.invitation_code)))
      .join('\n');
    if (!made.length && !clubs.length) return null;
    return section(
      { class: 'card' },
      made.length > 0 && [
        h2({ key: 'h' }, texts.accounts.links(made.length)),
        p({ class: 'quiet', key: 'p' }, texts.accounts.sendThem),
        ul(
          { class: 'links', key: 'u' },
          ...made.map(x =>
            li(
              { key: x.account },
              strong({}, x.club),
              el(LinkButtons, { name: x.club, link: linkOf(x.invitation_code), small: true })
            )
          )
        ),
        details(
          { key: 'd' },
          summary({}, texts.accounts.asText),
          textarea({
            id: 'all-links',
            readonly: true,
            rows: made.length + 1,
            'aria-label': texts.accounts.asText,
            value: letters
          }),
          button(
            { type: 'button', class: 'button', onClick: () => copy(letters) },
            texts.accounts.copyAll
          )
        )
      ],
      clubs.length > 0 &&
        form(
          { class: 'stack', onSubmit: event => this.inviteAll(event) },
          h2({}, texts.accounts.without(clubs.length)),
          p({ class: 'quiet' }, texts.accounts.whoIs, ' ', note(texts.audience.people)),
          ...clubs.map(x =>
            div(
              { class: 'club-field', key: x.team, role: 'group', 'aria-label': x.name },
              strong({}, crest(x.team, x.name, 20), ' ', x.name),
              input({
                name: x.team,
                maxlength: 100,
                placeholder: texts.accounts.secretary,
                'aria-label': texts.accounts.secretary
              }),
              input({
                name: x.team + '/contact',
                maxlength: 100,
                placeholder: texts.accounts.reach,
                'aria-label': texts.accounts.reach
              })
            )
          ),
          button(
            { type: 'submit', class: 'button main', disabled: busy },
            busy ? texts.form.busy : texts.accounts.inviteAll(clubs.length)
          )
        ),
      wrong && p({ class: 'bad-words', role: 'alert' }, wrong)
    );
  }
}

export function AccountsPage({ where }) {
  const pyramid = pyramidOf(where.league);
  const own = accountsOf(pyramid);
  const missing = instead(own, texts.accounts.theAccounts, 6);
  if (missing || !own.data) return div({}, heading(texts.accounts.title), missing);
  // Those of no league are for who belongs to none.
  const isGeneral = !me()?.account.includes('/');
  const others = isGeneral
    ? (read('/v1/accounts').data?.accounts ?? []).filter(x => !x.account.includes('/'))
    : [];
  const teams = read(leaguePath(where) + 'fixtures').data?.teams ?? [];
  const { accounts: ofLeague } = own.data;
  const holderOf = team => ofLeague.find(x => x.teams.includes(team));
  const clubs = teams
    .map(x => ({ ...x, account: holderOf(x.team)?.account, isIn: holderOf(x.team)?.active }))
    .filter(x => !x.isIn);
  const list = accounts =>
    ul(
      { class: 'accounts' },
      ...accounts.map(x => el(AccountRow, { key: x.account, where, account: x }))
    );
  return div(
    { class: 'middle' },
    heading(
      texts.accounts.title,
      may('account.create', where) &&
        a(
          { class: 'button', href: toLeague(where, 'do', 'account.create') },
          texts.accounts.another
        )
    ),
    may('account.create', where) && el(Uninvited, { key: where.league, where, clubs }),
    may('mail.repeat', where) && el(FailedMail, { pyramid }),
    own.data.accounts.length > 0 &&
      section({ class: 'card' }, h2({}, texts.accounts.ofLeague), list(own.data.accounts)),
    own.data.next && p({ class: 'hint' }, texts.accounts.notAll(own.data.accounts.length)),
    others.length > 0 && section({ class: 'card' }, h2({}, texts.accounts.ofAll), list(others)),
    details(
      {},
      summary({}, texts.accounts.whoMay),
      ul(
        { class: 'plain' },
        ...Object.entries(texts.roles).map(([role, name]) =>
          li({ key: role }, strong({}, name), ': ', texts.roleHelp[role])
        )
      )
    )
  );
}
