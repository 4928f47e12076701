// A league's webhooks: the requests about them, and the choices of what they send.
import { load, read } from '../components/data.js';
import { keyOf } from '../signed_in/keys.js';
import { ask } from '../signed_in/outbox.js';
import { toLeague } from '../shared/route.js';

/** @typedef {{tenant: string, name: string}} WebhookId */

/** Longer than the server waits for a website's answer to a test. */
const timeoutMs = 40000;
const longestStem = 32;

/**
 * The catalogue's messages that record each kind of change. A message that only passes a change on
 * has no event.
 */
const messagesOf = {
  result: ['result.create', 'result.settle', 'result.correct', 'result.withdraw'],
  scorers: ['scorers.update'],
  decision: ['table.adjust', 'team.withdraw', 'team.merge', 'season.update', 'season.close', 'season.reopen'],
  undo: ['decision.undo', 'season.restore'],
  fixture: [
    'fixturelist.generate',
    'fixture.add',
    'fixture.update',
    'fixture.remove',
    'fixture.answer',
    'fixtures.change',
    'schedule.step',
    'season.moveteam',
    'season.remove',
    'season.undostep'
  ],
  cup: ['cup.create', 'cup.draw', 'cup.canceldraw', 'cup.update', 'cup.updateround'],
  team: ['team.create', 'team.update', 'team.promote', 'team.relegate'],
  squad: ['squad.add', 'squad.update', 'squad.remove'],
  transfer: ['transfer.release', 'transfer.sign', 'transfer.cancel'],
  test: ['webhook.test']
};

const resultKinds = ['result', 'scorers', 'decision', 'undo'];

/** What a webhook can send. Only the events about matches always name their competition. */
export const choices = {
  matches: { kinds: [...resultKinds, 'fixture', 'cup'], hasCompetition: true },
  results: { kinds: resultKinds, hasCompetition: true },
  teams: { kinds: ['team', 'squad', 'transfer'], hasCompetition: false },
  transfers: { kinds: ['transfer'], hasCompetition: false },
  everything: { kinds: [], hasCompetition: false }
};

/** The formats of a webhook's messages, by content type. Most websites read only the first. */
export const formats = { 'application/json': 'json', 'application/cloudevents+json': 'cloudEvents' };

const messageList = choice =>
  choices[choice].kinds
    .flatMap(x => messagesOf[x])
    .sort()
    .join();

/**
 * @param {string} choice A key of `choices`.
 * @param {string} league A competition's key, or empty for all.
 */
export function filterOf(choice, league) {
  const message = messageList(choice);
  return { ...(message && { message }), ...(league && { league }) };
}

/**
 * The key of `choices` that gives a filter, or "custom" for one that was set through the API.
 * @param {Record<string, string>} filter
 */
export function choiceOf({ message = '', ...others }) {
  const sorted = message.split(',').sort().join();
  const choice = Object.keys(choices).find(x => messageList(x) === sorted);
  return choice && Object.keys(others).every(x => x === 'league') ? choice : 'custom';
}

/** @param {string} message Gives its key in `messagesOf`, or "other". */
export const kindOf = message => Object.keys(messagesOf).find(x => messagesOf[x].includes(message)) ?? 'other';

/** @param {string} text An invalid URL is left for the server to refuse. */
function parseUrl(text) {
  try {
    return new URL(text);
  } catch {
    return { href: text, hostname: text };
  }
}

/** @param {string} url */
export const hostOf = url => parseUrl(url).hostname;

/** @param {string} typed Gives it in ASCII, which the server requires. */
export const encodedUrl = typed => parseUrl(typed).href;

/**
 * A name that none of `webhooks` has. It uses only the host, because a path can hold a password.
 * @param {string} url
 * @param {WebhookId[]} webhooks
 */
export function nameFor(url, webhooks) {
  const stem = keyOf(hostOf(url).slice(0, longestStem)) || 'webhook';
  const taken = new Set(webhooks.map(x => x.name));
  let name = stem;
  for (let number = 2; taken.has(name); ++number) name = `${stem}-${number}`;
  return name;
}

/**
 * @param {{tenant: string, name?: string}} id Without a name, the path is that of the list.
 * @returns {string}
 */
export const webhookPath = ({ tenant, name }, suffix = '') =>
  /** @type {const} */ (
    `/v1/webhooks${name ? '/' + encodeURIComponent(name) : ''}${suffix}?tenant=${encodeURIComponent(tenant)}`
  );

/**
 * @param {import('../signed_in/league_season.js').Where} where
 * @param {WebhookId} [id] Without it, the address is that of the list.
 */
export const webhookAddress = (where, id) =>
  toLeague(where, 'settings', 'webhooks', ...(id ? [id.tenant, id.name] : []));

/**
 * Reads a path again, even if an older answer is on its way.
 * @param {string} path
 */
export function reload(path) {
  const source = read(path);
  source.isOutrun = source.loading;
  return load(source);
}

/**
 * Sends a request about a webhook, or about the list. It bypasses the queue of unsent entries, which
 * could deliver it days later.
 * @param {{tenant: string, name?: string}} id
 * @param {string} method
 * @param {string} [suffix]
 * @param {object} [body]
 */
export async function change(id, method, suffix, body) {
  const outcome = await ask({ method, path: webhookPath(id, suffix), body, timeout: timeoutMs });
  const paths = [webhookPath({ tenant: id.tenant })];
  if (id.name && method !== 'DELETE') paths.push(webhookPath(id));
  // A deleted webhook may have had the same name, and its details may still be cached.
  if (!id.name && outcome.ok) paths.push(webhookPath({ tenant: id.tenant, name: outcome.body.name }));
  await Promise.all(paths.map(reload));
  return outcome;
}
