// One notice from a league's secretary.
import { article, el, p } from '../components/elements.js';
import { dates } from '../components/formats.js';
import { plainText } from '../shared/plain_text.js';

/**
 * @param {Api.Notice} notice
 * @param {'h2' | 'h3'} level Of its title.
 * @param {any[]} badges Shown beside its date.
 */
export const noticeView = (notice, level, ...badges) =>
  article(
    { class: 'league-notice', key: notice.notice },
    el(level, {}, notice.title),
    p({ class: 'day' }, dates('posted', { dateStyle: 'long' }).format(Number(notice.posted_ms)), ...badges),
    plainText(notice.text)
  );
