// One notice from a league's secretary.
import { article, el, p } from '../components/elements.js';
import { dates } from '../components/formats.js';
import { plainText } from '../shared/plain_text.js';

/**
 * @typedef {object} Notice
 * @property {number} notice
 * @property {string} title
 * @property {string} text
 * @property {boolean} on_home_page
 * @property {boolean} emailed
 * @property {string} posted_ms
 * @property {number} revision
 */

/**
 * @param {Notice} notice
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
