// German texts of a season's calendar and its scheduling rules.

/** @typedef {typeof import('../../calendar/texts/calendar.js').texts} English */

/** @type {import('./translation.js').Translation<English>} */
export const calendar = {
  title: 'Rahmenterminplan',
  theCalendar: 'den Rahmenterminplan',
  help: 'Diese Termine und Regeln gelten, wenn Sie einen Spielplan entwerfen oder Spiele verlegen. Durch das Speichern wird kein Spiel verlegt.',
  proposed: 'Für diese Saison ist noch kein Rahmenterminplan gespeichert. Diese Termine stammen aus dem Spielplan.',
  saved: 'Rahmenterminplan gespeichert.',
  start: 'Erster Termin',
  end: 'Letzter Termin',
  day: 'Regelspieltag',
  kickOff: 'Anstoß',
  otherKickOff: 'Weitere Anstoßzeit',
  addKickOff: 'Anstoßzeit hinzufügen',
  addDay: 'Regelspieltag hinzufügen',
  breaks: 'Spielpausen',
  addBreak: 'Spielpause hinzufügen',
  cupDates: 'Pokaltermine',
  cupDatesHelp: 'An diesen Terminen werden keine Ligaspiele angesetzt. Ein neuer Pokal nutzt sie für seine Runden.',
  addCupDate: 'Pokaltermin hinzufügen',
  winterBreak: 'Weihnachtspause',
  from: 'Von',
  to: 'Bis (optional)',
  reason: 'Grund (optional)',
  addDates: 'Zeitraum hinzufügen',
  theseDates: 'Zeitraum',
  more: 'Spiele unter der Woche und weitere Optionen',
  midweek: 'Unter der Woche',
  midweekHelp: 'Wird nur genutzt, wenn die Regelspieltage nicht ausreichen.',
  addMidweek: 'Tag unter der Woche hinzufügen',
  ownDays: name => `${name} spielt an anderen Tagen`,
  minutes: 'Platzbelegung pro Spiel, in Minuten',
  rules: count => (count ? `Spielplanregeln (${count})` : 'Spielplanregeln'),
  addRule: 'Regel hinzufügen',
  rule: number => `Regel ${number}`,
  ruleKind: 'Art der Regel',
  kinds: {
    TEAM_UNAVAILABLE: 'Mannschaften können an bestimmten Tagen nicht spielen',
    NOT_AT_HOME: 'Mannschaften können an bestimmten Tagen nicht zu Hause spielen',
    AT_HOME: 'Mannschaften müssen an bestimmten Tagen zu Hause spielen',
    ALTERNATE_AT_HOME: 'Mannschaften haben nie gleichzeitig ein Heimspiel',
    MATCH_ON: 'Ein Spiel findet an einem festen Termin statt',
    HOME_DAY: 'Mannschaften haben einen eigenen Heimspieltag'
  },
  homeTeam: 'Heimmannschaft',
  awayTeam: 'Gastmannschaft',
  choose: 'Auswählen …',
  preference: 'Nur wenn möglich',
  removeRule: 'Diese Regel entfernen'
};
