// German texts of the pages for club officials and referees.
import { scoreText } from '../../shared/words.js';
import { many, matches } from './grammar.js';

/** @type {import('./translation.js').Translation<typeof import('../../officials/texts/club.js').texts>} */
export const club = {
  theMatches: 'Ihre Spiele',
  toFixtures: 'Spielplan ansehen',
  cancel: 'Abbrechen',
  someoneElse: 'Jemand anderes',
  due: {
    title: 'Aufgaben',
    open: 'offen',
    kinds: {
      dispute: 'Strittiges Ergebnis',
      refereeDispute: 'Wartet auf die Liga',
      confirmation: 'Ergebnis bestätigen',
      result: 'Ergebnis melden',
      matchReport: 'Spielbericht offen',
      appointment: 'Ansetzung als Schiedsrichter'
    },
    nothing: 'Nichts zu tun',
    allDone: 'Alles erledigt. Ergebnisse, Anträge und Ansetzungen erscheinen hier, sobald Sie gefragt sind.',
    noRoles:
      'Sie haben in dieser Saison weder eine Mannschaft noch eine Ansetzung. Fragen Sie die Liga, falls das nicht stimmt.',
    toLeague: 'Zur Liga',
    more: count => `Mehr anzeigen (noch ${count})`,
    admin: 'Aufgaben der Ligaverwaltung',
    adminHelp: 'Ergebnisse, Anträge und Anmeldungen, über die die Liga entscheiden muss',
    recent: 'Letzte Ergebnisse und Anträge',
    pages: 'Ihre Seiten',
    clubHelp: 'Kader, Aufstellungen, frühere Ergebnisse und Platzsperren',
    refereeHelp: 'Alle Ihre Ansetzungen als Schiedsrichter'
  },
  club: {
    title: 'Mein Verein',
    teams: 'Ihre Mannschaften',
    due: 'Offene Ergebnismeldungen',
    last: 'Letztes Ergebnis',
    earlier: 'Frühere Ergebnisse',
    squad: 'Kader',
    fees: 'Gebühren und Geldstrafen',
    transfers: 'Transfers',
    results: 'Alle Spiele',
    people: 'Vereinsvertreter',
    notHere: 'Keine Mannschaft in dieser Saison',
    notHereHelp: 'Wählen Sie oben auf der Seite eine andere Saison oder fragen Sie die Liga.',
    notYours: 'Das ist keine Ihrer Mannschaften',
    notYoursHelp:
      'Melden Sie sich mit dem Konto der Mannschaft an oder bitten Sie die Liga, Ihnen die Mannschaft zuzuordnen.',
    toDue: 'Zu Ihren Aufgaben'
  },
  linked: {
    title: 'Aus Ihrem Link',
    done: 'Für dieses Spiel müssen Sie nichts mehr tun.',
    noMatch: 'Dieses Spiel steht nicht in Ihrem Spielplan',
    noMatchHelp: 'Es wurde vielleicht entfernt oder annulliert. Ihre anderen Spiele stehen unten.',
    noOffers: 'Es liegt kein Transferangebot vor. Es wurde angenommen, abgelehnt oder zurückgezogen.'
  },
  result: {
    goalMore: team => `Ein Tor mehr für ${team}`,
    goalLess: team => `Ein Tor weniger für ${team}`,
    report: score => `${scoreText(score)} melden`,
    confirm: score => `${scoreText(score)} bestätigen`,
    accept: score => `${scoreText(score)} übernehmen`,
    save: 'Änderungen speichern',
    entered: (match, score) => `${match}: Sie haben ${scoreText(score)} eingetragen.`,
    youSaid: score => `Sie haben ${scoreText(score)} gemeldet.`,
    differs:
      'Die beiden Meldungen weichen voneinander ab. Die Liga entscheidet, sofern kein Verein seine Meldung ändert.',
    disputed: 'Das Ergebnis wurde beanstandet. Die Liga entscheidet.',
    leagueDecides: 'Die Liga entscheidet.',
    standsAt: deadline => `Antworten Sie bis ${deadline} Uhr nicht, gilt dieses Ergebnis.`,
    waits: deadline =>
      deadline
        ? `Der andere Verein hat noch nichts gemeldet. Meldet er bis ${deadline} Uhr nichts, gilt Ihr Ergebnis.`
        : 'Der andere Verein hat noch nichts gemeldet.',
    wasDifferent: 'Anderes Ergebnis melden',
    change: 'Ergebnis ändern',
    dispute: 'Ergebnis beanstanden',
    addScorers: 'Torschützen eintragen',
    editScorers: 'Torschützen ändern',
    editCards: 'Karten ändern'
  },
  scorers: {
    of: team => `Torschützen: ${team}`,
    named: (named, goals) =>
      named > 0
        ? `${named} von ${many(goals, 'Tor', 'Toren')} zugeordnet.`
        : 'Optional. Tippen Sie für jedes Tor auf einen Spieler.',
    ownGoal: 'Eigentor',
    hidden: 'Name verborgen',
    penalty: 'Elfmeter',
    penaltyBy: name => `Elfmeter von ${name}`,
    remove: name => `Tor entfernen: ${name}`,
    name: 'Name des Torschützen',
    add: 'Torschützen hinzufügen',
    goal: (name, goal) => name + (goal.own_goal ? ' (Eigentor)' : goal.penalty ? ' (Elfmeter)' : ''),
    list: names => `Torschützen: ${names}`
  },
  cards: {
    title: 'Karten',
    own: count => (count > 0 ? `Karten Ihrer Spieler (${count})` : 'Karten Ihrer Spieler'),
    choose: 'Auswählen …',
    notInLineUp: name => `${name} (nicht in der Aufstellung)`,
    add: 'Karte hinzufügen',
    remove: name => `Karte für ${name} entfernen`,
    list: names => `Karten: ${names}`,
    kinds: { YELLOW: 'Gelb', SECOND_YELLOW: 'Gelb-Rot', RED: 'Rot' },
    fields: { side: 'Mannschaft', player: 'Spieler', kind: 'Karte', name: 'Name des Spielers' }
  },
  differences: {
    scorers: (team, club, referee) =>
      `Torschützen für ${team}: Der Schiedsrichter hat ${referee || 'niemanden'} genannt, ` +
      `der Verein ${club || 'niemanden'}. Die Angabe des Schiedsrichters hat Vorrang.`,
    cards: (team, cards) =>
      `${team} hat Karten gemeldet, die nicht im Spielbericht stehen und deshalb nicht zählen: ${cards}.`
  },
  referee: {
    title: 'Meine Spiele',
    of: match => `Spielleitung ${match}`,
    none: 'Keine Spiele',
    noneYet: 'Sie haben in dieser Saison keine Ansetzungen. Sobald die Liga Sie ansetzt, erscheinen die Spiele hier.',
    notAppointed: 'Sie sind für dieses Spiel nicht angesetzt',
    notAppointedHelp: 'Sie haben abgelehnt, oder die Liga hat die Ansetzung geändert. Sie müssen nichts tun.',
    accept: 'Ansetzung bestätigen',
    decline: 'Ablehnen',
    goOn: score => `Mit ${scoreText(score)} fortfahren`,
    report: 'Spielbericht',
    reported: 'Der Spielbericht liegt vor.',
    disputed: (own, saved) =>
      `Sie haben ${scoreText(own)} gemeldet. Das gespeicherte Ergebnis ist ${scoreText(saved)}. Die Liga entscheidet.`,
    overtaken: (own, saved) =>
      `Soeben wurde das Ergebnis ${scoreText(saved)} gespeichert. Wenn Sie Ihr ${scoreText(own)} senden, entscheidet die Liga.`,
    upheld: own => `Die Liga hat Ihre Meldung übernommen. Das Ergebnis ist ${scoreText(own)}.`,
    overruled: (own, saved) =>
      `Sie haben ${scoreText(own)} gemeldet. Die Liga hat entschieden: Das Ergebnis ist ${scoreText(saved)}.`,
    notSaved: own =>
      `Sie haben ${scoreText(own)} gemeldet, aber das Ergebnis konnte nicht gespeichert werden. Die Liga trägt es ein.`,
    text: 'Bemerkungen für die Liga (optional)',
    send: 'Spielbericht senden'
  },
  lineUp: {
    of: match => `Aufstellung: ${match}`,
    choose: team => `Spieler für ${team} auswählen`,
    noSquad: 'Ihr Kader hat noch keine Spieler.',
    toSquad: 'Kader bearbeiten',
    cupTied: team => `im Pokal festgespielt: für ${team} eingesetzt`,
    notRegistered: 'nicht angemeldet',
    save: count => `Aufstellung speichern (${count})`,
    saved: 'Aufstellung gespeichert.'
  },
  registrations: {
    title: 'Spieleranmeldungen',
    ask: count => `Anmeldung für ${count} Spieler beantragen`,
    states: { WANTED: 'wartet auf Freigabe', REGISTERED: 'angemeldet', REJECTED: 'abgelehnt' },
    rejected: team => `Abgelehnte Anmeldungen: ${team}`,
    rejectedHelp:
      'Diese Spieler sind nicht spielberechtigt. Korrigieren Sie ihre Angaben und beantragen Sie die Anmeldung erneut, oder melden Sie sie ab.',
    askAgain: 'Erneut beantragen'
  },
  suspensions: {
    title: 'Sperren',
    of: team => `Gesperrte Spieler: ${team}`,
    miss: (match, kickOff) => `Sie dürfen im Spiel ${match} (${kickOff}) nicht eingesetzt werden.`,
    left: (left, reason) => `für ${matches(left)} gesperrt${reason ? ': ' + reason : ''}`,
    none: 'Keiner Ihrer Spieler ist gesperrt. Frühere Sperren sind abgelaufen oder wurden aufgehoben.'
  },
  requests: {
    title: 'Anträge auf Spielverlegung',
    send: 'Antrag senden',
    sent: 'Ihr Antrag wurde gesendet. Auch die Liga sieht diese Terminkonflikte.',
    agree: 'Zustimmen',
    object: 'Widersprechen',
    decided: {
      GRANTED: 'Die Liga hat dem Antrag auf Verlegung zugestimmt.',
      DECLINED: 'Die Liga hat den Antrag auf Verlegung abgelehnt.'
    }
  },
  coming: {
    title: 'Nächste Spiele',
    none: 'Sie haben in dieser Saison keine Spiele mehr.',
    refereeing: 'Sie pfeifen',
    requested: 'Verlegung beantragt',
    proposeDate: 'Termin vorschlagen',
    proposeDateAgainst: team => `Termin vorschlagen für das Spiel gegen ${team}`,
    rearrange: 'Verlegen',
    rearrangeAgainst: team => `Spiel gegen ${team} verlegen`
  },
  closures: {
    title: 'Platzsperren',
    help: 'Tragen Sie ein, wann Ihr Sportplatz nicht zur Verfügung steht. Die Liga sieht diese Tage, wenn sie Spiele ansetzt oder verlegt.',
    from: 'Von',
    to: 'Bis (optional)',
    part: 'Gesperrt ist',
    wholeGround: 'Ganzer Sportplatz',
    add: 'Platzsperre hinzufügen',
    remove: date => `Platzsperre am ${date} entfernen`
  }
};
