// German texts about webhooks.
import { listed, many } from './grammar.js';

/** @typedef {typeof import('../../webhooks/texts/webhooks.js').texts} English */

/** @type {import('./translation.js').Translation<English>} */
export const webhooks = {
  theWebhooks: 'die Webhooks',
  theWebhook: 'den Webhook',
  help: 'Ein Webhook benachrichtigt eine andere Website, sobald sich etwas ändert, etwa bei einem neuen Ergebnis. Die Webhook-Adresse erhalten Sie von der Person, die diese Website betreut.',
  noHosts: 'Webhooks sind auf diesem Server nicht freigeschaltet',
  noHostsHelp:
    'Senden Sie die Webhook-Adresse an die Person, die diesen Touchline-Server betreibt, und bitten Sie sie, den Hostnamen für Webhooks freizugeben.',
  allowedHosts: hosts =>
    `Dieser Server darf an ${listed(hosts)} senden. Für andere Websites fragen Sie die Person, die diesen Server betreibt.`,
  add: 'Webhook hinzufügen',
  newWebhook: 'Neuer Webhook',
  address: 'Webhook-Adresse',
  content: 'Inhalt',
  choices: {
    matches: 'Ergebnisse und Spielplan',
    results: 'Ergebnisse',
    teams: 'Mannschaften und Kader',
    transfers: 'Transfers',
    everything: 'Alles',
    custom: 'Ausgewählte Änderungen'
  },
  format: 'Format',
  formats: { json: 'JSON', cloudEvents: 'CloudEvents' },
  formatHelp:
    'Die meisten Websites brauchen JSON. Wählen Sie CloudEvents nur, wenn die Person, die die Website betreut, darum bittet.',
  changeFormat: 'Format ändern',
  formatSaved: 'Gespeichert. Änderungen werden in diesem Format gesendet.',
  allCompetitions: 'Alle Wettbewerbe',
  joined: names =>
    `Wettbewerbe aus einer verbundenen Liga sind nicht enthalten: ${listed(names)}. Fügen Sie dafür jeweils einen eigenen Webhook hinzu.`,
  privacy:
    'Die Website erhält diese Änderungen auch, wenn die Liga privat ist. Ausgeblendete Namen und nicht öffentliche Angaben werden nicht gesendet.',
  withPrivateData: 'Mit nicht öffentlichen Angaben',
  secret: 'Signaturschlüssel',
  secretHelp:
    'Geben Sie diesen Schlüssel vertraulich an die Person weiter, die die Website betreut. Damit prüft sie, ob Nachrichten von Ihrer Liga stammen. Er wird nur einmal angezeigt.',
  copySecret: 'Schlüssel kopieren',
  copied: 'Kopiert',
  done: 'Fertig',
  states: { active: 'Aktiv', retrying: 'Gestört', paused: 'Pausiert', stopped: 'Gestoppt' },
  nothingWaiting: 'Es stehen keine Änderungen aus.',
  waiting: count => `${many(count, 'Änderung steht', 'Änderungen stehen')} aus.`,
  waitingAtMost: count => `Höchstens ${many(count, 'Änderung steht', 'Änderungen stehen')} aus.`,
  retrying: time => `Die letzte Zustellung ist fehlgeschlagen. Nächster Versuch: ${time}.`,
  pauseReasons: {
    owner: 'Änderungen werden gespeichert und gesendet, sobald Sie den Webhook fortsetzen.',
    failures:
      'Die Zustellung ist wiederholt fehlgeschlagen. Lassen Sie die Website prüfen und setzen Sie den Webhook dann fort.',
    gone: 'Die Website meldet, dass es diese Adresse nicht mehr gibt. Erfragen Sie die neue Adresse, tragen Sie sie hier ein und setzen Sie den Webhook dann fort.',
    rights:
      'Die Person, die diesen Webhook angelegt hat, ist kein Administrator mehr. Wenn die Liga ihn noch braucht, setzen Sie ihn fort, um ihn zu übernehmen.'
  },
  incomplete:
    'Diese Liga ist zu groß für Webhooks. Änderungen an den neuesten Mannschaften und Saisons werden nicht gesendet. Informieren Sie die Person, die diesen Server betreibt.',
  test: 'Test senden',
  testing: 'Wird gesendet …',
  testDelivered: 'Die Website hat den Test erhalten.',
  testFailed: reason => `Der Test ist fehlgeschlagen. ${reason}`,
  pause: 'Pausieren',
  resume: 'Fortsetzen',
  resumed: 'Fortgesetzt. Ausstehende Änderungen werden jetzt gesendet.',
  changeAddress: 'Adresse ändern',
  addressSaved: 'Gespeichert. Änderungen werden an die neue Adresse gesendet.',
  newSecret: 'Neuer Schlüssel',
  newSecretHelp: 'Der bisherige Schlüssel gilt noch 24 Stunden. Bis dahin braucht die Website den neuen.',
  replaceSecret: 'Schlüssel ersetzen',
  delete: 'Webhook löschen',
  deleteHelp:
    'Die Website erhält keine Änderungen mehr, auch nicht die ausstehenden. Das lässt sich nicht rückgängig machen.',
  deletePermanently: 'Endgültig löschen',
  deliveries: 'Letzte Zustellungen',
  noDeliveries: 'Bisher wurde nichts gesendet.',
  latest: count => (count === 1 ? 'Der letzte Versuch.' : `Die letzten ${count} Versuche, der neueste zuerst.`),
  kinds: {
    result: 'Ergebnis',
    scorers: 'Torschützen',
    decision: 'Entscheidung der Liga',
    undo: 'Zurückgenommene Änderung',
    fixture: 'Spielplan',
    cup: 'Pokal',
    team: 'Mannschaft',
    squad: 'Kader',
    transfer: 'Transfer',
    test: 'Test',
    other: 'Sonstige Änderung'
  },
  delivered: 'Zugestellt',
  failed: 'Fehlgeschlagen',
  errorStatus: status => `Die Website hat mit Fehler ${status} geantwortet.`,
  errors: {
    timeout: 'Die Website hat nicht rechtzeitig geantwortet.',
    connection: 'Die Website war nicht erreichbar.',
    tls: 'Es kam keine sichere Verbindung zustande. Möglicherweise ist das Zertifikat der Website abgelaufen.',
    redirect: 'Die Website leitet auf eine andere Adresse um. Tragen Sie stattdessen diese Adresse ein.',
    'host-not-allowed':
      'Dieser Server darf nicht an die Website senden. Fragen Sie die Person, die diesen Server betreibt.'
  },
  sendAgain: 'Erneut senden',
  sendAgainHelp: 'Diese und alle späteren Änderungen werden der Reihe nach erneut gesendet.',
  sendFromHere: 'Ab hier erneut senden',
  replayed: 'Die Änderungen werden erneut gesendet.',
  replayedPaused: 'Die Änderungen werden erneut gesendet, sobald Sie den Webhook fortsetzen.',
  back: 'Zurück zu den Webhooks',
  stopped: count => `${many(count, 'Webhook wurde', 'Webhooks wurden')} gestoppt`,
  stoppedHelp: hosts => `Die Änderungen der Liga werden nicht an ${listed(hosts)} gesendet.`,
  viewWebhooks: 'Webhooks ansehen'
};
