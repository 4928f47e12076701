// One server with a data directory, which can be replaced by a restored or an empty one.
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { RealFront } from '../../../support/front/real_front.mjs';
import { environmentForToday } from './clock.mjs';
import { endProcess, runCommand, unlimitedRequests } from './commands.mjs';

export class SingleServer {
  isCluster = false;
  #front = new RealFront('random');
  #folders = 0;

  constructor() {
    this.#front.environment = environmentForToday(this.#front.folder);
  }

  get base() {
    return this.#front.base;
  }

  start() {
    const configuration = path.join(this.#front.folder, 'front.conf');
    writeFileSync(configuration, `front { ${unlimitedRequests} }\n`);
    return this.#front.start('--config', configuration);
  }

  shutDown() {
    return endProcess(this.#front.child, 'SIGTERM');
  }

  run(...words) {
    return runCommand(this.#front.program, [...words, ...this.#front.commandOptions()], this.#front.environment);
  }

  /** A path at which nothing exists yet. */
  newFolder() {
    return path.join(this.#front.folder, `folder-${++this.#folders}`);
  }

  /** Later commands and starts use an empty data directory. */
  replaceData() {
    this.#front.data = this.newFolder();
  }

  /** What the server has logged. */
  log() {
    return this.#front.said;
  }

  stop() {
    return this.#front.stop();
  }
}
