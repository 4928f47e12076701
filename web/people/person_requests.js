// Requests about people. They read a whole league, so they are made on demand, and never saved offline.
import { Component } from '../components/elements.js';
import { pyramidFor, pyramidPath } from '../shared/league_data.js';
import { askAboutPeople } from '../signed_in/person_decisions.js';
import { pyramidOf, toLeague } from '../shared/route.js';

export const personPath = (where, id) => /** @type {const} */ (`${pyramidPath(where)}people/${encodeURIComponent(id)}`);

export const personAddress = (where, id, ...more) => toLeague(where, 'people', 'everyone', id, ...more);

/** The page of a player in the division `where`, which may belong to a league that has joined another. */
export function playerAddress(where, key) {
  const own = pyramidOf(where.league);
  return personAddress(where, own === pyramidFor(where) ? key : `${own}~${key}`);
}

/** A component whose state has a `source`, as `instead` takes it. */
export class Loading extends Component {
  /** Resolves to whether it succeeded. Only the latest request is shown. */
  async load(path, body) {
    const request = (this.request = askAboutPeople(path, body));
    const { ok, status, body: data } = await request;
    if (request === this.request)
      this.setState({ source: ok ? { data } : { problem: { status, sentence: data.detail } } });
    return ok;
  }
}
