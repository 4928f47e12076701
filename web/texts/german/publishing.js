// German texts of the choice of what visitors see of a competition.
import { listed } from './grammar.js';

/** @type {import('./translation.js').Translation<typeof import('../../publishing/texts/publishing.js').texts>} */
export const publishing = {
  title: 'Was Besucher sehen',
  help: 'Die Wahl gilt für Seiten, Kalender, Downloads und eingebettete Tabellen aller Saisons. Wer bei der Liga angemeldet ist, sieht alles.',
  field: 'Was Besucher sehen',
  fieldOf: name => `Was Besucher von ${name} sehen`,
  choices: {
    FIXTURES_AND_RESULTS: 'Alles',
    FIXTURES_ONLY: 'Nur den Spielplan',
    NOT_PUBLISHED: 'Nichts'
  },
  rule: 'Der englische Verband erlaubt nicht, Ergebnisse oder Tabellen der U7 bis U11 zu veröffentlichen.',
  prompt: 'Wählen Sie, was Besucher vom Kinderfußball sehen',
  stillPublished: names => `Die Ergebnisse sind noch nicht verborgen: ${listed(names)}.`,
  andMore: count => `${count} weitere`,
  hideResults: 'Nur den Spielplan veröffentlichen',
  review: 'Wettbewerbe einzeln prüfen'
};
