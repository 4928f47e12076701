// Settings: the list of a league's webhooks, and the form that adds one.
import { action, hint, linkRow, rowList, selectField } from '../components/controls.js';
import { load, read, readOnce } from '../components/data.js';
import { Component, div, el, p } from '../components/elements.js';
import { language } from '../components/language.js';
import { card, instead, linkButton, notice } from '../components/pieces.js';
import { competitionEntries, pyramidFor } from '../shared/league_data.js';
import { go, pyramidOf } from '../shared/route.js';
import { Form } from '../signed_in/forms.js';
import { Editing } from '../signed_in/setup_pieces.js';
import { texts as shared } from '../signed_in/texts/shared.js';
import { chatFields, privateLeagueWarning, serviceNames, serviceOf } from './chat_fields.js';
import { texts } from './texts/webhooks.js';
import {
  change,
  choices,
  encodedUrl,
  filterOf,
  formats,
  nameFor,
  webhookAddress,
  webhookPath
} from './webhook_data.js';
import { WebhookPage } from './webhook_page.js';
import {
  addressField,
  contentText,
  formatField,
  hasStopped,
  SecretCard,
  stateBadge,
  titleOf,
  waitingText
} from './webhook_pieces.js';

const [usualFormat] = Object.keys(formats);

/** A league that has joined this one keeps its own key, and so its own webhooks. */
const listPaths = where =>
  [...new Set([pyramidFor(where), ...competitionEntries(where).map(x => pyramidOf(x.league))])].map(tenant =>
    webhookPath({ tenant })
  );

/** @returns {{data: Api.WebhookList | null, problem: any}[]} */
export const readWebhookLists = where => listPaths(where).map(x => readOnce(x));

/** It reads the webhooks when it appears, and does not poll. Properties: `where`. */
export class StoppedWebhooks extends Component {
  componentDidMount() {
    for (const path of listPaths(this.props.where)) load(readOnce(path));
  }

  render({ where }) {
    const stopped = readWebhookLists(where)
      .flatMap(x => x.data?.webhooks ?? [])
      .filter(hasStopped);
    if (stopped.length === 0) return null;
    return notice(
      'sign',
      texts.stopped(stopped.length),
      texts.stoppedHelp([...new Set(stopped.map(titleOf))]),
      linkButton(texts.viewWebhooks, webhookAddress(where))
    );
  }
}

/**
 * @param {{where: any, webhooks: Api.WebhookDetails[], hosts: string[], hasFormats: boolean, done: Function,
 *   cancel: Function}} properties
 */
function AddForm({ where, webhooks, hosts, hasFormats, done, cancel }) {
  const own = pyramidFor(where);
  const competitions = competitionEntries(where);
  const joined = competitions.filter(x => pyramidOf(x.league) !== own);
  const draw = ({ url, choice, competition, format, chatChoices }, set) => {
    const chat = serviceNames[format] && { ...chatChoices, service: format };
    const hasCompetition = !chat && choices[choice].hasCompetition;
    const setAddress = value =>
      set({ url: value, format: serviceOf(value) ?? (serviceOf(url) ? usualFormat : format) });
    const league = hasCompetition ? competition : '';
    const save = () =>
      change({ tenant: league ? pyramidOf(league) : own }, 'POST', '', {
        name: nameFor(url, webhooks),
        url: encodedUrl(url),
        ...(chat ? { chat } : { filter: filterOf(choice, league), ...(hasFormats && { content_type: format }) })
      });
    return el(
      Form,
      { save, done, cancel, submit: texts.add },
      addressField(url, setAddress, hosts),
      hasFormats && formatField(format, value => set({ format: value }), true),
      !chat &&
        selectField({
          label: texts.content,
          name: 'choice',
          value: choice,
          options: Object.keys(choices).map(x => [x, texts.choices[x]]),
          change: value => set({ choice: value })
        }),
      hasCompetition &&
        competitions.length > 1 &&
        selectField({
          label: shared.competition,
          name: 'competition',
          value: competition,
          options: [['', texts.allCompetitions], ...competitions.map(x => [x.league, x.name || x.league])],
          change: value => set({ competition: value })
        }),
      !league && joined.length > 0 && hint((chat ? texts.chat : texts).joined(joined.map(x => x.name || x.league))),
      chat
        ? chatFields(own, chat, x => set({ chatChoices: { ...chatChoices, ...x } }))
        : p({ class: 'quiet' }, texts.privacy),
      chat && privateLeagueWarning(own)
    );
  };
  const initial = {
    url: '',
    choice: 'matches',
    competition: '',
    format: usualFormat,
    chatChoices: { language, topic: '' }
  };
  return card(texts.newWebhook, el(Editing, { initial, draw }));
}

/** @param {Api.WebhookDetails} webhook */
const webhookRow = (where, webhook) =>
  linkRow(
    {
      href: webhookAddress(where, webhook),
      title: titleOf(webhook),
      detail: [div({}, contentText(webhook)), div({}, waitingText(webhook))]
    },
    stateBadge(webhook)
  );

/** The list, or the webhook that the address names. Properties: `where`. */
export class WebhooksPage extends Component {
  constructor(properties) {
    super(properties);
    this.state = { isAdding: false, created: null };
  }

  showCreated(created) {
    this.setState({ isAdding: false, created: null });
    go(webhookAddress(this.props.where, created));
  }

  render({ where }, { isAdding, created }) {
    /** @type {Api.Source<Api.WebhookList>[]} */
    const sources = listPaths(where).map(read);
    const missing = sources.find(x => !x.data);
    if (missing) return instead(missing, texts.theWebhooks);
    const hosts = sources[0].data.allowed_hosts;
    // There is no choice until the server's upgrade is finished.
    const hasFormats = sources[0].data.content_types?.length > 1;
    const webhooks = sources.flatMap(x => x.data.webhooks);
    const [, tenant, name] = where.rest;
    if (name) return el(WebhookPage, { where, id: { tenant, name }, hosts, hasFormats, key: `${tenant}/${name}` });
    if (created) return el(SecretCard, { secret: created.secret, close: () => this.showCreated(created) });
    if (isAdding)
      return el(AddForm, {
        where,
        webhooks,
        hosts,
        hasFormats,
        done: body => (body.chat ? this.showCreated(body) : this.setState({ isAdding: false, created: body })),
        cancel: () => this.setState({ isAdding: false })
      });
    return [
      div(
        { class: 'card stack' },
        p({}, texts.help),
        webhooks.length > 0 && rowList(webhooks, x => webhookRow(where, x), webhookPath),
        hosts.length > 0 && action(texts.add, () => this.setState({ isAdding: true }), 'main')
      ),
      webhooks.map(x => x.chat && privateLeagueWarning(x.tenant)).find(Boolean),
      hosts.length === 0 && notice('sign', texts.noHosts, texts.noHostsHelp)
    ];
  }
}
