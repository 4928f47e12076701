// Reads ahead everything that a referee or a club's official needs at their next matches, whichever
// page they have opened.
import { appointmentsIn, readMatches, teamsIn } from '../club/own_matches.js';
import { prepareForms } from '../club/prepare_forms.js';
import { hasOwnMatches, ownLeague } from '../club/roles.js';
import { read } from '../components/data.js';
import { readGrounds } from '../grounds.js';
import { isCup, readCup } from '../league_data.js';
import { catalogue, leagueOf, readRights } from '../office/catalogue.js';
import { keepReadingAhead } from './read_ahead.js';

function readComingMatches() {
  const pyramid = ownLeague();
  if (!hasOwnMatches(pyramid)) return;
  catalogue();
  readRights();
  const competitions = readMatches(pyramid).data?.competitions ?? [];
  prepareForms(teamsIn(competitions), appointmentsIn(competitions));
  for (const { list } of competitions) {
    const where = { league: list.league, season: list.season };
    read(leagueOf(where) + 'site');
    readGrounds(where);
    if (isCup(where)) readCup(where);
  }
}

keepReadingAhead(readComingMatches);
