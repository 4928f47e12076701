// Reads ahead everything that a referee or a club's official needs at their next matches, whichever
// page they have opened.
import { appointmentsIn, teamsIn } from '../own_matches.js';
import { prepareForms } from '../prepare_forms.js';
import { hasOwnMatches, ownLeague } from '../roles.js';
import { read } from '../../components/data.js';
import { readGrounds } from '../../shared/grounds.js';
import { isCup, readCup } from '../../shared/league_data.js';
import { readMatches } from '../../signed_in/account_matches.js';
import { catalogue, leagueOf, readRights } from '../../signed_in/catalogue.js';
import { keepReadingAhead } from '../../offline/read_ahead.js';

function readComingMatches() {
  const pyramid = ownLeague();
  if (!hasOwnMatches(pyramid)) return;
  catalogue();
  readRights();
  const competitions = readMatches(pyramid).data?.competitions ?? [];
  prepareForms(teamsIn(competitions), appointmentsIn(competitions));
  for (const { list } of competitions) {
    const where = { league: list.league, season: list.season };
    read(`${leagueOf(where)}site`);
    readGrounds(where);
    if (isCup(where)) readCup(where);
  }
}

keepReadingAhead(readComingMatches);
