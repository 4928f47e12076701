// Texts of the Money page.
import { translated } from '../../components/language.js';
import { many } from '../../texts/english_grammar.js';

export const texts = translated('money', {
  title: 'Money',
  theLeague: 'the league',
  theSponsors: 'the sponsors',
  theBalances: 'the balances',
  division: 'Division',
  balances: 'Balances',
  balancesHelp: 'Totals over all seasons. Select a team to see its ledger.',
  columns: { team: 'Team', fines: 'Fines', wages: 'Weekly wages', balance: 'Balance' },
  total: 'Total',
  fines: 'Issue a fine under Discipline',
  sponsors: 'Sponsors',
  noSponsors: 'This division has no sponsors.',
  addSponsor: 'Add sponsor',
  edit: 'Edit',
  editSponsor: name => `Edit ${name}`,
  removeSponsor: 'Remove sponsor',
  confirmRemove: name => `Remove ${name}?`,
  saved: name => `${name} saved.`,
  removed: name => `${name} removed.`,
  deal: (amount, team) =>
    `${amount} a season${team ? ' to ' + team : ', shared by final position'}`,
  until: date => `until ${date}`,
  paid: (amount, seasons) => `${amount} paid over ${many(seasons, 'season')}`,
  proposed: amount => `The sponsor proposes new terms: ${amount} a season.`,
  reviewProposal: 'Review the proposal',
  bonuses: 'Bonuses for final positions',
  name: 'Sponsor’s name',
  team: 'Paid to',
  wholeDivision: name => `All teams of ${name}, by final position`,
  amount: 'Amount per season',
  currency: 'Currency',
  start: 'From (optional)',
  end: 'Until (optional)',
  whenPaid: 'The amount is added to the teams’ balances when the season ends.',
  transfers: 'Transfers',
  transfersHelp: 'Start a transfer from the Transfers tab of a team’s page.',
  window: (name, from, to) => `${name}: ${from} to ${to}`,
  changeWindows: 'Change transfer windows'
});
