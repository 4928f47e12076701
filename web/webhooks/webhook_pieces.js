// What the list of webhooks and the page of one webhook share.
import { copy } from '../shared/clipboard.js';
import { action, buttonRow, selectField, textField } from '../components/controls.js';
import { Component, div, h2, p } from '../components/elements.js';
import { badge } from '../components/pieces.js';
import { entriesOf } from '../shared/league_data.js';
import { chatText, serviceNames } from './chat_fields.js';
import { texts } from './texts/webhooks.js';
import { choiceOf, formats, hostOf } from './webhook_data.js';

/** @param {Api.WebhookDetails} webhook */
export const titleOf = ({ chat, url }) => (chat ? serviceNames[chat.service] : hostOf(url));

/**
 * Whether the server paused it, not a person.
 * @param {Api.WebhookDetails} webhook
 */
export const hasStopped = webhook => webhook.state === 'paused' && webhook.pause_reason !== 'owner';

/** @param {Api.WebhookDetails} webhook */
export function stateBadge(webhook) {
  if (hasStopped(webhook)) return badge(texts.states.stopped, 'bad');
  return badge(texts.states[webhook.state], { active: 'good', retrying: 'under-way' }[webhook.state]);
}

/**
 * The server counts changes before it applies the filter.
 * @param {Api.WebhookDetails} details
 */
export function waitingText({ lag, filter, chat }) {
  if (Number(lag) === 0) return texts.nothingWaiting;
  return chat || Object.keys(filter).length > 0 ? texts.waitingAtMost(Number(lag)) : texts.waiting(Number(lag));
}

/**
 * "Results · Division One".
 * @param {Api.WebhookDetails} details
 */
export function contentText({ filter, private_data: hasPrivateData, chat, tenant }) {
  if (chat) return chatText(tenant, chat);
  const { league } = filter;
  const competition = entriesOf(league).find(x => x.league === league)?.name || league;
  return [texts.choices[choiceOf(filter)], competition, hasPrivateData && texts.withPrivateData]
    .filter(Boolean)
    .join(' · ');
}

/**
 * @param {string} value
 * @param {(value: string) => void} change
 * @param {string[]} hosts Those that the server may call.
 */
export const addressField = (value, change, hosts) =>
  textField({
    label: texts.address,
    name: 'url',
    type: 'url',
    value,
    required: true,
    placeholder: 'https://',
    autocomplete: 'off',
    change,
    note: hosts.length > 0 ? texts.allowedHosts(hosts) : texts.noHostsHelp
  });

/**
 * @param {string} value A key of `formats`.
 * @param {(value: string) => void} change
 * @param {boolean} [offersChats] The keys of `serviceNames` are values too.
 */
export const formatField = (value, change, offersChats = false) =>
  selectField({
    label: texts.format,
    name: 'content_type',
    value,
    options: [
      ...Object.entries(formats).map(([type, key]) => [type, texts.formats[key]]),
      ...(offersChats ? Object.entries(serviceNames) : [])
    ],
    change,
    note: serviceNames[value] ? texts.chat.help : texts.formatHelp
  });

/** The server gives a secret only once. Properties: `secret` and `close()`. */
export class SecretCard extends Component {
  constructor(properties) {
    super(properties);
    this.state = { isCopied: false };
    this.focus = element => element?.focus();
  }

  render({ secret, close }, { isCopied }) {
    const copySecret = () => copy(secret).then(() => this.setState({ isCopied: true }));
    return div(
      { class: 'card stack' },
      h2({}, texts.secret),
      p({}, texts.secretHelp),
      div({ class: 'panel', tabindex: '-1', ref: this.focus }, p({ class: 'address secret' }, secret)),
      buttonRow(
        action(isCopied ? texts.copied : texts.copySecret, copySecret, isCopied ? '' : 'main'),
        action(texts.done, close, isCopied ? 'main' : '')
      )
    );
  }
}
