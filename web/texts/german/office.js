// German texts of the generated forms, and of what the signed-in pages share.
import { scoreText } from '../../shared/words.js';
import { many } from './grammar.js';

const administrators = 'Nicht öffentlich. Nur für Administratoren sichtbar.';
const account = 'Nicht öffentlich. Nur für den Kontoinhaber, seinen Verein und Administratoren sichtbar.';

/** @typedef {typeof import('../../signed_in/texts/office.js').texts} English */

/** @type {import('./translation.js').Translation<English>} */
export const office = {
  signIn: 'Anmelden',
  dismiss: 'Schließen',

  nextStep: {
    teams: 'Mannschaften hinzufügen',
    fixtures: 'Spielplan erstellen',
    results: 'Ergebnisse eintragen',
    draw: 'Auslosen'
  },
  navigation: {
    weekend: 'Diese Woche',
    schedule: 'Spielplan',
    teams: 'Mannschaften und Vereine',
    cups: 'Pokale',
    entries: 'Anmeldungen',
    people: 'Personen',
    notices: 'Mitteilungen',
    discipline: 'Sportgericht',
    money: 'Finanzen',
    settings: 'Einstellungen',
    history: 'Protokoll',
    table: 'Tabelle',
    scorers: 'Torjäger',
    office: 'Mehr',
    short: { weekend: 'Woche', teams: 'Teams' },
    help: {
      cups: 'Pokal oder Turnier anlegen und auslosen',
      entries: 'Neue Mannschaften aufnehmen und Rückmeldungen einholen',
      people: 'Vereinsvertreter, Schiedsrichter und Einladungen',
      notices: 'Neuigkeiten für die Startseite und E-Mails an alle Vereine',
      discipline: 'Punktabzüge, Sperren und Geldstrafen',
      money: 'Gebühren, Geldstrafen und Zahlungen',
      settings: 'Staffeln, Regeln, öffentliche Seiten und nächste Saison',
      history: 'Sehen, wer was geändert hat, und Fehler rückgängig machen',
      table: 'Die Tabellen der Liga',
      scorers: 'Die besten Torschützen der Saison'
    }
  },

  lastChange: {
    undo: 'Rückgängig machen',
    undoing: 'Wird rückgängig gemacht …',
    undone: 'Die Änderung wurde rückgängig gemacht.'
  },

  consequences: {
    title: 'Noch nicht gespeichert',
    confirm: 'Änderung bestätigen',
    cancel: 'Abbrechen'
  },

  outbox: {
    unconfirmed: count => `${many(count, 'Änderung wartet', 'Änderungen warten')} auf Ihre Bestätigung`,
    full: most =>
      `Auf diesem Gerät warten bereits ${most} Änderungen auf die Übertragung. Stellen Sie die Verbindung wieder her, bevor Sie weitere eingeben.`,
    notReached: 'Der Server ist nicht erreichbar. Prüfen Sie Ihre Verbindung und versuchen Sie es erneut.',
    waits: count => `${many(count, 'Änderung wartet', 'Änderungen warten')} auf die Übertragung.`,
    goes: 'Nichts geht verloren. Die Übertragung geht weiter, sobald diese Seite geöffnet und online ist.',
    signIn: 'Melden Sie sich erneut an, um die Übertragung abzuschließen.',
    keepOpen:
      'Dieser Browser kann keine Änderungen speichern. Lassen Sie die Seite geöffnet, bis Sie wieder online sind.',
    otherAccount: 'Melden Sie sich mit dem zuvor verwendeten Konto an, um die Übertragung abzuschließen.',
    discard: count => (count === 1 ? 'Änderung verwerfen' : 'Änderungen verwerfen'),
    askDiscard: count =>
      `${many(count, 'nicht übertragene Änderung', 'nicht übertragene Änderungen')} verwerfen? Das lässt sich nicht rückgängig machen.`,
    discarded: 'Die Änderung wurde verworfen.',
    now: 'Jetzt versuchen',
    refused: count => `${many(count, 'Änderung wurde', 'Änderungen wurden')} nicht gespeichert`
  },

  form: {
    theForm: 'das Formular',
    unknown: 'Formular nicht gefunden',
    noSuch: 'Unter dieser Adresse gibt es kein Formular. Die gewünschte Seite finden Sie im Menü.',
    notAllowed: 'Sie haben keinen Zugriff',
    askOfficial: 'Bitten Sie einen Administrator der Liga um Hilfe.',
    choose: 'Auswählen …',
    none: '–',
    currency: 'Währung',
    amount: 'Geben Sie einen Betrag ein, etwa 1500 oder 12,50',
    oneALine: 'Ein Eintrag pro Zeile.',
    what: 'Entscheidung',
    take: 'Punkte abziehen',
    give: 'Punkte zusprechen',
    remove: 'Entfernen',
    add: 'Eintrag hinzufügen',
    failed: 'Das Speichern ist fehlgeschlagen. Versuchen Sie es erneut.',
    busy: 'Bitte warten …',
    submit: 'Speichern',
    done: 'Gespeichert.'
  },

  unsaved: {
    discard: 'Sie haben ungespeicherte Änderungen. Möchten Sie sie verwerfen?',
    tooLong: most => `Dieser Text ist zu lang. Kürzen Sie ihn auf ${most} Zeichen.`
  },

  audience: {
    PUBLIC_VALUE: 'Wird auf den Seiten der Liga veröffentlicht.',
    PUBLIC_TEXT: 'Wird auf den Seiten der Liga veröffentlicht. Lassen Sie persönliche Angaben weg.',
    CLUBS_OF_MATCH: 'Nicht öffentlich. Nur für die beiden Vereine und die Administratoren der Liga sichtbar.',
    PRIVATE_TEXT: 'Nicht öffentlich. Nur für den betroffenen Verein und die Administratoren der Liga sichtbar.',
    administrators,
    people: 'Namen und Kontaktdaten sind nicht öffentlich. Der Verein und die Administratoren der Liga sehen sie.',
    chosenReason: 'Der gewählte Grund wird auf den Seiten der Liga veröffentlicht.',
    pasted: 'Die hier erkannten Spiele und Ergebnisse werden veröffentlicht. Der Text selbst wird nicht gespeichert.',
    fields: {
      PUBLIC_VALUE: {
        'player.name': 'Wird auf den Seiten der Liga veröffentlicht, sofern die Liga Spielernamen nicht ausblendet.'
      },
      PRIVATE_TEXT: {
        'match.report.text': 'Nicht öffentlich. Nur für den Schiedsrichter und die Administratoren der Liga sichtbar.',
        'team.fine.reason':
          'Nur für den Verein und die Administratoren der Liga sichtbar, sofern die Liga ihre Finanzen nicht anzeigt.',
        'person.hide.name': administrators,
        'text.strike.text': administrators,
        'account.create.account': account,
        'account.create.name': account,
        'account.update.name': account,
        contact: account,
        language: account,
        mail: account
      }
    }
  },

  back: {
    settings: 'Zurück zu den Einstellungen',
    table: 'Zurück zur Tabelle',
    club: 'Zurück zu meinem Verein',
    squad: 'Zurück zum Kader',
    offers: 'Zu den Transfers',
    people: 'Zurück zu „Personen“',
    weekend: 'Zurück zu „Diese Woche“'
  },

  transfers: {
    noWindow: 'Die Liga hat noch keine Wechselperiode',
    when: 'Legen Sie fest, wann Spieler die Mannschaft wechseln dürfen.',
    allYear: 'Ganzjährig',
    allow: 'Transfers ganzjährig erlauben',
    setWindows: 'Wechselperioden festlegen',
    offers: 'Transferangebote',
    offer: (from, to, fee, asked) =>
      `Transfer von ${from} zu ${to || 'einer Mannschaft außerhalb der Liga'}, ${fee ? 'für ' + fee : 'ablösefrei'}. ` +
      `Die Zustimmung ${asked ? 'von ' + asked : 'der Liga'} steht noch aus.`,
    suspended: left =>
      `Der Spieler ist noch für ${many(left, 'Spiel', 'Spiele')} gesperrt. Ein Transfer beendet eine Sperre nicht.`,
    accept: 'Annehmen',
    decline: 'Ablehnen',
    takeBack: 'Angebot zurückziehen'
  },

  match: {
    theMatches: 'die Spiele',
    states: {
      SCHEDULED: 'Angesetzt',
      POSTPONED: 'Abgesetzt',
      PLAYED: 'Gespielt',
      AWARDED: 'Gewertet',
      ABANDONED: 'Abgebrochen',
      VOID: 'Annulliert',
      REMOVED: 'Gelöscht'
    },
    takenBack: 'Ergebnis entfernt',
    scorers: 'Torschützen',
    moved: (date, time) => `Verlegung auf ${date}${time ? `, ${time} Uhr` : ''}`,
    awarded: (award, home, away) =>
      award === 'TO_NOBODY' ? 'Wertung gegen beide Mannschaften' : `Wertung für ${award === 'TO_HOME' ? home : away}`,
    inFuture: date => `Dieses Spiel findet erst am ${date} statt. Trotzdem ein Ergebnis speichern?`,
    undated: 'Termin noch offen',
    extraTime: 'Nach Verlängerung',
    levelTie: 'Es steht unentschieden. Tragen Sie das Ergebnis des Elfmeterschießens ein.',
    penalties: team => `Elfmeterschießen: ${team}`
  },

  tasks: {
    says: (club, score) => `${club} hat ${scoreText(score)} gemeldet.`,
    recorded: score => `Das gespeicherte Ergebnis ist ${scoreText(score)}.`,
    left: 'Ergebnis beibehalten',
    asks: (club, date, time, ground) =>
      `${club} beantragt eine Verlegung: ` +
      [date, time && `${time} Uhr`, ground].filter(Boolean).join(', ').replace(/\.?$/u, '.'),
    asksToPostpone: club => `${club} beantragt, das Spiel abzusetzen.`,
    word: (club, word) =>
      word
        ? `${club} hat ${word.agrees ? 'zugestimmt' : 'widersprochen'}${word.reason ? ': ' + word.reason : ''}.`
        : `${club} hat noch nicht geantwortet.`
  },

  referee: {
    of: 'Der Schiedsrichter',
    states: { APPOINTED: 'Noch nicht bestätigt', ACCEPTED: 'Bestätigt', REFUSED: 'Abgelehnt' }
  },

  invitation: {
    linkFor: name => `Link für ${name}`,
    copy: 'Link kopieren',
    copyFor: name => `Link für ${name} kopieren`,
    shareFor: name => `Link für ${name} senden`,
    copied: 'Kopiert',
    share: 'Senden …',
    once: 'Dieser Link gilt nur einmal. Wer ihn zuerst verwendet, legt das Passwort fest.',
    letter: (name, link) => `Guten Tag ${name}, mit diesem Link richten Sie Ihr Konto für unsere Liga ein: ${link}`,
    line: (club, link) => `${club}: ${link}`
  },

  accounts: { invited: 'eingeladen' },

  roles: {
    OPERATOR: 'Server-Administrator',
    LEAGUE_ADMINISTRATOR: 'Liga-Administrator',
    TEAM_OWNER: 'Vereinsvertreter',
    SPONSOR: 'Sponsor',
    VIEWER: 'Schiedsrichter oder Leser'
  },
  roleHelp: {
    OPERATOR: 'verwaltet alle Ligen, alle Konten und den Server.',
    LEAGUE_ADMINISTRATOR: 'verwaltet Ergebnisse, Spielplan, Strafen, Vereine und Konten der Liga.',
    TEAM_OWNER: 'meldet Ergebnisse und verwaltet Kader, Daten und Transfers des eigenen Vereins.',
    SPONSOR: 'sieht die eigenen Sponsorenverträge und schlägt neue Konditionen vor.',
    VIEWER: 'sieht die Seiten der Liga und schreibt Spielberichte zu selbst geleiteten Spielen.'
  },

  office: {
    title: 'Verwaltung',
    theOffice: 'die Verwaltung',
    signIn: 'Bitte melden Sie sich an',
    forOfficials: 'Diese Seite ist für die Administratoren, Vereine und Schiedsrichter der Liga.'
  },

  site: {
    title: 'Öffentliche Seiten',
    theSite: 'die Einstellungen',
    look: 'Erscheinungsbild',
    colour: 'Hauptfarbe',
    second: 'Streifenfarbe',
    usual: 'Farbe zurücksetzen',
    crest: 'Wappen (beliebiges Bild)',
    noCrest: 'Wappen entfernen',
    noPicture: 'Diese Datei lässt sich nicht als Bild öffnen. Wählen Sie eine PNG- oder JPEG-Datei.',
    elsewhere: 'Vereine dürfen die Tabelle und ihre Spiele auf der eigenen Website anzeigen',
    withoutForecast: 'Saisonprognose ausblenden',
    people: 'Spielernamen',
    everybodySees: 'Besucher sehen',
    shown: {
      FULL_NAMES: 'Vollständige Namen',
      SHORT_NAMES: 'Vorname und Initiale (Anna B.)',
      NO_NAMES: 'Keine Namen'
    },
    struck: {
      title: 'Veröffentlichte Texte',
      help: 'Entfernen Sie eine Begründung oder einen Sportplatz von allen öffentlichen Seiten und aus allen Dateien und Kalendern, auch aus früheren. Administratoren sehen den Text weiterhin.',
      text: 'Zu entfernender Text, genau wie veröffentlicht',
      remove: 'Text entfernen',
      restore: 'Wieder veröffentlichen'
    },
    youthNames: 'Namen auch in Jugendwettbewerben zeigen',
    youthHelp: 'Sonst sehen Besucher in Wettbewerben bis zur U18 keine Spielernamen.',
    peopleHelp:
      'Geburtsdaten und Gehälter sehen normalerweise nur der Verein des Spielers und die Liga. Sie können auch den Namen einer einzelnen Person in Kadern, Torjägerlisten und auf Spielseiten ausblenden. Die Ergebnisse ändern sich dadurch nicht.',
    hide: 'Auszublendender Name, wie er in Kadern und Ergebnissen steht',
    ofClub: 'Mannschaft',
    anyClub: 'Alle Mannschaften',
    take: 'Namen ausblenden',
    showAgain: 'Wieder anzeigen'
  },

  calendarLink: {
    make: 'Kalenderlink erstellen',
    failed: 'Der Link konnte nicht erstellt werden'
  },

  deleteAccount: {
    open: 'Konto löschen',
    ownTitle: 'Eigenes Konto löschen',
    effect: account =>
      `${account} und die zugehörigen Kalenderlinks funktionieren danach nicht mehr. Das lässt sich nicht rückgängig machen, und der Benutzername kann nicht erneut vergeben werden.`,
    namesRemain: 'Wird ein Konto gelöscht, bleibt der Name der Person in den Spielunterlagen stehen.',
    askToErase: 'Wenden Sie sich an einen Administrator der Liga, wenn auch dieser gelöscht werden soll.',
    erase: 'Stattdessen die Person löschen',
    confirm: 'Endgültig löschen',
    cancel: 'Abbrechen'
  },
  mail: {
    title: 'E-Mail',
    address: 'E-Mail-Adresse',
    help: 'An diese Adresse sendet die Liga ihre E-Mails. Lassen Sie das Feld leer, wenn Sie keine E-Mails möchten.',
    kinds: {
      INVITATIONS: 'Einladungen',
      LOST_PASSWORDS: 'Links zum Zurücksetzen des Passworts',
      MOVED_MATCHES: 'Spielplanänderungen',
      MISSING_RESULTS: 'Erinnerungen an fehlende Ergebnisse',
      WEEKLY_SHEET: 'Wochenüberblick, jeden Montag',
      APPOINTMENTS: 'Meine Ansetzungen als Schiedsrichter',
      CHANGE_REQUESTS: 'Verlegungsanträge',
      UNCONFIRMED_REPORTS: 'Zu bestätigende Ergebnisse',
      DISPUTED_REPORTS: 'Strittige Ergebnisse',
      OFFERS: 'Transferangebote',
      SUSPENSIONS: 'Sperren',
      ADMIN_TASKS: 'Abgelehnte Ansetzungen, Notizen der Schiedsrichter und Spielberechtigungen',
      PAYMENT_REMINDERS: 'Zahlungserinnerungen',
      NOTICES: 'Mitteilungen der Liga'
    },
    choose: 'E-Mails zu diesen Themen',
    remind: 'Vereine erinnern',
    remindAbout: match => `Vereine erinnern: ${match}`,
    reminded: {
      QUEUED: teams => `Eine Erinnerung an ${teams} ist unterwegs.`,
      FORWARDED: teams => `Eine Erinnerung geht an alle Verantwortlichen von ${teams}, die E-Mails erhalten.`,
      ALREADY_REMINDED: teams => `An ${teams} ging in der letzten Stunde bereits eine Erinnerung.`,
      NO_ADDRESS: teams => `Für ${teams} ist keine E-Mail-Adresse hinterlegt.`,
      TURNED_OFF: teams => `Für ${teams} sind diese Erinnerungen abbestellt.`
    },
    addAddress: 'Adresse eintragen',
    language: 'Sprache der E-Mails',
    alwaysSent: 'Einladungen und Links zum Zurücksetzen des Passworts werden immer gesendet.',
    paused: 'Der E-Mail-Versand ist unterbrochen',
    pausedHelp: count =>
      `${many(count, 'E-Mail wird', 'E-Mails werden')} automatisch gesendet, sobald der Mailserver wieder E-Mails annimmt. Dauert das länger als einen Tag, bitten Sie den Betreiber Ihres Servers, die E-Mail-Einstellungen zu prüfen.`,
    delayed: count => `Für ${many(count, 'E-Mail', 'E-Mails')} folgt ein neuer Sendeversuch`,
    failed: count => `${many(count, 'E-Mail konnte', 'E-Mails konnten')} nicht gesendet werden`,
    again: 'Erneut senden'
  },

  first: {
    title: 'Erstes Konto anlegen',
    help: 'Mit diesem Konto verwalten Sie die Website. Geben Sie den Einrichtungscode ein, den der Server beim Start ausgegeben hat. Der Code gilt nur einmal.',
    code: 'Einrichtungscode',
    name: 'Ihr Name',
    account: 'Benutzername',
    accountHelp: 'Damit melden Sie sich an. Verwenden Sie Kleinbuchstaben (a–z), Ziffern, Bindestriche und Punkte.',
    password: 'Neues Passwort',
    passwordHelp: least => `Verwenden Sie mindestens ${least} Zeichen. Ein kurzer Satz ist leicht zu merken.`,
    begin: 'Konto anlegen',
    choose: 'Neues Passwort wählen',
    invited: account => `Ihr Benutzername ist ${account}. Wählen Sie ein Passwort, um sich anzumelden.`,
    oldPassword: 'Aktuelles Passwort',
    change: 'Passwort ändern',
    accept: 'Passwort festlegen',
    changed: 'Passwort geändert.'
  },

  actions: {
    'table.adjust': {
      title: 'Punkte abziehen oder zusprechen',
      help: 'Der Grund wird unter der Tabelle angezeigt.',
      submit: 'Punkte anpassen'
    },
    'team.withdraw': {
      title: 'Mannschaft zurückziehen',
      help: 'Ihre Ergebnisse zählen nicht mehr und ihre restlichen Spiele werden annulliert, sofern Sie die Ergebnisse nicht in der Wertung lassen.',
      submit: 'Mannschaft zurückziehen'
    },
    'season.close': {
      title: 'Saison vorzeitig beenden',
      help: 'Die restlichen Spiele der Staffel werden annulliert.',
      submit: 'Saison beenden'
    },
    'fixture.add': {
      title: 'Spiel hinzufügen',
      help: 'Fügen Sie ein Wiederholungsspiel, ein Entscheidungsspiel oder ein Spiel hinzu, das im Spielplan fehlt.'
    },
    'fixture.update': { title: 'Spiel bearbeiten' },
    'desk.update': {
      title: 'Spielberichte, Karten und Schiedsrichter',
      help: 'Legen Sie fest, ob diese Staffel Aufstellungen, Karten, Spieleranmeldungen und Schiedsrichteransetzungen verwendet. Ein Pokal übernimmt diese Optionen von der Staffel seiner Mannschaften, solange Sie sie für ihn nicht ändern.'
    },
    'result.create': { title: 'Ergebnis eintragen' },
    'result.correct': { title: 'Ergebnis korrigieren' },
    'season.update': {
      title: 'Name, Zeitzone und Regeln der Staffel',
      help: 'Änderungen gelten ab dieser Saison.'
    },
    'season.reopen': {
      title: 'Saison wieder öffnen',
      help: 'Danach können Sie wieder Spiele hinzufügen und Ergebnisse ändern.',
      submit: 'Saison wieder öffnen'
    },
    'season.remove': {
      title: 'Saison entfernen',
      help: 'Für eine Saison, die versehentlich angelegt wurde. Das betrifft nur eine Staffel und lässt sich nicht rückgängig machen.',
      destroy: (division, season) => `${season} aus ${division} entfernen`
    },
    'team.merge': {
      title: 'Doppelt angelegte Mannschaft zusammenlegen',
      help: 'Für eine Mannschaft, die zweimal eingetragen wurde. Zwei verschiedene Mannschaften legen Sie unter „Sportgericht“ zusammen.',
      submit: 'Mannschaften zusammenlegen'
    },
    'team.create': {
      title: 'Mannschaft hinzufügen',
      help: 'Die Mannschaft erscheint in der Tabelle, sobald Spiele für sie angesetzt sind.'
    },
    'team.update': { title: 'Mannschaft bearbeiten', short: 'Mannschaft bearbeiten' },
    'player.add': {
      title: 'Spieler anmelden',
      short: 'Spieler anmelden',
      again: 'Weiteren Spieler anmelden'
    },
    'player.update': { title: 'Spieler bearbeiten', short: 'Bearbeiten' },
    'player.delete': { title: 'Spieler abmelden', short: 'Abmelden', submit: 'Spieler abmelden' },
    'person.hide': {
      title: 'Namen einer Person ausblenden',
      help: 'Besucher sehen diesen Namen dann nirgends mehr. Die Ergebnisse ändern sich nicht.',
      short: 'Ausblenden',
      submit: 'Namen ausblenden'
    },
    'text.strike': {
      title: 'Veröffentlichten Text entfernen',
      help: 'Blenden Sie eine Begründung oder Bemerkung ganz oder teilweise überall aus, wo sie veröffentlicht ist.'
    },
    'transfer.in': {
      title: 'Zugang eintragen',
      help: 'Für einen Spieler, der von außerhalb in die Liga wechselt.'
    },
    'transfer.out': {
      title: 'Abgang eintragen',
      help: 'Für einen Spieler, der die Liga verlässt. Nur ein Administrator kann einen Spieler direkt einer anderen Mannschaft zuordnen; Vereine verwenden „Transfer anbieten“.'
    },
    'transfer.propose': {
      title: 'Transfer anbieten',
      help: 'Der Transfer kommt zustande, wenn der andere Verein zustimmt.',
      submit: 'Angebot senden'
    },
    'player.suspend': {
      title: 'Spieler sperren',
      help: 'Die Sperre beginnt mit dem nächsten ausstehenden Spiel der Mannschaft. Um eine automatische Sperre nach Karten zu ersetzen, wählen Sie das Spiel, in dem die Karte gezeigt wurde.',
      submit: 'Spieler sperren'
    },
    'team.fine': {
      title: 'Geldstrafe verhängen',
      help: 'Die Geldstrafe wird auf dem Konto des Vereins gebucht.',
      submit: 'Geldstrafe verhängen'
    },
    'sponsor.create': { title: 'Sponsor hinzufügen' },
    'sponsor.update': { title: 'Sponsor bearbeiten' },
    'sponsor.accept': {
      title: 'Vorschlag eines Sponsors annehmen',
      help: 'Geben Sie zur Bestätigung die Konditionen ein, die der Sponsor vorgeschlagen hat.',
      submit: 'Konditionen annehmen'
    },
    'league.update': { title: 'Kadergrößen, Wechselperioden und Datenschutz' },
    'account.create': { title: 'Konto anlegen', submit: 'Einladungslink erstellen' },
    'account.update': { title: 'Konto bearbeiten' }
  },

  fields: {
    'account.create.account': 'Benutzername in der Form liga/name (optional)',
    'bonuses.from': 'Von Platz',
    'bonuses.minor_units': 'Betrag',
    'bonuses.to': 'Bis Platz',
    'desk.update.rules': 'Optionen',
    'rules.points': 'Punkte pro Spiel',
    'score.away': 'Tore Gast',
    'score.home': 'Tore Heim',
    'sponsor.accept.team': 'Gesponserte Mannschaft (für die ganze Staffel leer lassen)',
    'sponsor.create.team': 'Mannschaft (für die ganze Staffel leer lassen)',
    'team.merge.team': 'Mannschaft, die bestehen bleibt',
    'terms.from': 'Von Platz',
    'terms.minor_units': 'Betrag',
    'terms.to': 'Bis Platz',
    'text.strike.restore': 'Diesen Text wieder veröffentlichen',
    'text.strike.text': 'Text, genau wie veröffentlicht',
    'transfer.out.shirt_number': 'Spieler',
    'windows.from': 'Erster Tag in jedem Jahr (Monat-Tag, etwa 06-15)',
    'windows.to': 'Letzter Tag in jedem Jahr (Monat-Tag, etwa 08-31)',
    abandoned: 'Bei Spielabbruch',
    account: 'Benutzername',
    amount: 'Betrag',
    amount_per_season: 'Betrag pro Saison',
    audience: 'Wer die Liga sehen kann',
    award: 'Wertung',
    away: 'Gastmannschaft',
    balance: 'Anfangsbestand',
    bonuses: 'Platzierungsprämien',
    buys: 'Wir möchten einen Spieler der anderen Mannschaft verpflichten',
    cards: 'Karten und Sperren erfassen',
    contact: 'Telefon oder E-Mail',
    date: 'Datum',
    date_of_birth: 'Geburtsdatum',
    decider: 'Entscheidungsspiel, das nicht für die Tabelle zählt',
    disclosure: 'Datenschutz',
    draw: 'Unentschieden',
    duplicate: 'Doppelter Eintrag, der entfernt wird',
    end: 'Enddatum',
    extra_time: 'Nach Verlängerung',
    fee: 'Ablöse',
    ground: 'Sportplatz (falls nicht der der Heimmannschaft)',
    home: 'Heimmannschaft',
    how: 'Abschlusstabelle ermitteln',
    language: 'Sprache der E-Mails',
    league_name: 'Name der Staffel',
    line_ups: 'Vereine geben Aufstellungen ab',
    loss: 'Niederlage',
    mail: 'Adresse für die E-Mails der Liga',
    matches: 'Anzahl der Spiele',
    name: 'Name',
    new_shirt_number: 'Rückennummer in der neuen Mannschaft',
    number: 'Spiel',
    one_report_hours: 'Stunden, bis die Meldung eines Vereins allein gilt (0 für nie)',
    opened: 'Außerdem sichtbar',
    pitch: 'Spielfeld',
    play_offs: 'Mannschaften in den Play-offs (2, 4 oder 8)',
    player: 'Spieler',
    points: 'Punkte',
    points_per_game: 'Mannschaften nach Punkten pro Spiel ordnen',
    position: 'Position',
    postponed: 'Abgesetzt, noch ohne neuen Termin',
    promoted: 'Anzahl der Aufsteiger',
    reason: 'Grund',
    red_card_fine: 'Geldstrafe für eine Rote Karte',
    red_card_matches: 'Sperre nach einer Roten Karte, in Spielen',
    referees: 'Die Liga setzt Schiedsrichter an',
    conceded_walkovers_serve: 'Tritt eine Mannschaft nicht an, zählt das Spiel für ihre Sperren',
    suspension_scope: 'Sperren gelten',
    refuse_barred: 'Aufstellungen mit nicht spielberechtigten Spielern ablehnen',
    registration: 'Die Liga muss Spieler vor ihrem Einsatz freigeben',
    relegated: 'Anzahl der Absteiger',
    results_stand: 'Die Ergebnisse bleiben in der Wertung, die restlichen Spiele werden für die Gegner gewertet',
    results_stand_from:
      'Anteil der Spiele in Prozent, ab dem die Ergebnisse einer zurückgezogenen Mannschaft in der Wertung bleiben',
    role: 'Rolle',
    round: 'Spieltag',
    rules: 'Regeln',
    score: 'Ergebnis',
    shirt_number: 'Rückennummer',
    shootout_away: 'Elfmeterschießen: Gast',
    shootout_home: 'Elfmeterschießen: Heim',
    shootout_loss: 'Niederlage im Elfmeterschießen',
    shootout_win: 'Sieg im Elfmeterschießen',
    short_name: 'Kurzname',
    sponsor: 'Sponsor',
    sponsors: 'Sponsoren',
    squad_max: 'Maximale Kadergröße',
    squad_min: 'Minimale Kadergröße',
    stadium: 'Sportplatz',
    start: 'Startdatum',
    suspended: 'Gesperrt',
    team: 'Mannschaft',
    teams: 'Mannschaften',
    terms: 'Konditionen',
    tie_breaks: 'Kriterien bei Punktgleichheit (für den Standard leer lassen)',
    this_competition_only: 'Nur in diesem Wettbewerb',
    time: 'Anstoß',
    time_zone: 'Zeitzone, etwa Europe/Berlin',
    to_team: 'Neue Mannschaft (leer lassen, wenn außerhalb der Liga)',
    wage_minor_units: 'Wochengehalt',
    win: 'Sieg',
    windows: 'Wechselperioden',
    with: 'Andere Mannschaft (leer lassen, wenn außerhalb der Liga)',
    with_results: 'Auch die Ergebnisse entfernen',
    yellow_card_fine: 'Geldstrafe für eine Gelbe Karte',
    yellow_cards: 'Gelbe Karten bis zur Sperre für ein Spiel (0 für nie)'
  },

  choices: {
    ALL_COMPETITIONS: 'In allen Wettbewerben',
    RED_CARDS_IN_ALL: 'Rote Karten in allen Wettbewerben, Gelbe Karten je Wettbewerb',
    EACH_COMPETITION: 'Je Wettbewerb getrennt',
    AS_IT_STANDS: 'Nach aktuellem Stand',
    ON_POINTS_PER_GAME: 'Nach Punkten pro Spiel (Quotientenregel)',
    WITHOUT_RESULT: 'Keine Abschlusstabelle: kein Auf- und Abstieg',
    BY_FRONT: 'Die Konten der Liga sowie Besucher, wenn dieser Server öffentlich ist',
    OWN_ACCOUNTS: 'Nur die Konten der Liga',
    ALL_ACCOUNTS: 'Alle Konten auf diesem Server sowie Besucher, wenn er öffentlich ist',
    EVERYBODY: 'Alle',
    WAGES: 'Gehälter',
    DATES_OF_BIRTH: 'Geburtsdaten',
    FINANCES: 'Finanzen',
    TO_HOME: 'Für die Heimmannschaft',
    TO_AWAY: 'Für die Gastmannschaft',
    TO_NOBODY: 'Für keine Mannschaft: beide verlieren',
    STANDS: 'Der Spielstand wird gewertet',
    TO_BE_REPLAYED: 'Das Spiel wird wiederholt',
    ANNULLED: 'Das Spiel wird annulliert'
  }
};
