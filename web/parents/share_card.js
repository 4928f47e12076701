// Where a team's officials and the league's administrators create, send and revoke links for parents.
import { Component, details, div, el, p, strong, summary } from '../components/elements.js';
import { headers } from '../components/account.js';
import { postSecret } from '../components/credentials.js';
import { action, buttonRow, confirmation, problem, row, rowList, textField } from '../components/controls.js';
import { read } from '../components/data.js';
import { bodyOf } from '../components/phrases.js';
import { instead } from '../components/pieces.js';
import { isReadingLink, namesTeam, tenantsOf } from '../accounts/invitations.js';
import { copy } from '../shared/clipboard.js';
import { pyramidPath } from '../shared/league_data.js';
import { pyramidOf } from '../shared/route.js';
import { accountsOf, isOfficial, may, me, refreshAccounts } from '../signed_in/catalogue.js';
import { failureText } from '../signed_in/failure.js';
import { texts } from './texts/parents.js';

/** @typedef {{where: import('../shared/route.js').Competition, team: string, name: string}} Properties */
/** @typedef {{link: string, name: string, team?: string, key?: string, maker?: string}} Link */

const longestName = 100;

/**
 * Not through `read`, which saves its answers on the device and asks again every few seconds.
 * @param {string} league
 * @returns {Promise<Link[]>}
 */
async function fetchOwnLinks(league) {
  const reply = await fetch(`/v1/links?league=${encodeURIComponent(league)}`, { headers: headers() });
  const body = await bodyOf(reply);
  if (!reply.ok) throw new Error(body.detail);
  return body.links;
}

/**
 * The team's links that other people have created, which an administrator can revoke.
 * @param {Properties} properties
 * @param {Link[]} own
 * @returns {Link[]}
 */
function othersLinks({ where, team }, own) {
  const league = isOfficial(me(), where.league) && read(`${pyramidPath(where)}league`).data;
  const accounts = league ? tenantsOf(league).flatMap(x => accountsOf(x).data?.accounts ?? []) : [];
  /** @param {string} link */
  const makerOf = link => {
    const account = link.replace(/-link-\d+$/u, '');
    return accounts.find(x => x.account === account)?.name ?? account.split('/').at(-1);
  };
  return accounts
    .filter(x => isReadingLink(x) && !x.suspended && !own.some(y => y.link === x.account))
    .filter(x => namesTeam(x, { pyramid: pyramidOf(where.league), team }))
    .map(x => ({ link: x.account, name: x.name, maker: makerOf(x.account) }));
}

/** @extends {Component<Properties>} */
class Links extends Component {
  constructor(properties) {
    super(properties);
    this.state = { links: null, revoked: '', copied: '', failure: '', isBusy: false };
  }

  componentDidMount() {
    this.change(async () => {});
  }

  /** @param {() => Promise<unknown>} send Runs before the links are read again. */
  async change(send) {
    this.setState({ isBusy: true, failure: '', revoked: '', copied: '' });
    try {
      await send();
      this.setState({ links: await fetchOwnLinks(this.props.where.league) });
    } catch (why) {
      this.setState({ failure: failureText(why) });
    }
    this.setState({ isBusy: false });
  }

  create() {
    const { where, team, name } = this.props;
    const label = [...texts.share.linkName(name)].slice(0, longestName).join('');
    this.change(() => postSecret('/v1/links', { name: label, league: where.league, team }));
  }

  /** @param {Link} x */
  revoke(x) {
    if (!confirm(texts.share.confirmRevoke)) return;
    this.change(async () => {
      await postSecret(`/v1/links/${encodeURIComponent(x.link)}`, undefined, 'DELETE');
      this.setState({ revoked: x.link });
      refreshAccounts();
    });
  }

  /** @param {Link} x */
  item(x) {
    const words = texts.share;
    const revoke = action(words.revoke, () => this.revoke(x), 'small danger', { disabled: this.state.isBusy });
    if (!x.key) return row({ title: x.name, detail: words.madeBy(x.maker) }, revoke);
    const url = `${location.origin}/parents#${x.key}`;
    // The promise fails when the dialog is closed without sending.
    const share = () => navigator.share({ text: words.message(this.props.name), url }).catch(() => {});
    const copyAddress = () => copy(url).then(() => this.setState({ copied: x.link }));
    return div(
      { class: 'stack' },
      textField({
        label: x.name,
        name: 'parents-link',
        value: url,
        readOnly: true,
        change: () => {},
        onFocus: event => event.target.select()
      }),
      buttonRow(
        'share' in navigator && action(words.send, share, 'small main'),
        action(this.state.copied === x.link ? words.copied : words.copy, copyAddress, 'small'),
        revoke
      )
    );
  }

  /** @param {Properties} properties */
  render({ where, team }, { links, revoked, failure, isBusy }) {
    const words = texts.share;
    if (!links)
      return failure
        ? [problem(failure), buttonRow(action(texts.retry, () => this.componentDidMount()))]
        : instead({}, words.theLinks, 1);
    const place = { pyramid: pyramidOf(where.league), team };
    const own = links.filter(x => x.team && namesTeam({ account: x.link, teams: [x.team] }, place));
    const all = [...own, ...othersLinks(this.props, links)].filter(x => x.link !== revoked);
    return [
      confirmation(revoked && words.revoked),
      all.length > 0 &&
        rowList(
          all,
          x => this.item(x),
          x => x.link
        ),
      problem(failure),
      own.length === 0 && buttonRow(action(words.create, () => this.create(), 'main', { disabled: isBusy }))
    ];
  }
}

/**
 * Nothing for an account that cannot act for the team. The links are read when it is opened.
 * @extends {Component<Properties>}
 */
export class ParentLinks extends Component {
  constructor(properties) {
    super(properties);
    this.state = { isOpen: false };
  }

  /** @param {Properties} properties */
  render({ where, team, name }, { isOpen }) {
    if (!may('result.report', { league: where.league, team })) return null;
    return div(
      { class: 'card parent-links' },
      details(
        { onToggle: event => this.setState({ isOpen: event.target.open }) },
        summary({}, strong({}, texts.share.title)),
        isOpen && div({ class: 'stack' }, p({ class: 'quiet' }, texts.share.help), el(Links, { where, team, name }))
      )
    );
  }
}
