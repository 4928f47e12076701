// Texts about webhooks.
import { translated } from '../../components/language.js';
import { listed, many } from '../../texts/english_grammar.js';

export const texts = translated('webhooks', {
  theWebhooks: 'the webhooks',
  theWebhook: 'the webhook',
  help: 'A webhook tells another website as soon as something changes, such as a new result. Ask the person who runs that website for its webhook address.',
  noHosts: 'Webhooks are not enabled on this server',
  noHostsHelp:
    'Send the webhook address to the person who runs this Touchline server, and ask them to allow its host name for webhooks.',
  allowedHosts: hosts =>
    `This server can send to ${listed(hosts)}. For another website, ask the person who runs this server.`,
  add: 'Add webhook',
  newWebhook: 'New webhook',
  address: 'Webhook address',
  content: 'What to send',
  choices: {
    matches: 'Results and fixtures',
    results: 'Results',
    teams: 'Teams and squads',
    transfers: 'Transfers',
    everything: 'Everything',
    custom: 'Selected changes'
  },
  format: 'Format',
  formats: { json: 'JSON', cloudEvents: 'CloudEvents' },
  formatHelp: 'Most websites need JSON. Choose CloudEvents only if the person who runs the website asks for it.',
  changeFormat: 'Change format',
  formatSaved: 'Saved. Changes will be sent in this format.',
  allCompetitions: 'All competitions',
  joined: names =>
    `This does not include ${listed(names)}, which joined from another league. Add a separate webhook for each.`,
  privacy:
    'The website receives these changes even if the league is private. Hidden names and private details are left out.',
  withPrivateData: 'Includes private details',
  secret: 'Signing secret',
  secretHelp:
    'Send this secret privately to the person who runs the website. They use it to check that messages come from your league. It is shown only once.',
  copySecret: 'Copy secret',
  copied: 'Copied',
  done: 'Done',
  states: { active: 'Active', retrying: 'Retrying', paused: 'Paused', stopped: 'Stopped' },
  nothingWaiting: 'No changes are waiting.',
  waiting: count => `${many(count, 'change is', 'changes are')} waiting.`,
  waitingAtMost: count => `Up to ${many(count, 'change is', 'changes are')} waiting.`,
  retrying: time => `The last delivery failed. Next attempt: ${time}.`,
  pauseReasons: {
    owner: 'Changes are saved, and will be sent when you resume.',
    failures: 'Deliveries kept failing. Ask the person who runs the website to check it, and then resume.',
    gone: 'The website says that this address no longer exists. Ask for the new address, change it here, and then resume.',
    rights:
      'The person who added this webhook is no longer an administrator. If the league still needs it, resume it to take it over.'
  },
  incomplete:
    'This league is too large for webhooks, so changes to its newest teams and seasons are not sent. Tell the person who runs this server.',
  test: 'Send test',
  testing: 'Sending…',
  testDelivered: 'The website received the test.',
  testFailed: reason => `The test failed. ${reason}`,
  pause: 'Pause',
  resume: 'Resume',
  resumed: 'Resumed. Any waiting changes will be sent now.',
  changeAddress: 'Change address',
  addressSaved: 'Saved. Changes will be sent to the new address.',
  newSecret: 'New secret',
  newSecretHelp: 'The current secret works for another 24 hours. The website needs the new one before then.',
  replaceSecret: 'Replace secret',
  delete: 'Delete webhook',
  deleteHelp: 'The website will receive no more changes, including any that are waiting. This cannot be undone.',
  deletePermanently: 'Delete permanently',
  deliveries: 'Recent deliveries',
  noDeliveries: 'Nothing has been sent yet.',
  latest: count => (count === 1 ? 'The latest attempt.' : `The latest ${count} attempts, newest first.`),
  kinds: {
    result: 'Result',
    scorers: 'Scorers',
    decision: 'League decision',
    undo: 'Undone change',
    fixture: 'Fixtures',
    cup: 'Cup',
    team: 'Team',
    squad: 'Squad',
    transfer: 'Transfer',
    test: 'Test',
    other: 'Other change'
  },
  delivered: 'Delivered',
  failed: 'Failed',
  errorStatus: status => `The website answered with error ${status}.`,
  errors: {
    timeout: 'The website did not answer in time.',
    connection: 'The website could not be reached.',
    tls: 'A secure connection could not be made. The website’s certificate may have expired.',
    redirect: 'The website redirected to another address. Use that address instead.',
    'host-not-allowed': 'This server is not allowed to send to the website. Ask the person who runs this server.'
  },
  sendAgain: 'Send again',
  sendAgainHelp: 'This change and all later ones will be sent again, in order.',
  sendFromHere: 'Send again from here',
  replayed: 'The changes are being sent again.',
  replayedPaused: 'The changes will be sent again when you resume.',
  back: 'Back to Webhooks',
  stopped: count => `${many(count, 'webhook has', 'webhooks have')} stopped`,
  stoppedHelp: hosts => `The league’s changes are not being sent to ${listed(hosts)}.`,
  viewWebhooks: 'View webhooks'
});
