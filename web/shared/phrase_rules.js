// How the league's page shows the server's sentences: with names for keys, and without machinery.
import { loadedData, redraw } from '../components/data.js';
import { setPhraseRules } from '../components/phrases.js';
import { isolated } from './text_direction.js';
import { day } from './words.js';

/**
 * The first name that `nameIn` finds in an object of `data`, at any depth.
 * @param {any} data
 * @param {(object: any) => string | false | undefined} nameIn
 * @returns {string | undefined}
 */
function search(data, nameIn) {
  if (typeof data !== 'object' || data === null) return undefined;
  let name = nameIn(data) || undefined;
  for (const part of Object.values(data)) name ??= search(part, nameIn);
  return name;
}

/**
 * Looks a key up in what the page has loaded. An unknown key is shown as it is.
 * @param {(object: any, key: string) => string | false | undefined} nameIn
 * @returns {(key: string) => string}
 */
const nameBy = nameIn => key => isolated(search(loadedData(), x => nameIn(x, key)) ?? key);

setPhraseRules({
  onLoaded: () => redraw(),
  kinds: {
    '': isolated,
    // Advice for users of the API and the command line, such as the name of a field.
    api: () => '',
    date: day,
    team: nameBy((x, key) => x.team === key && !x.player && !x.account && x.name),
    division: nameBy((x, key) => x.league === key && (x.league_name || (x.seasons && x.name))),
    league: nameBy((x, key) => x.pyramid === key && x.pyramid_name),
    club: nameBy((x, key) => x.club === key && x.teams && x.name),
    ground: nameBy((x, key) => x.ground_id === key && x.pitches && x.name)
  },
  general: [
    {
      code: 'error.no-permission',
      pattern: 'You do not have permission to do this. Ask a league administrator for help.',
      replaces: ['permission.out-of-scope', 'permission.wrong-role', 'permission.no-role']
    },
    { code: 'error.overloaded', pattern: 'The server is busy. Try again in a few seconds.' },
    { code: 'error.unavailable', pattern: 'The server is not available. Try again shortly.' },
    {
      code: 'error.deadline-exceeded',
      pattern: 'The server took too long to answer. Try again shortly.'
    },
    {
      code: 'error.disk-full',
      pattern: 'The server has run out of disk space. Tell the person who runs it.'
    },
    {
      code: 'error.damaged',
      pattern: 'Some stored data is damaged. Tell the person who runs the server.'
    },
    {
      code: 'error.storage-failed',
      pattern: 'The server could not read or save its data. Tell the person who runs it.'
    },
    {
      code: 'error.handler-failed',
      pattern: 'Something went wrong on the server. Tell the person who runs it.'
    }
  ]
});
