// A league's privacy notice or legal notice. Everyone can read them, also in a private league.
import { read } from '../components/data.js';
import { div } from '../components/elements.js';
import { empty, heading, instead, linkButton } from '../components/pieces.js';
import { to } from '../shared/route.js';
import { plainText } from '../shared/plain_text.js';
import { texts } from './texts/notices.js';

/** @param {{where: import('../shared/route.js').Where}} properties The area is "privacy" or "legal". */
export function LegalPage({ where }) {
  const source = read(`/v1/pyramids/${encodeURIComponent(where.pyramid)}/legal`);
  const text = source.data?.[where.area + '_notice'];
  const toHome = linkButton(texts.toLeague, to('league', where.pyramid));
  return div(
    { class: 'middle' },
    heading(texts[where.area]),
    instead(source, texts.theText) ??
      (text
        ? [div({ class: 'card' }, plainText(text)), toHome]
        : empty(texts.unpublished, texts.unpublishedHelp, toHome))
  );
}
