// German texts about quotas and suspended leagues.

/** @typedef {typeof import('../../quotas/texts/quotas.js').texts} English */

/** @type {import('./translation.js').Translation<English>} */
export const quotas = {
  title: 'Ligen auf diesem Server',
  theLeagues: 'die Ligen',
  theUsage: 'die Nutzung',
  search: 'Nach Name oder Schlüssel suchen',
  onlySuspended: 'Nur gesperrte Ligen',
  none: 'Keine Ligen gefunden',
  noneHelp: 'Keine Liga auf diesem Server passt zu Ihrer Suche.',
  previous: 'Vorherige Seite',
  next: 'Nächste Seite',
  names: {
    teams: 'Mannschaften',
    competitions: 'Wettbewerbe',
    players: 'Spieler',
    accounts: 'Konten',
    emails_per_day: 'E-Mails pro Tag',
    storage_mb: 'Speicher (MB)'
  },
  usedOf: (used, limit) => `${used} von ${limit}`,
  unlimited: used => `${used} (unbegrenzt)`,
  full: 'Kontingent erreicht',
  suspended: 'Gesperrt',
  incomplete: 'Ein Teil dieser Liga konnte nicht gelesen werden. Manche Zahlen können zu niedrig sein.',
  lastActivity: date => `Letzte Änderung: ${date}`,
  noActivity: 'Zuletzt keine Änderungen',
  signedUp: date => `Registriert: ${date}`,
  expires: date => `Diese Liga wird am ${date} gelöscht, wenn sie nicht genutzt wird.`,
  contact: 'Kontakt: ',
  suspendedSince: (date, reason) => `Gesperrt seit ${date}: ${reason}`,
  suspendedWith: key => `Sie ist gesperrt, weil sie mit ${key} verbunden ist.`,
  changeQuotas: 'Kontingente ändern',
  saveQuotas: 'Kontingente speichern',
  quotasHelp:
    'Ein leeres Feld steht für den Standardwert, 0 für unbegrenzt. Ein niedrigeres Kontingent entfernt nichts.',
  byDefault: limit => `Standard: ${limit}`,
  noLimit: 'unbegrenzt',
  suspend: 'Liga sperren',
  suspendHelp:
    'Die Liga wird privat und schreibgeschützt und sendet weder E-Mails noch Webhooks. Nichts wird gelöscht.',
  reason: 'Grund',
  reasonHelp: 'Alle mit einem Konto in der Liga sehen ihn.',
  resume: 'Liga entsperren',
  resumeHelp: 'Die Liga arbeitet wie zuvor, und wartende E-Mails und Webhooks werden gesendet.',
  resumeReason: 'Grund für das Prüfprotokoll (optional)',
  done: {
    quotas: 'Kontingente gespeichert.',
    suspend: 'Die Liga ist jetzt gesperrt.',
    resume: 'Die Liga wurde entsperrt.'
  },
  usageHelp:
    'Der Serveradministrator legt diese Kontingente fest. Fragen Sie dort nach, wenn Ihre Liga mehr braucht. E-Mails über dem Tageskontingent werden am nächsten Tag gesendet.',
  banner: 'Diese Liga ist gesperrt',
  bannerReason: reason => `Der Serveradministrator nennt diesen Grund: ${reason}`,
  bannerHelp: 'Sie kann nicht geändert werden, und Besucher können sie nicht sehen. Nichts wurde gelöscht.',
  download: 'Ligadaten herunterladen',
  noRoom: (name, total, limit) =>
    `${name}: Die Liga hätte ${total}, ihr Kontingent beträgt aber ${limit}. Nichts wurde gespeichert. Fügen Sie weniger hinzu oder bitten Sie den Serveradministrator um ein höheres Kontingent.`
};
