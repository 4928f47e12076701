// A league's notices, newest first, with a button for older ones.
import { action } from '../components/controls.js';
import { read } from '../components/data.js';
import { Component, div } from '../components/elements.js';
import { badge, instead } from '../components/pieces.js';
import { noticeView } from './notice.js';
import { readPages } from '../shared/paged_read.js';
import { texts } from './texts/notices.js';

/**
 * @param {string} pyramid
 * @param {boolean} isForClubs Includes the notices that are not public.
 * @param {number} [before]
 */
export const readNotices = (pyramid, isForClubs, before = 0) =>
  read(`/v1/pyramids/${encodeURIComponent(pyramid)}/${isForClubs ? 'club-notices' : 'notices'}?before=${before}`);

/**
 * @param {Api.Notice} notice
 * @param {any[]} badges
 */
export const fullNotice = (notice, ...badges) =>
  noticeView(notice, 'h2', ' ', !notice.on_home_page && badge(texts.clubsOnly), ...badges);

/**
 * Properties: `pyramid`; `isForClubs`; `none`, which is shown if there are no notices; and
 * optionally `draw(notice)`.
 */
export class NoticeList extends Component {
  constructor(properties) {
    super(properties);
    this.state = { pageCount: 1 };
  }

  render({ pyramid, isForClubs, none, draw = fullNotice }, { pageCount }) {
    const { pages, waiting, hasMore } = readPages(x => readNotices(pyramid, isForClubs, x), pageCount);
    const all = pages.flatMap(x => x.notices);
    return div(
      {},
      all.map(x => div({ class: 'card', key: x.notice }, draw(x))),
      !hasMore && all.length === 0 && none,
      waiting && instead(waiting, texts.theNotices, 4),
      hasMore && pages.length > 0 && action(texts.older, () => this.setState({ pageCount: pageCount + 1 }))
    );
  }
}
