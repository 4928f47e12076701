// The German texts of the pages for people who are signed in, by the name of their part.
import { calendar } from './calendar.js';
import { club } from './club.js';
import { committee } from './committee.js';
import { cups } from './cups.js';
import { discipline } from './discipline.js';
import { factor } from './factor.js';
import { entries } from './entries.js';
import { history } from './history.js';
import { imports } from './imports.js';
import { joining } from './joining.js';
import { matches } from './matches.js';
import { money } from './money.js';
import { treasury } from './treasury.js';
import { notices } from './notices.js';
import { office } from './office.js';
import { people } from './people.js';
import { persons } from './persons.js';
import { publishing } from './publishing.js';
import { quotas } from './quotas.js';
import { referees } from './referees.js';
import { registrations } from './registrations.js';
import { retention } from './retention.js';
import { rollover } from './rollover.js';
import { rules } from './rules.js';
import { settings } from './settings.js';
import { setup } from './setup.js';
import { shared } from './shared.js';
import { squads } from './squads.js';
import { teams } from './teams.js';
import { webhooks } from './webhooks.js';

export const parts = {
  calendar,
  club,
  committee,
  cups,
  discipline,
  factor,
  entries,
  history,
  imports,
  joining,
  matches,
  money,
  treasury,
  notices,
  office,
  people,
  persons,
  publishing,
  quotas,
  referees,
  registrations,
  retention,
  rollover,
  rules,
  settings,
  setup,
  shared,
  squads,
  teams,
  webhooks
};
