// An operator finds failed workflows, installs a fix, and runs them again.
import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { RealNode } from '../../../support/cluster/real_node.mjs';
import { RealFront } from '../../../support/front/real_front.mjs';
import { TripsServer } from '../../../support/front/trips_server.mjs';

const weeks = Array.from({ length: 200 }, (_, i) => `week${i}`);
const effectsOf = (trips, stay) => trips.ledger(stay).map(x => x.effect);
const untilBooked = (trips, pattern, count) => trips.untilTotal(`${pattern} --waiting-for stay.leave`, count);

async function refuses(trips, line, expected) {
  const { status, errors } = await trips.attempt(line);
  assert.equal(status, 1, line);
  assert.match(errors, expected);
}

async function prepare(trips) {
  await trips.start();
  await trips.book([...weeks, 'single', 'forced'], 7);
  await trips.book(['later'], 14);
  await trips.book(['empty'], 0);
  await trips.book(['open', 'dropped'], 1);
  await trips.shell('send trip.plan trip=alps');
  await untilBooked(trips, 'stay/', 3);
  await trips.shell('cancel stay/dropped');
  await trips.shell('send stay.leave stay=alps-out');
  await trips.untilTotal('--stage failed', 206);
  await trips.untilTotal('--stage cancelled', 1);
}

async function findsFailures(trips) {
  const addresses = async words => (await trips.json(`workflows ${words}`)).workflows.map(x => x.address);
  assert.deepEqual(await addresses(''), ['stay/open']);
  assert.deepEqual(await addresses('--stage cancelled'), ['stay/dropped']);
  assert.deepEqual(await addresses('--stage failed --problem "one night"'), ['stay/empty']);
  assert.deepEqual(await addresses('trip/ --stage failed --newer-than 1d'), ['trip/alps']);
  assert.deepEqual(await addresses('--stage failed --older-than 1d'), []);
  assert.match(
    await trips.shell('workflows stay/alps --stage failed'),
    /stay\/alps-back +failed +20\S+ \S+ +0 +The price is negative\. +trip\/alps\n1 failed workflow matches/
  );
  const first = await trips.json('workflows stay/week --stage failed --limit 150');
  const rest = await trips.json(`workflows stay/week --stage failed --limit 150 --after '${first.next}'`);
  const listed = [...first.workflows, ...rest.workflows].map(x => x.address.slice('stay/'.length));
  assert.deepEqual([first.total, rest.next, listed], [200, null, weeks.toSorted()]);
}

async function showsSteps(trips) {
  const text = await trips.shell('inspect stay/single');
  assert.match(text, /Stage: failed\nProblem: The price is negative\.\n/);
  assert.match(text, /2 +call hotel\.reserve +done .*\n +3 +call hotel\.pay +refused .*negative\.\n/);
  assert.match(text, /4 +compensation hotel\.release +done/);
  assert.match(
    await trips.shell('inspect trip/alps'),
    /2 +child stay\/alps-out +done .*\n.*\n +4 +child stay\/alps-back +failed .*negative/
  );
}

async function refusesMistakes(trips) {
  await refuses(trips, 'rerun stay/single', /Add --yes.*Compensations are not undone.*effects run again/);
  await refuses(trips, 'rerun stay/week*', /Add --yes.*Compensations are not undone.*Rerun 200 failed workflows\?/);
  await refuses(trips, 'send entity.rerun kind=stay key=single', /Use the command `rerun`/);
  await refuses(trips, 'rerun', /needs an address, a pattern/);
  await refuses(trips, 'rerun audit/cluster --yes', /not the address of a workflow/);
  await refuses(trips, 'rerun stay/unknown --yes', /There is no workflow stay\/unknown/);
  await refuses(trips, 'rerun stay/open --yes', /has not ended yet/);
  await refuses(trips, 'rerun stay/alps-out --yes', /has completed/);
  await refuses(trips, 'rerun stay/single --from-step 0 --yes', /--from-step must be/);
  await refuses(trips, 'rerun stay/single --from-step 4294967297 --yes', /--from-step must be/);
  await refuses(trips, 'rerun stay/single --from-step 99 --yes', /step/);
  await refuses(trips, 'rerun * --from-step 2 --yes', /several kinds/);
  await refuses(trips, 'rerun --stage running --yes', /--stage must be failed or cancelled/);
  await refuses(trips, 'rerun --problem "" --yes', /--problem needs/);
  await refuses(trips, 'cancel --stage failed --yes', /--stage must be running/);
  const matches = async words => (await trips.json(`rerun ${words} --dry-run`)).matched;
  assert.equal(await matches('stay/week*'), 200);
  assert.equal(await matches('stay/week1 --stage failed'), 1);
  assert.equal(await matches('stay/ --problem negative'), 204);
  assert.equal(await matches('stay/drop*'), 0);
  assert.equal(await matches('stay/drop* --stage cancelled'), 1);
  assert.equal(await matches('stay/dropped'), 1);
  assert.equal((await trips.json('workflows --stage failed')).total, 206);
}

async function failsAgainWithoutTheFix(trips) {
  await trips.shell('rerun stay/week0');
  await trips.untilTotal('stay/week0 --stage failed', 1);
  assert.equal((await trips.json('workflows stay/week0 --stage failed')).workflows[0].reruns, 1);
}

async function rerunsOne(trips) {
  await trips.installFix();
  assert.match(await trips.shell('rerun stay/single'), /Started stay\/single again from the start/);
  await trips.shell('rerun stay/later --from-step 2');
  await refuses(trips, 'rerun stay/forced --from-step 3 --yes', /hotel\.release.*--despite-compensations/);
  await trips.shell('rerun stay/forced --from-step 3 --despite-compensations');
  await trips.shell('rerun stay/dropped');
  await untilBooked(trips, 'stay/', 5);
  const failedRun = ['Quote', 'Reserve', 'Release'];
  assert.deepEqual(effectsOf(trips, 'single'), [...failedRun, 'Quote', 'Reserve', 'Pay']);
  assert.deepEqual(effectsOf(trips, 'later'), ['Quote', 'Reserve', 'Pay']);
  assert.deepEqual(effectsOf(trips, 'forced'), [...failedRun, 'Pay']);
  assert.equal(new Set(trips.ledger('single').map(x => x.key)).size, 6);
  const { steps, workflow } = await trips.json('inspect stay/later');
  assert.deepEqual(workflow, { stage: 'running', problem: '', parent: '', reruns: 1 });
  assert.deepEqual(
    steps.map(x => `${x.number} ${x.message} ${x.state}`),
    ['1 hotel.quote done', '2 hotel.reserve done', '3 hotel.pay done', '4 stay.leave waiting']
  );
  assert.match(await trips.shell('history audit/cluster'), /rerun stay\/later --from-step 2 +ok/);
}

async function rerunsMany(trips) {
  assert.match(await trips.shell('rerun stay/week* --problem negative'), /Reran 200 of 200 failed workflows\./);
  await untilBooked(trips, 'stay/week', 200);
  assert.ok(weeks.every(x => effectsOf(trips, x).filter(effect => effect === 'Pay').length === 1));
  assert.equal((await trips.json('workflows --stage failed')).total, 3);
  assert.match(await trips.shell('history audit/cluster'), /rerun stay\/week\* --problem negative +Reran 200/);
}

async function rerunsParent(trips) {
  await trips.shell('rerun trip/alps --from-step 3');
  await untilBooked(trips, 'stay/alps', 1);
  await trips.shell('send stay.leave stay=alps-back');
  await trips.untilTotal('trip/', 0);
  assert.equal((await trips.json('inspect trip/alps')).workflow.stage, 'completed');
  assert.deepEqual(effectsOf(trips, 'alps-out'), ['Quote', 'Reserve', 'Pay']);
}

for (const Server of [RealFront, RealNode])
  describe(Server.name, () => {
    const trips = new TripsServer(Server);
    before(() => prepare(trips));
    after(() => trips.stop());

    test('failed workflows are listed with their reasons, and only on request', () => findsFailures(trips));
    test('an ended workflow shows its steps, children and compensations', () => showsSteps(trips));
    test('mistakes and previews change nothing', () => refusesMistakes(trips));
    test('a workflow that fails again is listed again', () => failsAgainWithoutTheFix(trips));
    test('after the fix, a workflow runs again from its start or from a step', () => rerunsOne(trips));
    test('one command runs 200 workflows again', () => rerunsMany(trips));
    test('a parent starts only its failed child again', () => rerunsParent(trips));
  });
