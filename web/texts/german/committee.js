// German texts of the committee roles.

/** @typedef {typeof import('../../signed_in/texts/committee.js').texts} English */

/** @type {import('./translation.js').Translation<English>} */
export const committee = {
  title: 'Vorstand',
  treasurer: 'Kassenwart',
  secretary: 'Staffelleiter',
  secretaryFor: names => `Staffelleiter für ${names}`,
  treasurerHelp: 'Verwaltet Gebühren, Geldstrafen und Zahlungen. Diese Rolle gibt keinen Zugriff auf Spielerdaten.',
  secretaryHelp: 'Verwaltet Ergebnisse, Spielplan, Schiedsrichter und Strafen in den gewählten Wettbewerben.',
  help: 'Geben Sie einem Kassenwart oder Staffelleiter Zugriff auf den eigenen Aufgabenbereich.',
  inviteTreasurer: 'Kassenwart einladen',
  inviteSecretary: 'Staffelleiter einladen',
  change: 'Vorstandsrolle ändern',
  chooseOne: 'Wählen Sie mindestens einen Wettbewerb.',
  becomesViewer:
    'Ohne Vorstandsrolle ist dieses Konto ein Leser und sieht die Namen der Spieler. Sperren Sie es, um den Zugriff zu beenden.'
};
