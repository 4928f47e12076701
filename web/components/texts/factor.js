// Texts of two-step sign-in.
import { translated } from '../language.js';

export const texts = translated('factor', {
  title: 'Two-step sign-in',
  help: 'Protect your account with a code from an authenticator app, as well as your password.',
  setUp: 'Set up two-step sign-in',
  addToApp: 'Add this account to an authenticator app. If the app is on another device, type the key into it.',
  openApp: 'Open authenticator app',
  key: 'Key',
  appCode: 'Six-digit code from the app',
  signsOut: 'You will be signed out on your other devices.',
  turnOn: 'Turn on',
  turnOff: 'Turn off',
  busy: 'Checking…',
  cancel: 'Cancel',
  isOn: count => `Two-step sign-in is on. Unused recovery codes: ${count}.`,
  renew: 'To use another app or get new recovery codes, turn it off and set it up again.',
  keepCodes:
    'Two-step sign-in is on. Keep these recovery codes somewhere safe, away from your phone. Each lets you sign in once without the app. They are not shown again.',
  download: 'Download codes',
  kept: 'I have saved the codes',
  reset: 'Reset two-step sign-in',
  confirmReset: name =>
    `${name} will be signed out, and can then sign in with only a password. Check that the request came from them. Continue?`
});
