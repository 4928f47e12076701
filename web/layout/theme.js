// Light and dark colours: the system's, unless the visitor has chosen.
import { redraw } from '../components/data.js';

const systemDark = matchMedia('(prefers-color-scheme: dark)');
systemDark.addEventListener('change', () => redraw());

export const isDark = () =>
  (document.documentElement.dataset.theme ?? (systemDark.matches ? 'dark' : 'light')) === 'dark';

export function toggleTheme() {
  const chosen = isDark() ? 'light' : 'dark';
  document.documentElement.dataset.theme = chosen;
  try {
    localStorage.setItem('touchline.theme', chosen);
  } catch {
    // The choice then lasts until the page is loaded again.
  }
  dispatchEvent(new Event('touchline-theme'));
  redraw();
}
