// The OCI image, unpacked by umoci. It runs with crun, or as a sealed root on a machine where crun does not work.
import { execFileSync, spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { packImage, untar, version } from './packed.mjs';
import { SealedRoot, work } from './sealed_root.mjs';

export class UnpackedImage extends SealedRoot {
  constructor() {
    const tar = packImage(work);
    const bundle = path.join(work, 'bundle');
    const image = `${untar(tar, path.join(work, 'layout'))}:localhost/touchline:${version}`;
    execFileSync('umoci', ['unpack', '--image', image, bundle]);
    const spec = JSON.parse(fs.readFileSync(path.join(bundle, 'config.json')));
    const { user, cwd, env, args } = spec.process;
    const defaults = { user: `${user.uid}:${user.gid}`, cwd, env: Object.fromEntries(env.map(x => x.split('='))) };
    super(path.join(bundle, 'rootfs'), defaults);
    Object.assign(this, { tar, spec, defaultCommand: args });

    const [crun, ...words] = this.crunCommand(['touchline', '--version']);
    const tried = spawnSync(crun, words);
    this.hasCrun = tried.status === 0;
    console.log(this.hasCrun ? 'Using crun.' : `Using a chroot, because crun fails: ${tried.error ?? tried.stderr}`);
  }

  /** A new volume, which has the owner and mode of its mount point, as an engine would create it. */
  newVolume(target) {
    const folder = fs.mkdtempSync(path.join(work, 'volume-'));
    execFileSync('cp', ['-aT', this.file(target), folder]);
    return folder;
  }

  command(words, options) {
    return this.hasCrun ? this.crunCommand(words, options) : super.command(words, options);
  }

  /** The container has no capabilities, and shares the test's network. */
  crunCommand(args, options) {
    const { user, cwd, env, volumes } = this.withDefaults(options);
    const [uid, gid] = user.split(':').map(Number);
    const spec = structuredClone(this.spec);
    Object.assign(spec.process, { args, cwd, user: { uid, gid }, terminal: false, capabilities: {}, rlimits: [] });
    spec.process.env = Object.entries(env).map(x => x.join('='));
    spec.root = { path: this.folder, readonly: true };
    spec.mounts = spec.mounts.filter(x => ['/proc', '/dev'].includes(x.destination));
    for (const [destination, source] of Object.entries(volumes))
      spec.mounts.push({ destination, source, type: 'bind', options: ['bind'] });
    spec.linux = { namespaces: spec.linux.namespaces.filter(x => x.type !== 'network') };
    const bundle = fs.mkdtempSync(path.join(work, 'container-'));
    fs.writeFileSync(path.join(bundle, 'config.json'), JSON.stringify(spec));
    return ['crun', '--root', bundle, '--cgroup-manager=disabled', 'run', '--bundle', bundle, 'touchline'];
  }
}
