import { section } from '../../texts/section.js';

export const texts = section('install', {
  title: 'Add to your home screen',
  benefit: 'Open the league with one tap, even without a signal.',
  install: 'Install app',
  steps: 'Open your browser’s menu and choose “Install app” or “Add to Home screen”.',
  iosSteps: 'In Safari, tap Share, then “Add to Home Screen”. If you have an account, sign in again in the app.'
});
