// The filters of `workflows`, and the shell's commands that take patterns.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { describe, test } from 'node:test';
import { eventually, keepingIdleActors } from '../../support/cluster/real_cluster.mjs';
import { ShopCluster } from '../../support/cluster/shop_cluster.mjs';

const json = async (shop, line) => JSON.parse(await shop.shell(line, 'json'));
const listed = async (shop, words) => (await json(shop, `workflows ${words}`)).workflows.map(x => x.address.slice(6));
const keys = (prefix, count) => Array.from({ length: count }, (_, i) => `${prefix}${i}`);

/** Runs a command without --yes, and returns how it ended. */
async function attempt(shop, line, format = 'text') {
  const child = shop.begin('shell', '--format', format, '-c', line);
  return { status: await child.ended, output: child.output, errors: child.errors };
}

function placeAll(shop, orders) {
  return shop.run(orders.map(x => `send order.place order=${x}\n`).join(''), 'shell');
}

function untilTotal(shop, words, total) {
  return eventually(async () => (await json(shop, `workflows ${words}`)).total === total, `${total} of ${words}`);
}

async function restartWith(shop, variables) {
  await shop.stopNode(1);
  shop.environmentOf = () => ({ SHOP_SERVICE: shop.path('service'), ...variables });
  await shop.resumeNode(1);
}

async function assertNoPartitionFailed(shop) {
  const [{ partitions }] = (await json(shop, 'supervisors')).nodes;
  assert.deepEqual(
    partitions.map(x => x.restarts),
    [0, 0, 0, 0, 0, 0]
  );
}

async function filters(shop) {
  shop.answerTo = x => (x.order.startsWith('bad') || x.effect === 'Notify' ? 'The bank\nis closed.' : 'ok');
  await placeAll(shop, ['bad1', 'bad2', 'good1', 'good2', 'good3', 'undone']);
  await untilTotal(shop, '--waiting-for signal', 4);
  await shop.shell('cancel order/undone');
  await untilTotal(shop, '--stage compensating', 1);
  await Promise.all(['bad1', 'bad2'].map(order => shop.untilCall(order, x => x.error)));

  assert.match(await shop.shell('workflows'), /bad1 .*shop.pay is failing \(1 attempt\): The bank is closed\.\n/);
  await eventually(
    async () => /shop.notify is failing \(\d+ attempts\).* \| .*cancel/i.test(await shop.shell('workflows order/un')),
    'a failing compensation comes before the cause'
  );
  assert.equal((await json(shop, 'workflows order/good')).workflows[0].problem, '');
  assert.deepEqual(await listed(shop, '--waiting-for shop.pay'), ['bad1', 'bad2']);
  assert.deepEqual(await listed(shop, '--waiting-for shop.* --stage compensating'), ['undone']);
  assert.deepEqual(await listed(shop, 'order/*1'), ['bad1', 'good1']);
  assert.deepEqual(await listed(shop, 'order/b --newer-than 1d --older-than 0s'), ['bad1', 'bad2']);
  assert.deepEqual(await listed(shop, '--older-than 1d'), []);
  assert.deepEqual(await listed(shop, '--newer-than 0s'), []);

  const first = await json(shop, 'workflows --waiting-for order.ship --limit 2');
  const last = await json(shop, `workflows --waiting-for order.ship --limit 2 --after ${first.next}`);
  assert.deepEqual([first.total, first.workflows.length, last.total, last.next], [3, 2, 3, null]);
  assert.equal(last.workflows[0].address, 'order/good3');

  for (const [line, expected] of [
    ['workflows --stage stuck', /--stage must be running/],
    ['workflows --older-than 3', /not a valid age/],
    ['cancel --waiting-for ""', /--waiting-for needs/],
    ['cancel', /needs an address, a pattern/]
  ])
    await assert.rejects(shop.shell(line), expected);
}

async function cancels(shop) {
  shop.answerTo = x => (x.order === 'unpaid' ? 'No.' : 'ok');
  await placeAll(shop, [...keys('a', 120), 'b*', 'b1', 'unpaid']);
  await untilTotal(shop, '--waiting-for signal', 122);

  const unconfirmed = await attempt(shop, 'cancel order/a*');
  assert.equal(unconfirmed.status, 1);
  assert.match(unconfirmed.output, /^120 open workflows match:\n(.*\n){11}\.\.\. and 110 more/);
  assert.match(unconfirmed.errors, /Add --yes.*Cancel 120 open workflows\?/);
  assert.equal((await shop.shell('cancel order/a* --dry-run')).match(/^order\//gm).length, 120);
  assert.equal((await json(shop, 'cancel order/a1 --dry-run')).matched, 1);
  assert.equal((await json(shop, 'cancel order/a1 --stage running --dry-run')).matched, 1);
  assert.equal((await json(shop, 'cancel order/ --waiting-for shop.pay --dry-run')).matched, 1);
  assert.match(await shop.shell('cancel order/z*'), /No open workflow matches/);
  assert.equal((await json(shop, 'workflows --stage running')).total, 123);

  // A key with a wildcard names only itself.
  assert.match((await attempt(shop, 'cancel order/b*')).errors, /Cancel the workflow order\/b\* and/);
  assert.match(await shop.shell('cancel order/b*'), /^Asked order\/b\* to cancel/);
  assert.match(await shop.shell('cancel order/a* --waiting-for signal'), /Cancelled 120 of 120 open workflows\./);
  await untilTotal(shop, '', 2);
  assert.deepEqual(await listed(shop, '--stage running'), ['b1', 'unpaid']);
  assert.match(await shop.shell('history audit/cluster'), /cancel order\/a\* --waiting-for signal +Cancelled 120 of/);
}

async function asks(shop) {
  shop.answerTo = () => 'ok';
  await placeAll(shop, ['ended', 'old']);
  await untilTotal(shop, '--waiting-for signal', 2);
  const line = `${shop.program} shell --connect 127.0.0.1:${shop.ports[0]}`;
  const env = { ...process.env, TOUCHLINE_TOKEN: shop.token, XDG_STATE_HOME: shop.folder, TERM: 'dumb' };
  const terminal = spawn('script', ['-qec', line, '/dev/null'], { env });
  shop.running.add(terminal);
  let shown = '';
  terminal.stdout.on('data', x => (shown += x));
  const answer = async (prompt, text) => {
    await eventually(() => prompt.test(shown), String(prompt));
    shown = '';
    terminal.stdin.write(`${text}\n`);
  };
  await answer(/> $/, 'cancel order/*');
  await answer(/order\/old[^]*Cancel 2 open workflows\? \[y\/N\] /, 'n');
  await answer(/Nothing was changed[^]*> $/, 'cancel order/*');
  await eventually(() => shown.includes('[y/N]'), 'the question');
  await shop.place('late');
  await shop.succeed('POST', '/v1/orders/ended/shipment', {});
  await shop.untilStage('ended', 'shipped');
  await answer(/Cancel 2 open/, 'y');
  await answer(/Failed: order\/ended: [^]*Cancelled 1 of 2 open workflows; 1 failed[^]*> $/, 'exit');
  await once(terminal, 'exit');
  await shop.untilStage('old', 'failed');
  await shop.untilStage('late', 'accepted');
}

async function retriesCalls(shop) {
  shop.answerTo = () => 'The bank is closed.';
  await placeAll(shop, [...keys('a', 40), 'b']);
  await eventually(async () => (await json(shop, 'effects shop.pay')).effects[0].failing === 41, 'all calls fail');
  shop.answerTo = () => 'ok';
  assert.equal((await json(shop, 'effects retry shop.p?y --dry-run')).matched, 41);
  assert.equal((await json(shop, 'effects retry --dry-run')).matched, 41);
  assert.equal(shop.attempts.length, 41);
  assert.match(await shop.shell('effects retry order/a*'), /Retrying 40 of 40 waiting calls\./);
  await untilTotal(shop, '--waiting-for signal', 40);
  assert.equal(shop.attemptsOf('b').length, 1);
}

async function restartsAndRebuilds(shop) {
  shop.answerTo = () => 'ok';
  await placeAll(shop, [...keys('a', 600), 'b']);
  await untilTotal(shop, '--waiting-for signal', 601);
  const restarts = async () => (await json(shop, 'actors order/* --limit 1000')).actors.map(x => x.restarts);
  assert.equal((await json(shop, 'restart order/b --dry-run')).not_attempted, 1);
  assert.equal((await json(shop, 'restart order/a*')).succeeded, 600);
  await eventually(async () => (await restarts()).join('') === `${'1'.repeat(600)}0`, 'each was restarted once');
  await assertNoPartitionFailed(shop);

  assert.equal((await json(shop, 'rebuild order --dry-run')).matched, 601);
  assert.match(await shop.shell('rebuild order/a*'), /Rebuilt 600 of 600 entities\./);
  const audit = await shop.shell('history audit/cluster --limit 20');
  assert.equal(audit.match(/finish rebuild/g).length, 2, 'two orders were enough');
  assert.equal(await shop.shell('rebuild order/a1?0', 'csv').then(x => x.match(/,succeeded,/g).length), 10);
  assert.deepEqual(await json(shop, 'rebuild order/b'), { target: 'order/b', rebuilt: 1 });

  await restartWith(shop, { SHOP_SUPERVISION_BLOCKED_ENTITIES: 'order/a11' });
  const { status, output, errors } = await attempt(shop, 'rebuild order/a1? --yes');
  assert.equal(status, 1);
  assert.deepEqual(output.match(/^Failed: \S+/gm), ['Failed: order/a11:']);
  assert.match(errors, /Rebuilt 9 of 10 entities; 1 failed\./);
}

async function retriesLetters(shop) {
  const restock = (shelf, item) => shop.shell(`send shelf.restock shelf=${shelf} item=${item}`);
  // The letters get the positions 5 to 11, whose order as text is another one.
  for (const item of [1, 2, 3, 4]) await restock('a', item);
  await restartWith(shop, { BROKEN_SHELVES: '1' });
  for (const item of [5, 6, 7, 8, 9, 10, 11]) await assert.rejects(restock('a', item));
  await assert.rejects(restock('b', 1));

  await restartWith(shop, { BROKEN_SHELVES: '1' });
  const stopped = shop.begin('shell', '-c', 'dead-letters retry shelf/a@* --yes');
  await eventually(() => stopped.output.includes('7 dead letters match'), 'the preview');
  stopped.kill('SIGINT');
  assert.equal(await stopped.ended, 130);
  assert.match(stopped.errors, /Stopped\. Delivered 0 of 7 dead letters.* not attempted\./);
  assert.match(await shop.shell('history audit/cluster --limit 1'), /shelf\/a@\* +Delivered 0 of 7/);

  // Seven letters cause 21 restarts.
  await restartWith(shop, { BROKEN_SHELVES: '1', SHOP_SUPERVISION_ENTITIES_INTENSITY: '18' });
  const failed = await attempt(shop, 'dead-letters retry shelf/a@* --yes', 'json');
  assert.deepEqual([failed.status, JSON.parse(failed.output).failed], [1, 7]);
  assert.match(failed.errors, /Delivered 0 of 7 dead letters; 7 failed\./);
  await assertNoPartitionFailed(shop);

  await restartWith(shop, {});
  assert.match(await shop.shell('dead-letters retry shelf/a@*'), /Delivered 7 of 7 dead letters\./);
  assert.deepEqual((await json(shop, 'inspect shelf/a')).state.items, [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11]);
  await eventually(async () => (await json(shop, 'dead-letters')).length === 1, 'one letter is left');
}

describe('commands for many', { concurrency: 3 }, () => {
  for (const [name, run] of [
    ['restart and rebuild take a pattern, and no partition fails', restartsAndRebuilds],
    ['workflows has filters, and shows a failing effect as the problem', filters],
    ['cancel shows its matches, and changes them only with --yes', cancels],
    ['a terminal asks first, and only the previewed workflows are cancelled', asks],
    ['effects retry takes a pattern', retriesCalls],
    ['dead-letters retry takes a pattern, can be interrupted, and keeps within the restart intensity', retriesLetters]
  ])
    test(name, async context => {
      const shop = new ShopCluster(keepingIdleActors);
      context.after(() => shop.stop());
      await shop.launch(1);
      await run(shop);
    });
});
