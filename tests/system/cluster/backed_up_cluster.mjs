// Three encrypted nodes that make scheduled backups in the folder "backups".
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { RealCluster } from '../../support/cluster/real_cluster.mjs';

export class BackedUpCluster extends RealCluster {
  /** `backup` has further lines for that section of the configuration. The other options are RealCluster's. */
  constructor({ backup, ...options }) {
    super({
      ...options,
      edit: text =>
        `${text.replace('partitions = 6', 'partitions = 6\nencryption { key-file = "storage.key" }')}
backup {\nfolder = "backups"\n${backup}\n}\n`
    });
  }

  start() {
    mkdirSync(path.join(this.folder, 'backups'));
    this.runAlone('key', 'create', 'storage.key');
    return super.start(3);
  }

  /** Runs a command that does not connect to the cluster. */
  runAlone(...words) {
    return execFileSync(this.program, words, { cwd: this.folder, encoding: 'utf8', maxBuffer: 2 ** 29 });
  }

  backupCount() {
    const logs = [1, 2, 3].map(id => readFileSync(path.join(this.folder, `node-${id}.log`), 'utf8'));
    return logs.join('').match(/backup \d+ has \d+ new records/gu)?.length ?? 0;
  }

  /** Verifies the backups, restores them to the folder "restored", and returns its export. */
  restoreAndExport() {
    this.runAlone('backup', 'verify', 'backups');
    this.runAlone('restore', 'backups', '--data-dir', 'restored');
    return this.runAlone('export', '-', '--data-dir', 'restored');
  }
}
