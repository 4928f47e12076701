// A league whose divisions all play at one ground with three pitches, on Sundays in 2099.

/** The date of a Sunday, counted from 1 November 2099. */
export const sunday = week => new Date(Date.UTC(2099, 10, 1 + 7 * week)).toISOString().slice(0, 10);

export const pitches = ['Pitch 1', 'Pitch 2', 'Pitch 3'];

/**
 * Division N has the teams `homeN`, which plays at the Park, and `awayN`. They meet there on the
 * N-th of `slots`, and again late in the season.
 * @param {(method: string, path: string, body?: object) => Promise<any>} api
 * @param {string} key
 * @param {[week: number, pitch: string][]} slots
 */
export async function parkLeague(api, key, slots, kickOffs = ['10:30']) {
  const season = `/v1/pyramids/${key}/seasons/2099-00`;
  await api('POST', `/v1/pyramids/${key}/grounds`, {
    name: 'Park',
    pitches,
    teams: slots.map((_, i) => `home${i + 1}`)
  });
  for (const [i, [week, pitch]] of slots.entries()) {
    const [home, away] = [`home${i + 1}`, `away${i + 1}`];
    await api('POST', `/v1/leagues/${key}.${i + 1}/seasons/2099-00/fixtures`, {
      league_name: `Division ${i + 1}`,
      teams: [home, away].map(team => ({ team, name: team })),
      fixtures: [
        { home, away, date: sunday(week), time: '10:30', pitch },
        { home: away, away: home, date: sunday(20), time: '10:30' }
      ]
    });
  }
  const calendar = { start: sunday(0), end: sunday(20), days: [{ weekday: 7, kick_offs: kickOffs }] };
  await api('PUT', `${season}/calendar`, { calendar });
  return { key, season, ground: `/v1/pyramids/${key}/grounds/park` };
}

/**
 * The first match of each competition, as "week time pitch".
 * @param {{divisions: {list: {fixtures: any[]}}[]}} season
 */
export const slotsIn = season =>
  season.divisions.map(
    ({
      list: {
        fixtures: [x]
      }
    }) => [(Date.parse(x.date) - Date.parse(sunday(0))) / (7 * 86_400_000), x.time, x.pitch].join(' ').trim()
  );
