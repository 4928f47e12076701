// German texts of the Sponsors tab of the Money page.
import { many } from './grammar.js';

/** @typedef {typeof import('../../money/texts/money.js').texts} English */

/** @type {import('./translation.js').Translation<English>} */
export const money = {
  theLeague: 'die Liga',
  theSponsors: 'die Sponsoren',
  theBalances: 'die Kontostände',
  division: 'Staffel',
  balances: 'Kontostände',
  balancesHelp: 'Summen über alle Saisons. Wählen Sie eine Mannschaft, um ihre Kasse zu sehen.',
  columns: {
    team: 'Mannschaft',
    wages: 'Gehälter pro Woche',
    balance: 'Kontostand'
  },
  total: 'Summe',
  sponsors: 'Sponsoren',
  noSponsors: 'Diese Staffel hat keine Sponsoren.',
  addSponsor: 'Sponsor hinzufügen',
  edit: 'Bearbeiten',
  editSponsor: name => `${name} bearbeiten`,
  removeSponsor: 'Sponsor entfernen',
  confirmRemove: name => `${name} entfernen?`,
  saved: name => `${name} gespeichert.`,
  removed: name => `${name} entfernt.`,
  deal: (amount, team) => `${amount} pro Saison${team ? ' an ' + team : ', verteilt nach Endplatzierung'}`,
  until: date => `bis ${date}`,
  paid: (amount, seasons) => `${amount} in ${many(seasons, 'Saison', 'Saisons')} gezahlt`,
  proposed: amount => `Der Sponsor schlägt neue Konditionen vor: ${amount} pro Saison.`,
  reviewProposal: 'Vorschlag prüfen',
  bonuses: 'Platzierungsprämien',
  name: 'Name des Sponsors',
  team: 'Empfänger',
  wholeDivision: name => `Alle Mannschaften in ${name}, nach Endplatzierung`,
  amount: 'Betrag pro Saison',
  currency: 'Währung',
  start: 'Von (optional)',
  end: 'Bis (optional)',
  whenPaid: 'Der Betrag wird den Mannschaften am Saisonende gutgeschrieben.',
  transfers: 'Transfers',
  transfersHelp: 'Einen Transfer starten Sie auf der Seite einer Mannschaft unter „Transfers“.',
  window: (name, from, to) => `${name}: ${from} bis ${to}`,
  changeWindows: 'Wechselperioden ändern'
};
