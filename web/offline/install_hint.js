// How to put the page on a phone's home screen.
import { isInstalled } from '../components/account.js';
import { action } from '../components/controls.js';
import { p } from '../components/elements.js';
import { card } from '../components/pieces.js';
import { texts } from './texts/install.js';
import { canInstall, install, isIos } from './installation.js';
import { hasWorkers } from './worker.js';

export function InstallHint() {
  if (isInstalled() || !hasWorkers) return null;
  return card(
    texts.title,
    p({}, texts.benefit),
    canInstall() ? action(texts.install, install) : p({ class: 'quiet' }, isIos() ? texts.iosSteps : texts.steps)
  );
}
