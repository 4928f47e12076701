// German texts of the forms for notices, the privacy notice and the legal notice.

/** @typedef {typeof import('../../notices/admin/texts/notices.js').texts} English */

/** @type {import('./translation.js').Translation<English>} */
export const notices = {
  title: 'Mitteilungen',
  write: 'Mitteilung schreiben',
  noticeTitle: 'Titel',
  text: 'Text',
  textHelp: 'Lassen Sie zwischen Absätzen eine Leerzeile. Web- und E-Mail-Adressen werden zu Links.',
  onHomePage: 'Auf der Startseite anzeigen',
  email: 'Per E-Mail an alle Vereine senden',
  forEveryone: 'Alle, die die Liga sehen, können diese Mitteilung lesen. Nennen Sie keine persönlichen Daten.',
  forClubs: 'Nur angemeldete Vereine und Administratoren können diese Mitteilung lesen.',
  noMail: 'Dieser Server versendet keine E-Mails. Mitteilungen erscheinen deshalb nur auf der Startseite.',
  notEmailedAgain: 'Ihre Änderungen werden nicht per E-Mail versendet.',
  post: 'Mitteilung veröffentlichen',
  posted: 'Die Mitteilung steht auf der Startseite.',
  emailed: 'Die Mitteilung wird per E-Mail an alle Vereine gesendet.',
  postedAndEmailed: 'Die Mitteilung steht auf der Startseite und wird per E-Mail an alle Vereine gesendet.',
  saved: 'Ihre Änderungen an der Mitteilung wurden gespeichert.',
  wasEmailed: 'Per E-Mail gesendet',
  edit: 'Bearbeiten',
  editNotice: title => `${title} bearbeiten`,
  remove: 'Entfernen',
  removeNotice: title => `${title} entfernen`,
  removed: title => `„${title}“ wurde entfernt.`,
  undo: 'Rückgängig',
  restored: title => `„${title}“ wurde wiederhergestellt.`,
  none: 'Noch keine Mitteilungen',
  noneHelp: 'Informieren Sie Vereine und Fans über Platzsperren, Versammlungen oder Fristen.',
  legal: {
    title: 'Datenschutzerklärung und Impressum',
    theTexts: 'die Texte',
    help: 'Jeder Text wird unten auf den Seiten der Liga verlinkt. Alle können die Texte lesen, auch wenn die Liga privat ist. Lassen Sie einen Text leer, um seinen Link zu entfernen.',
    privacy_notice: 'Datenschutzerklärung',
    privacy_noticeHelp:
      'Geben Sie an, welche personenbezogenen Daten die Liga wozu und wie lange speichert und wer Auskunft gibt.',
    legal_notice: 'Impressum',
    legal_noticeHelp: 'Geben Sie an, wer für diese Seiten verantwortlich ist und wie man Kontakt aufnimmt.',
    save: 'Texte speichern',
    saved: 'Die Texte wurden gespeichert.'
  }
};
