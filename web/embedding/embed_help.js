// One line of HTML with which a club has the table, or its matches, on its own site.
import { code, details, p, summary } from '../components/elements.js';
import { texts as words } from './texts/embed.js';

/** `path` is behind the league: "table", "bracket", "groups" or "fixtures?team=ash-rovers". */
export function EmbedHelp({ where, path, title }) {
  const address = `${location.origin}/embed/${encodeURIComponent(where.league)}/${path}`;
  return details(
    { class: 'card embed-help' },
    summary({}, words[path.split('?')[0]]),
    p({ class: 'quiet' }, words.help),
    p({}, code({ class: 'address' }, `<iframe src="${address}" title="${title}" width="100%" height="640"></iframe>`))
  );
}
