// Double bookings and closed dates, as the server reports them.
import { div, li, strong, ul } from '../components/elements.js';
import { phraseText } from '../components/phrases.js';
import { texts } from './texts/shared.js';

/**
 * Shows nothing when there are no clashes.
 * @param {{clashes?: {text: string, phrase?: string}[] | null}} properties `warnings` of an answer, or `clashes`.
 */
export function Warnings({ clashes }) {
  if (!clashes?.length) return null;
  return div(
    { class: 'warnings', role: 'status' },
    strong({}, texts.clashes(clashes.length)),
    ul({}, ...clashes.map((x, i) => li({ key: i }, phraseText(x.phrase, x.text))))
  );
}
