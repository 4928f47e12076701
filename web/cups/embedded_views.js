// A cup within another website: its bracket, its groups, or a tournament's schedule.
import { el } from '../components/elements.js';
import { Bracket } from './bracket.js';
import { AllGroups } from './groups.js';
import { Schedule } from './schedule.js';
import './style.js';

/** @param {{cup: Api.Cup, view: string, team: string | null}} properties `view` ends the address. */
export const CupView = ({ cup, view, team }) =>
  el(view === 'fixtures' ? Schedule : view === 'groups' ? AllGroups : Bracket, { cup, team });
