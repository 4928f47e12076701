// All of a league's notices. Its clubs also see those that are not public, and its administrators
// can write them here.
import { holder } from '../components/account.js';
import { read } from '../components/data.js';
import { div, el } from '../components/elements.js';
import { empty, heading, instead, linkButton } from '../components/pieces.js';
import { adminPart, loadingPage } from '../shared/lazy.js';
import { to } from '../shared/route.js';
import { NoticeList, readNotices } from './notice_list.js';
import { texts } from './texts/notices.js';

const NoticeBoard = adminPart('NoticeBoard');

/** @param {{where: import('../shared/route.js').Where, office: any}} properties */
export function NoticesPage({ where, office }) {
  const league = read(`/v1/pyramids/${encodeURIComponent(where.pyramid)}/league`);
  const who = office?.me();
  if (league.problem && league.problem.status !== 404)
    return div({}, heading(texts.title), instead(league, texts.theNotices));
  if ((!league.data && !league.problem) || (holder() && !who)) return loadingPage();
  // A league that has joined another shares its notices.
  const pyramid = league.data?.joined_to || where.pyramid;
  if (office?.isOfficial(who, pyramid)) return el(NoticeBoard, { pyramid });
  const isForClubs = who?.role === 'TEAM_OWNER' && readNotices(pyramid, true).problem?.status !== 403;
  const none = empty(texts.none, texts.noneHelp, linkButton(texts.toLeague, to('league', pyramid)));
  return div({ class: 'middle' }, heading(texts.title), el(NoticeList, { pyramid, isForClubs, none }));
}
