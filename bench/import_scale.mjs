// The processor time and peak memory of an import's preview, for generated files of each format at
// sizes in steps of two. Both should stay level per row. Needs Linux.
//
//   node bench/import_scale.mjs [ROWS [PROGRAM]]   ROWS is the largest size (default: the limit)
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

const rowLimit = 40000;
const steps = 5;
const teams = 20;
const largest = Number(process.argv[2] ?? rowLimit);
const program = process.argv[3] ?? fileURLToPath(new URL('../build/touchline', import.meta.url));

/** Match `index` of a league with one double round robin a year. */
function matchOf(index) {
  const [ties, rounds] = [teams / 2, teams - 1];
  const tie = index % ties;
  const round = Math.floor(index / ties) % (2 * rounds);
  const year = 1900 + Math.floor(index / (teams * rounds));
  const pair = [(round + tie) % rounds, tie ? (round + rounds - tie) % rounds : rounds];
  const [home, away] = (round < rounds ? pair : pair.reverse()).map(x => `Club ${x + 1}`);
  const date = new Date(Date.UTC(year, 2, 1 + 7 * round)).toISOString().slice(0, 10);
  return { date, home, away, goals: [index % 4, index % 3] };
}

const formats = {
  csv: matches => [
    'Date,Home,Away,Score',
    ...matches.map(x => [x.date, x.home, x.away, x.goals.join('-')].join())
  ],
  json: matches => [
    JSON.stringify({
      matches: matches.map(x => ({
        date: x.date,
        team1: x.home,
        team2: x.away,
        score: { ft: x.goals }
      }))
    })
  ],
  txt: matches => [
    '= Scale League',
    ...matches.flatMap((x, i) => [
      ...(x.date === matches[i - 1]?.date ? [] : [`[${x.date}]`]),
      `  ${x.home}  ${x.goals.join('-')}  ${x.away}`
    ])
  ],
  ics: matches => [
    'BEGIN:VCALENDAR',
    ...matches.flatMap(x => [
      'BEGIN:VEVENT',
      `DTSTART:${x.date.replaceAll('-', '')}T150000`,
      `SUMMARY:${x.home} ${x.goals.join('-')} ${x.away}`,
      'END:VEVENT'
    ]),
    'END:VCALENDAR'
  ]
};

/** Previews `file`, and returns the seconds and KiB that it took. Throws unless all are read. */
async function preview(file, count) {
  const options = ['--preview', '--name', 'Scale League', '--data-dir', `${file}.data`];
  const child = spawn(program, ['season', 'import', file, ...options], {
    stdio: ['ignore', 'pipe', 'inherit']
  });
  const proc = (id, name) => fs.readFileSync(`/proc/${id}/${name}`, 'utf8');
  // Fields 16 and 17 are the user and system time of ended children, in hundredths of a second.
  const childSeconds = () => {
    const fields = proc('self', 'stat').split(') ').at(-1).split(' ');
    return (Number(fields[13]) + Number(fields[14])) / 100;
  };
  const before = childSeconds();
  let [kib, output] = [0, ''];
  const sampler = setInterval(() => {
    kib = Number(proc(child.pid, 'status').match(/VmHWM:\s*(\d+)/)?.[1] ?? kib);
  }, 5);
  child.on('exit', () => clearInterval(sampler));
  child.stdout.on('data', x => (output += x));
  await once(child, 'close');
  if (!output.includes(` ${count} to import`)) throw new Error(`${file} was not read in full.`);
  return { seconds: childSeconds() - before, kib };
}

const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'import-scale-'));
const print = (...cells) => console.log(cells.map(x => String(x).padStart(10)).join(''));
try {
  print('Format', 'Rows', 'Seconds', 'MiB', 'µs a row', 'KiB a row');
  for (const [format, linesOf] of Object.entries(formats))
    for (let step = steps - 1; step >= 0; --step) {
      const rows = largest >> step;
      // One row is left for the headings.
      const matches = Array.from({ length: rows - 1 }, (_, i) => matchOf(i));
      const file = path.join(folder, `${rows}.${format}`);
      fs.writeFileSync(file, linesOf(matches).join('\n'));
      const { seconds, kib } = await preview(file, matches.length);
      const perRow = [((seconds * 1e6) / rows).toFixed(), (kib / rows).toFixed(1)];
      print(format, rows, seconds.toFixed(2), (kib / 1024).toFixed(), ...perRow);
    }
} finally {
  fs.rmSync(folder, { recursive: true });
}
