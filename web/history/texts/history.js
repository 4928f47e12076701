// Texts of the History page. The sentences of its entries come from the server.
import { translated } from '../../components/language.js';
import english from '../../texts/english/signed_in/history.json' with { type: 'json' };

export const texts = translated('signed_in/history', english);
