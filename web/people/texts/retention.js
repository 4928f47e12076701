// Texts about erasing people who have left.
import { translated } from '../../components/language.js';
import { many } from '../../texts/english_grammar.js';

export const texts = translated('retention', {
  theSetting: 'the retention period',
  help: 'Touchline can erase the names, dates of birth and contact details of people who have left the league. Results and tables stay as they are.',
  period: 'Keep personal data after someone leaves',
  periodHelp: 'You get 30 days’ notice before anyone is erased. Erasure cannot be undone.',
  forEver: 'For ever',
  months: count => many(count, 'month'),
  years: count => many(count, 'year'),
  savedOff: 'Saved. Nobody will be erased automatically.',
  savedOn: period => `Saved. People will be erased ${period} after they leave.`,
  due: 'Due to be erased',
  dueHelp: 'Anyone who returns to the league before their date is not erased.',
  checking: 'Checking who has left…',
  nobodyDue: 'Nobody is due to be erased in the next 30 days.',
  waiting: count => `${many(count, 'more person', 'more people')} will be listed once these have been erased.`,
  dates: (left, erased) => `Left on ${left}. Will be erased after ${erased}.`,
  erasing: 'Being erased now.',
  keep: 'Keep for a year',
  kept: 'Kept for longer',
  keptUntil: date => `Kept until ${date}.`,
  stopKeeping: 'Stop keeping',
  alreadyErased: 'Already erased',
  showMore: count => `Show more (${count} left)`,
  task: count => `${many(count, 'person is', 'people are')} due to be erased`,
  taskHelp: date => `They have left the league. Erasure starts after ${date}.`,
  viewList: 'View list'
});
