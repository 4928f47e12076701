// The three-step workflow for Temporal.
import { proxyActivities } from '@temporalio/workflow';

const { increment } = proxyActivities({ startToCloseTimeout: '30s' });

export async function steps(value) {
  for (let step = 0; step < 3; ++step) value = await increment(value);
  return value;
}
