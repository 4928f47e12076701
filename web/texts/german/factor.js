// German texts of two-step sign-in.

/** @typedef {typeof import('../../components/texts/factor.js').texts} English */

/** @type {import('./translation.js').Translation<English>} */
export const factor = {
  title: 'Anmeldung in zwei Schritten',
  help: 'Schützen Sie Ihr Konto zusätzlich zum Passwort mit einem Code aus einer Authenticator-App.',
  setUp: 'Anmeldung in zwei Schritten einrichten',
  addToApp:
    'Fügen Sie dieses Konto einer Authenticator-App hinzu. Ist die App auf einem anderen Gerät, tippen Sie dort den Schlüssel ein.',
  openApp: 'Authenticator-App öffnen',
  key: 'Schlüssel',
  appCode: 'Sechsstelliger Code aus der App',
  signsOut: 'Sie werden auf Ihren anderen Geräten abgemeldet.',
  turnOn: 'Einschalten',
  turnOff: 'Ausschalten',
  busy: 'Wird geprüft …',
  cancel: 'Abbrechen',
  isOn: count => `Die Anmeldung in zwei Schritten ist eingeschaltet. Unbenutzte Wiederherstellungscodes: ${count}.`,
  renew: 'Für eine andere App oder neue Wiederherstellungscodes schalten Sie sie aus und richten sie neu ein.',
  keepCodes:
    'Die Anmeldung in zwei Schritten ist eingeschaltet. Bewahren Sie diese Wiederherstellungscodes sicher und getrennt von Ihrem Telefon auf. Mit jedem können Sie sich einmal ohne die App anmelden. Sie werden nicht noch einmal angezeigt.',
  download: 'Codes herunterladen',
  kept: 'Ich habe die Codes gesichert',
  reset: 'Anmeldung in zwei Schritten zurücksetzen',
  confirmReset: name =>
    `${name} wird abgemeldet und kann sich danach allein mit dem Passwort anmelden. Prüfen Sie, ob die Bitte wirklich von dieser Person kommt. Fortfahren?`
};
