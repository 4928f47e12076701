// A league with two divisions, on a server that may call one receiver on loopback.
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { Secretary } from '../browser/secretary.mjs';
import { eventually } from '../cluster/real_cluster.mjs';
import { Receiver } from './webhook_receiver.mjs';

const divisions = {
  'en.1': ['Division One', 'Ash', 'Elm', 'Fir', 'Oak'],
  'en.2': ['<b>Two</b>', 'Bay', 'Yew']
};

export const pages = '/league/en.1/2026-27';

export class WebhookSite extends Secretary {
  receiver = new Receiver();

  /** @param {string} settings More lines for the section `front.webhooks`. */
  constructor(settings = '') {
    super();
    this.settings = settings;
  }

  async start() {
    await Promise.all([super.start(), this.receiver.start()]);
    for (const [league, [title, ...names]] of Object.entries(divisions)) {
      const teams = names.map(name => ({ team: name.toLowerCase(), name }));
      for (const team of teams) await this.api('POST', `/v1/leagues/${league}/teams`, team);
      const season = { league_name: title, teams, start: '2026-08-01', end: '2027-04-24' };
      await this.api('POST', `/v1/leagues/${league}/seasons/2026-27/fixtures`, season);
    }
    this.admin = await this.leagueAdministrator('en/sam');
    await this.restartWith([this.receiver.host]);
  }

  /** @param {string[]} hosts Those that the server may call. */
  async restartWith(hosts) {
    const file = path.join(this.front.folder, 'server.conf');
    writeFileSync(file, `front {\nwebhooks {\nhosts = ${JSON.stringify(hosts)}\n${this.settings}\n}\n}\n`);
    await this.front.kill();
    await this.front.start('--config', file);
  }

  async stop() {
    this.receiver.stop();
    await super.stop();
  }

  /** The phone of the league's administrator. */
  adminPhone(address) {
    return this.phone(pages + address, { holder: this.admin });
  }

  /** Makes a path of the receiver answer with a status. */
  answer(target, status) {
    this.receiver.handlers[target] = response => response.writeHead(status).end();
  }

  enterResult(league, number) {
    return this.api('POST', `/v1/leagues/${league}/seasons/2026-27/results`, { number, score: { home: 2, away: 1 } });
  }

  async webhooks() {
    return (await this.api('GET', '/v1/webhooks?tenant=en')).webhooks;
  }

  /** Waits until no webhook has changes left to send. */
  caughtUp() {
    return eventually(async () => (await this.webhooks()).every(x => Number(x.lag) === 0), 'every webhook has caught up');
  }
}
