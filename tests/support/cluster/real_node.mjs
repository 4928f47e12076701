// A cluster of one node, which is how a packaged server runs. It takes the place of a RealFront.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { RealFront } from '../front/real_front.mjs';
import { machine } from '../machine.mjs';

export class RealNode extends RealFront {
  configuration = path.join(this.folder, 'node.conf');
  /** More lines for the section `touchline`. */
  settings = '';

  /** Understands `--config FILE`, for a file without the sections `cluster` and `touchline`. */
  async serverWords([option, file]) {
    assert.ok([undefined, '--config'].includes(option), `a node has no option ${option}`);
    this.nodePort ??= (await machine.freePorts(1, 0))[0];
    const given = file ? readFileSync(file, 'utf8') : '';
    const section = /^front \{/m;
    const withGateway = section.test(given) ? given : `${given}\nfront {\n}`;
    writeFileSync(
      this.configuration,
      `cluster {
  name = "single"
  nodes = [{ id = 1, host = "127.0.0.1", port = ${this.nodePort}, data-directory = "${this.data}" }]
}
touchline {
  partitions = 2
  ${this.settings}
}
${withGateway.replace(section, `front {\nlisten = "127.0.0.1:${this.port}"\n`)}
`
    );
    return ['node', '--config', this.configuration];
  }

  /** Until its first start, the directory is a standalone one, which the node then adopts. */
  commandOptions() {
    return this.child ? ['--config', this.configuration] : super.commandOptions();
  }
}
