// Texts of the list of all people, a person's page, and erasure.
import { translated } from '../../components/language.js';
import english from '../../texts/english/signed_in/persons.json' with { type: 'json' };

export const texts = translated('signed_in/persons', english);
