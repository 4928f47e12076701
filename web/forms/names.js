// The names by which a generated form shows fields and choices.
import { texts as ruleTexts } from '../rules/texts/rules.js';
import { me } from '../signed_in/catalogue.js';
import { texts } from '../signed_in/texts/office.js';

export const nameOfField = (name, message = '', group = '') =>
  texts.fields[`${group}.${name}`] ?? texts.fields[`${message}.${name}`] ?? texts.fields[name] ?? name;

export const nameOfChoice = name => texts.choices[name] ?? texts.roles[name] ?? ruleTexts.tieBreaks[name] ?? name;

/** Leagues do not use the role MEMBER, and only an operator can make another. */
export const isGiven = choice => choice !== 'MEMBER' && (choice !== 'OPERATOR' || me()?.role === 'OPERATOR');
