// The names by which a generated form shows fields and choices.
import { texts as ruleTexts } from '../admin/texts/rules.js';
import { me } from '../office/catalogue.js';
import { texts } from '../office/texts.js';

export const nameOfField = (name, message = '', group = '') =>
  texts.fields[`${group}.${name}`] ??
  texts.fields[`${message}.${name}`] ??
  texts.fields[name] ??
  name;

export const nameOfChoice = name =>
  texts.choices[name] ?? texts.roles[name] ?? ruleTexts.tieBreaks[name] ?? name;

/** Leagues do not use the role MEMBER, and only an operator can make another. */
export const isGiven = choice =>
  choice !== 'MEMBER' && (choice !== 'OPERATOR' || me()?.role === 'OPERATOR');
