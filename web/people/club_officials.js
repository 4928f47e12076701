// The officials of each club, and their invitations.
import { action, panel, problem, row } from '../components/controls.js';
import {
  Component,
  details,
  div,
  el,
  h2,
  h3,
  li,
  p,
  section,
  strong,
  summary,
  textarea,
  ul
} from '../components/elements.js';
import { copy } from '../shared/clipboard.js';
import { LinkButtons, linkOf } from '../accounts/invitation.js';
import { checkRoom } from '../quotas/room.js';
import { texts as office } from '../signed_in/texts/office.js';
import { AccountRow, linkPanel, PersonForm } from './account_row.js';
import { actsFor, inviteOfficial, isUnclaimed } from '../accounts/invitations.js';
import { texts } from './texts/people.js';

/** @import { ClubView } from '../accounts/invitations.js' */

/** @param {import('../accounts/invitations.js').ClubView} view */
export const officialsOf = (view, accounts) =>
  accounts.filter(x => !isUnclaimed(x) && view.teams.some(team => actsFor(x, team)));

/** @typedef {{where: any, pyramid: any, view: ClubView, accounts: any}} ClubRowProperties */

/**
 * Properties: `where`, `pyramid`, `view` (a ClubView), `accounts`.
 * @extends {Component<ClubRowProperties>}
 */
class ClubRow extends Component {
  constructor(properties) {
    super(properties);
    this.state = { isOpen: false, link: null };
  }

  /** @param {this['props']} properties */
  render({ where, pyramid, view, accounts }, { isOpen, link }) {
    const officials = officialsOf(view, accounts);
    const remarkOn = account => {
      const own = view.teams.filter(x => actsFor(account, x));
      const follows = view.club?.officials.includes(account.account);
      return !follows && own.length < view.teams.length && texts.onlyTeams(own.map(x => x.name));
    };
    return li(
      { class: 'club-officials' },
      div(
        { class: 'row' },
        div(
          { class: 'grow' },
          strong({}, view.name),
          view.teams.length > 1 && p({ class: 'quiet' }, view.teams.map(x => x.name).join(', ')),
          !officials.length && p({ class: 'quiet' }, texts.notInvited)
        ),
        !isOpen &&
          action(texts.invite, () => this.setState({ isOpen: true, link: null }), 'small', {
            'aria-label': texts.inviteFor(view.name)
          })
      ),
      isOpen &&
        panel(
          el(PersonForm, {
            isNameOptional: !officials.length,
            submit: texts.createLink,
            save: person => inviteOfficial(pyramid, view, person, accounts),
            done: account => this.setState({ isOpen: false, link: account }),
            cancel: () => this.setState({ isOpen: false })
          })
        ),
      link && linkPanel(link, () => this.setState({ link: null })),
      officials.length > 0 &&
        ul(
          { class: 'rows' },
          ...officials.map(account =>
            el(AccountRow, {
              key: account.account,
              where,
              account,
              pyramid,
              club: view.club,
              remark: remarkOn(account)
            })
          )
        )
    );
  }
}

/** @param {{name: string, link: string}[]} links */
function linkList(links) {
  const asText = links.map(x => office.invitation.line(x.name, x.link)).join('\n');
  return div(
    {},
    h3({}, texts.links(links.length)),
    p({ class: 'quiet' }, texts.linksHelp),
    ul(
      { class: 'rows' },
      ...links.map(x => li({ key: x.link }, row({ title: x.name }, el(LinkButtons, { ...x, small: true }))))
    ),
    details(
      {},
      summary({}, texts.asText),
      textarea({
        id: 'all-links',
        readonly: true,
        rows: links.length + 1,
        'aria-label': texts.asText,
        value: asText
      }),
      action(texts.copyAll, () => copy(asText))
    )
  );
}

/** @typedef {{pyramid: any, accounts: any, where: any, clubs: ClubView[]}} ClubOfficialsProperties */

/**
 * Properties: `where`, `pyramid`, `clubs` (ClubViews), `accounts`.
 * @extends {Component<ClubOfficialsProperties>}
 */
export class ClubOfficials extends Component {
  constructor(properties) {
    super(properties);
    this.state = { links: [], isBusy: false, refused: '' };
  }

  /** @param {ClubView[]} clubs */
  async inviteAll(clubs) {
    const { pyramid } = this.props;
    const accounts = [...this.props.accounts];
    this.setState({ isBusy: true, refused: '' });
    // Most clubs are given their team's own account, which does not count towards the quota.
    const added = clubs.filter(x => x.club && !accounts.some(y => y.account === `${pyramid}/${x.club?.club}`));
    const full = await checkRoom(pyramid, { accounts: added.length });
    if (full) this.setState({ refused: full.body.detail });
    for (const view of full ? [] : clubs) {
      const { ok, body } = await inviteOfficial(pyramid, view, { name: '', contact: '' }, accounts);
      if (!ok) {
        this.setState({ refused: body.detail });
        break;
      }
      accounts.push(body);
      const added = { key: view.key, name: view.name, link: linkOf(body.invitation_code) };
      this.setState(({ links }) => ({ links: [...links, added] }));
    }
    this.setState({ isBusy: false });
  }

  /** @param {this['props']} properties */
  render({ where, pyramid, clubs, accounts }, { links, isBusy, refused }) {
    const uninvited = clubs.filter(x => !officialsOf(x, accounts).length && !links.some(y => y.key === x.key));
    return section(
      { class: 'card stack' },
      h2({}, texts.clubs),
      p({ class: 'quiet' }, texts.clubsHelp),
      (isBusy || uninvited.length > 1) &&
        action(isBusy ? texts.creating : texts.inviteAll(uninvited.length), () => this.inviteAll(uninvited), 'main', {
          disabled: isBusy
        }),
      problem(refused),
      links.length > 0 && linkList(links),
      ul({ class: 'rows' }, ...clubs.map(view => el(ClubRow, { key: view.key, where, pyramid, view, accounts })))
    );
  }
}
