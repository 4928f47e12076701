// Requests to rearrange that a club has made, or is asked to reply to.
import { buttonRow, problem } from '../components/controls.js';
import { button, classes, h2, li, p, section, strong, ul } from '../components/elements.js';
import { aboutRequest, requestText } from '../signed_in/desk.js';
import { pairOf } from '../signed_in/matches.js';
import { refusal, send } from '../signed_in/outbox.js';
import { texts as office } from '../signed_in/texts/office.js';
import { leaguePath } from '../shared/route.js';
import { matchLine } from './match_heading.js';
import { texts } from './texts/club.js';

function requestRow(item) {
  const { key, where, names, team, match, request, reply } = item;
  const about = aboutRequest(where, request);
  const isOwn = request.team === team;
  const opponents = names.get(request.team === match.home ? match.away : match.home);
  const choice = (agrees, words) =>
    button(
      {
        type: 'button',
        class: classes('choice', agrees && 'good'),
        'aria-pressed': reply ? String(reply.agrees === agrees) : undefined,
        onClick: () =>
          send({
            method: 'POST',
            path: `${leaguePath(where)}requests/${request.request}/consent`,
            body: { team, agrees },
            about,
            label: `${pairOf(names, match)}: ${words}`,
            shown: { agrees }
          })
      },
      words
    );
  return li(
    { class: 'task', key },
    strong({}, pairOf(names, match)),
    matchLine(item),
    p(
      {},
      requestText(names, request),
      (isOwn || reply) && ` ${office.tasks.word(opponents, Boolean(reply), reply?.agrees, reply?.reason)}`,
      ` ${texts.result.leagueDecides}`
    ),
    problem(refusal(about)?.sentence),
    !isOwn && buttonRow(choice(true, texts.requests.agree), choice(false, texts.requests.object))
  );
}

/** @param {{requests: any[]}} properties As `requestsOf` gives them. */
export const RequestsCard = ({ requests }) =>
  requests.length > 0 &&
  section({ class: 'card tasks' }, h2({}, texts.requests.title), ul({}, ...requests.map(requestRow)));
