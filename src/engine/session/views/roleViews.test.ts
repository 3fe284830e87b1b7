import { beforeAll, describe, expect, test, vi } from 'vitest';
import { type AnyStateMachine, StateMachine } from 'xstate';
import { getServerState } from '#protocols/api/world';
import { getPresenter } from '#protocols/registry/presenters';
import { getPseudocode } from '#protocols/registry/pseudocode';
import { getExecutedLines } from '#protocols/shared/pseudocode';
import { type Branch, createBranch } from '../../history/branch.ts';
import { getRuleRole } from '../../history/branchRecords.ts';
import { decodeScenario } from '../../scenario/format/index.ts';
import { createRun, type Snapshot } from '../../scenario/run.ts';
import { getRoleViews, type RoleView } from './roleViews.ts';

/** A transition that XState selected while the run was played. */
interface Selected {
  readonly machineId: string;
  readonly text: string;
  /** Of a commander. */
  readonly slot: unknown;
}

const format = (from: string, event: string, guard: unknown, to: string): string =>
  `${from}, ${event} [${guard ?? ''}], ${to}`;

const formatTaken = ({ taken }: RoleView): string[] =>
  taken.map(({ from, event, guard, to }) => format(from, event, guard, to));

/** Plays a scenario, and records by event what XState itself selects. */
function play(
  cluster: object,
  script: readonly unknown[],
): { branch: Branch; selected: Selected[][] } {
  const decoded = decodeScenario(
    JSON.stringify({ format: 'paxoscope/1', title: 'A test', cluster, script }),
  );
  if (!decoded.ok) throw new Error(`${decoded.pointer}: ${decoded.reason}`);
  const branch = createBranch(createRun(decoded.scenario));
  const selected: Selected[][] = [[]];
  const { getTransitionData } = StateMachine.prototype;
  const spy = vi.spyOn(StateMachine.prototype, 'getTransitionData').mockImplementation(function (
    this: AnyStateMachine,
    snapshot,
    event,
  ) {
    const transitions = getTransitionData.call(this, snapshot, event);
    for (const { source, target, guard } of transitions) {
      const [from, to] = [source, target?.[0] ?? source].map(({ key, meta }) => meta?.label ?? key);
      const text = format(from, event.type, guard, to);
      selected.at(-1)?.push({ machineId: this.id, text, slot: snapshot.context.slot });
    }
    return transitions;
  });
  do selected.push([]);
  while (selected.length < 400 && branch.forward());
  spy.mockRestore();
  return { branch, selected };
}

const viewsAt = (branch: Branch, eventIndex: number, server: number, seq: number) =>
  getRoleViews({ server, seq }, { run: branch.run, records: branch, eventIndex });

/** The events that a server handled. */
function getServerEvents(branch: Branch): { eventIndex: number; server: number }[] {
  return Array.from({ length: branch.length }, (_, i) => ({
    eventIndex: i + 1,
    server: branch.recordAt(i + 1)?.node ?? 0,
  })).filter(
    ({ eventIndex, server }) =>
      getServerState((branch.snapshotAt(eventIndex) as Snapshot).world, server) !== null,
  );
}

const start = (peer: string, value: string, seq = 0) => ({ start: { peer, seq, value } });

describe('the roles of basic Paxos', () => {
  const { branch, selected } = play(
    {
      protocol: 'basic',
      peers: 5,
      seed: 11,
      timers: { retry: 15 },
      network: { delay: [1, 12], loss: 0.15, replyLoss: 0.1, duplicate: 0.2 },
    },
    [
      start('S1', 'a'),
      start('S2', 'b'),
      start('S5', 'c'),
      start('S3', 'd', 1),
      { run: 20 },
      { kill: 'S2' },
      start('S1', 'again'),
      { run: 60 },
      { restart: 'S2' },
      start('S2', 'b', 2),
      { run: 3000 },
    ],
  );

  test('show each transition and guard in the instance whose state it changed', () => {
    let moved = 0;
    for (const { eventIndex, server } of getServerEvents(branch)) {
      const shown: string[] = [];
      for (const seq of [0, 1, 2]) {
        const before = viewsAt(branch, eventIndex - 1, server, seq);
        for (const [i, view] of viewsAt(branch, eventIndex, server, seq).entries()) {
          shown.push(...formatTaken(view));
          const was = before[i]?.state;
          const path = [view.taken[0]?.from ?? view.state, view.taken.at(-1)?.to ?? view.state];
          if (was) expect(path, `event ${eventIndex}`).toEqual([was, view.state]);
          if (was && was !== view.state) {
            expect(view.main?.to).toBe(view.state);
            moved++;
          }
        }
      }
      const real = selected[eventIndex]?.map(({ text }) => text);
      expect(shown.toSorted(), `event ${eventIndex}`).toEqual(real?.toSorted());
    }
    expect(moved).toBeGreaterThan(30);
  });

  test('show no transition on another server, and no state on a crashed one', () => {
    expect(viewsAt(branch, 1, 4, 0).map(({ state, taken }) => [state, taken])).toEqual([
      ['idle', []],
      ['untouched', []],
      ['unaware', []],
    ]);
    const crash = selected.findIndex((_, i) => branch.eventAt(i)?.type === 'crash');
    expect(viewsAt(branch, crash, 2, 0).map(({ state, note }) => [state, note])).toEqual(
      Array(3).fill([null, 'crashed']),
    );
  });
});

const put = (value: string) => ({ call: { clerk: 'C1', op: 'put', key: 'k', value } });

const REQUESTS = [
  { run: 500 },
  put('a'),
  put('b'),
  { run: 300 },
  { kill: 'S1' },
  { run: 500 },
  { restart: 'S1' },
  put('c'),
  { run: 1400 },
];

const LOSSY = { delay: [1, 60], loss: 0.2, duplicate: 0.1 };

describe.each([
  ['basic', {}, ['replica']],
  ['multi', { preemption: 'wait' }, ['leader', 'acceptor', 'learner']],
  ['multi', { preemption: 'retry' }, ['leader', 'acceptor', 'learner']],
  ['multi', { preemption: 'backoff', peers: 5 }, ['leader', 'acceptor', 'learner']],
  ['multi', { preemption: 'pre-vote' }, ['leader', 'acceptor', 'learner']],
  ['multi', { peers: 1 }, ['leader', 'acceptor', 'learner']],
  ['pmmc', { preemption: 'wait' }, ['replica', 'leader', 'scout', 'commander', 'acceptor']],
  ['pmmc', { preemption: 'backoff', improvements: ['lease'] }, ['leader', 'scout', 'lease']],
] as const)('the roles of %s with a client and %j', (protocol, settings, roles) => {
  const cluster = { protocol, peers: 3, clerks: 1, seed: 7, network: LOSSY, ...settings };
  const tags = protocol === 'basic' || settings.preemption === 'wait' ? [] : ['slow'];
  let branch: Branch;
  let selected: Selected[][];
  let events = [];
  beforeAll(() => {
    ({ branch, selected } = play(cluster, REQUESTS));
    events = getServerEvents(branch).map(({ eventIndex, server }) => ({
      eventIndex,
      views: viewsAt(branch, eventIndex, server, 1),
    }));
  });

  test.each(roles)(
    'the %s shows the state, transitions and guards of its machine',
    { tags },
    (role) => {
      let count = 0;
      for (const { eventIndex, views } of events) {
        const view = views.find(({ machine }) => machine.chart.role === role) as RoleView;
        const real = (selected[eventIndex] ?? []).filter(
          ({ machineId }) => machineId === view.machine.chart.machineId,
        );
        const own = real.filter(({ slot }) => role !== 'commander' || view.note === `slot ${slot}`);
        const where = `event ${eventIndex}`;
        expect(formatTaken(view), where).toEqual(own.map(({ text }) => text));
        if (view.main) expect(view.state, where).toBe(view.taken.at(-1)?.to);
        if (view.state) expect(view.machine.states, where).toContain(view.state);
        for (const transition of view.taken) expect(view.machine.used.has(transition)).toBe(true);
        count += view.taken.length;
      }
      expect(count).toBeGreaterThan(0);
    },
  );

  test('every rule that a server applies marks a line of pseudo-code in a tab that is shown', {
    tags,
  }, () => {
    const pseudocode = getPseudocode(protocol);
    const { hasRole } = getPresenter(protocol);
    const rules = new Set(
      events.flatMap(
        ({ eventIndex }) => branch.recordAt(eventIndex)?.explanations.map(({ rule }) => rule) ?? [],
      ),
    );
    expect(rules).toContain(protocol === 'basic' ? 'replica.apply' : 'service.apply');
    for (const rule of rules) {
      const lines = pseudocode.find(({ role }) => role === getRuleRole(rule))?.lines ?? [];
      expect(getExecutedLines(lines, [rule], ['command']).size, rule).toBeGreaterThan(0);
      expect(hasRole(getRuleRole(rule), branch.run.scenario.cluster), rule).toBe(true);
    }
  });
});
