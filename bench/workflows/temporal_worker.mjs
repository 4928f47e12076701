// The worker for Temporal. The argument is the server's address.
import { copyFileSync } from 'node:fs';
import path from 'node:path';
import { installed, packages } from './peer.mjs';

const { DefaultLogger, NativeConnection, Runtime, Worker } = installed('@temporalio/worker');
Runtime.install({ logger: new DefaultLogger('ERROR') });

// The bundler looks for packages beside the workflow's file.
const workflowsPath = path.join(packages, 'temporal_workflow.mjs');
copyFileSync(new URL('temporal_workflow.mjs', import.meta.url), workflowsPath);

const worker = await Worker.create({
  connection: await NativeConnection.connect({ address: process.argv[2] }),
  taskQueue: 'steps',
  workflowsPath,
  activities: { increment: async value => value + 1 }
});
await worker.run();
