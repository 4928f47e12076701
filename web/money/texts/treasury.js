// Texts of the pages about club accounts.
import { translated } from '../../components/language.js';
import { many } from '../../texts/english_grammar.js';

export const texts = translated('treasury', {
  title: 'Money',
  theAccounts: 'the accounts',
  tabs: {
    clubs: 'Clubs',
    bank: 'Bank',
    fines: 'Fines',
    summary: 'Summary',
    details: 'Set-up',
    sponsors: 'Sponsors'
  },
  joined: 'Joined leagues have separate accounts until the next season starts. See also:',
  notOpened: 'Earlier fines may be missing from this page.',
  currency: 'Currency',
  showCurrency: 'Show the accounts in',
  totals: {
    balance: 'Owed',
    overdue: 'Overdue'
  },
  clubCount: count => many(count, 'club'),
  whoOwes: 'Who owes what',
  inCredit: 'In credit',
  nothingOwed: 'Nothing owed',
  overdueSince: (amount, date) => `${amount} overdue since ${date}`,
  dueOn: date => `Due ${date}`,
  remindedOn: date => `Reminded ${date}`,
  noTeams: 'No teams yet',
  noTeamsHelp: 'You can charge fees once the league has teams.',
  finesWaiting: count => `Review ${many(count, 'proposed fine')}`,
  detailsMissing: 'Add the league’s bank details, so that clubs know how to pay',
  close: 'Close',
  charge: 'Charge teams',
  entryFee: season => `Entry fee ${season}`,
  amountPerTeam: 'Amount per team',
  dueDate: 'Due date',
  description: 'Description',
  teams: 'Teams',
  allTeams: 'All teams',
  chooseTeams: 'Choose teams…',
  chargeCount: count => `Charge ${many(count, 'team')}`,
  charged: (count, amount) => `Charged ${many(count, 'team')} ${amount}${count === 1 ? '' : ' each'}.`,
  paymentFrom: club => `Record payment from ${club}`,
  record: {
    PAYMENT: 'Record payment',
    REFUND: 'Record refund',
    WRITE_OFF: 'Write off debt'
  },
  recorded: {
    PAYMENT: (amount, club) => `Recorded ${amount} from ${club}.`,
    REFUND: (amount, club) => `Recorded a refund of ${amount} to ${club}.`,
    WRITE_OFF: (amount, club) => `Wrote off ${amount} for ${club}.`
  },
  amount: 'Amount',
  date: 'Date',
  note: 'Note (optional)',
  reason: 'Reason',
  reasonHelp: 'Only the club and the league’s administrators see this.',
  clubSees: 'The club sees this on its statement.',
  club: 'Club',
  team: 'Team',
  issueFine: 'Issue fine',
  fined: (amount, club) => `${club} were fined ${amount}.`,
  reverse: 'Reverse entry',
  reverseDocument: number => `Reverse ${number}`,
  reverseHelp: 'This adds an opposite entry. Both stay on the statement.',
  wasReversed: number => `${number} was reversed.`,
  reversed: 'Reversed',
  remind: 'Remind clubs',
  remindOne: 'Send reminder',
  remindHelp:
    'The officials get an email with their club’s unpaid invoices and how to pay. If a club has no email address, an administrator can add one.',
  onlyOverdue: 'Only clubs with an overdue amount',
  remindCount: count => `Email ${many(count, 'club')}`,
  reminded: count => `Reminded ${many(count, 'club')}.`,
  statement: 'Statement',
  balance: 'Balance',
  total: 'Total',
  stillToPay: 'Still to pay',
  print: 'Print',
  back: 'Back to overview',
  toStatement: 'Back to statement',
  noClub: 'No club chosen',
  noClubHelp: 'Open a statement from a club’s page, or from Money.',
  noEntries: 'No entries yet',
  noEntriesHelp: 'Fees, fines and payments will be listed here.',
  documents: {
    invoice: 'Invoice',
    receipt: 'Receipt',
    credit: 'Credit note',
    refund: 'Refund',
    reversal: 'Reversal',
    adjustment: 'Adjustment'
  },
  howToPay: 'How to pay',
  askTreasurer: 'Ask the league’s treasurer for the bank details.',
  reference: 'Payment reference:',
  payOnline: 'Pay online',
  bank: {
    title: 'Import a bank statement',
    help: 'Download a CSV file from your online banking. You confirm each payment, and statements may overlap. The file is not stored.',
    file: 'Bank statement',
    reading: 'Reading the statement…',
    tooLarge: 'The file is larger than 1 MB. Download a shorter period.',
    outcomes: {
      UNMATCHED: 'No match. Choose a club, or leave it out',
      BY_REFERENCE: 'Matched by reference',
      BY_NAME: 'Matched by name',
      MORE_THAN_OWED: 'The club owes less. Tick it only if it is not recorded yet',
      OTHER_NAME: 'The name and reference disagree. Check the club, and tick it',
      BY_AMOUNT: 'Only the amount matches. Tick it if the club is right'
    },
    possiblyRecorded: number => `This may be ${number}. Tick it only if it is another payment`,
    noClub: 'No club',
    alreadyRecorded: count => `Already recorded: ${many(count, 'payment')}.`,
    nothingNew: 'The statement has no new payments.',
    record: count => `Record ${many(count, 'payment')}`,
    recorded: count => `Recorded ${many(count, 'payment')}.`,
    questions: {
      date_order: 'Order of dates',
      date_column: 'Column of dates',
      amount_column: 'Column of money paid in'
    },
    dateOrders: {
      dmy: 'Day, month, year',
      mdy: 'Month, day, year',
      ymd: 'Year, month, day'
    },
    readAgain: 'Read statement'
  },
  fines: {
    proposed: 'Proposed fines',
    dismiss: 'Dismiss',
    issueAll: count => `Issue all ${count} fines`,
    decided: {
      issue: count => `Issued ${many(count, 'fine')}.`,
      dismiss: count => `Dismissed ${many(count, 'fine')}.`
    },
    tariff: 'Tariff',
    theTariff: 'the tariff',
    help: 'Leave an amount empty for no fine. If the cause of a fine is undone, the fine is reversed.',
    competition: 'Competition',
    wholeLeague: 'Whole league',
    fields: {
      yellow_card_fine: 'Yellow card',
      red_card_fine: 'Red card',
      walkover_fine: 'Walkover',
      late_result_fine: 'Late result'
    },
    cardsOff: 'Fines for cards apply once an administrator turns on cards under Discipline.',
    days: 'Days to report a result',
    daysHelp: 'If a match then has no result, each team that has not reported is fined.',
    propose: 'Ask for approval before issuing a fine',
    save: 'Save tariff',
    saved: 'Saved. The tariff applies from now on.'
  },
  summary: {
    title: (from, to) => (from ? `Club accounts, ${from} to ${to}` : `Club accounts up to ${to}`),
    from: 'From',
    to: 'To',
    download: 'Download spreadsheet',
    league: 'Whole league',
    byClub: 'Totals by club',
    fields: {
      opening: 'Owed at start',
      carried: 'Brought forward',
      fees: 'Fees',
      fines: 'Fines',
      payments: 'Payments',
      refunds: 'Refunds',
      write_offs: 'Written off',
      closing: 'Owed at end'
    }
  },
  settings: {
    title: 'How clubs pay',
    bankDetails: 'Bank details',
    bankDetailsHelp: 'Account name, sort code and account number, or IBAN. Each club gets its own reference.',
    link: 'Payment link (optional)',
    linkHelp: 'From your payment provider. {reference} in the link becomes the club’s reference.',
    days: 'Days to pay',
    reminders: 'Remind overdue clubs',
    never: 'Only when I ask',
    every: days => `Every ${many(days, 'day')}`,
    noEmail: 'This server does not send email, so clubs cannot be reminded.',
    saved: 'Saved. Clubs see these details on their statements and invoices.',
    sponsors: 'Set up sponsors'
  }
});
