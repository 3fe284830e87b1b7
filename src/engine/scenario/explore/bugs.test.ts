import { describe, expect, test } from 'vitest';
import type { ProtocolName } from '#protocols/api/settings';
import { BASIC_BUGS } from '#protocols/basic/index';
import { BASIC_KV_BUGS } from '#protocols/basic/kv/bugs';
import { MULTI_BUGS } from '#protocols/multi/index';
import { MULTI_KV_BUGS } from '#protocols/multi/kv/bugs';
import { PMMC_BUGS } from '#protocols/pmmc/index';
import { getBundledScenarios } from '#testing/engine/scenario/bundledScenarios.testkit';
import {
  createExploreRequest,
  runExploration,
  START_SCRIPTS,
} from '#testing/engine/scenario/requests.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import { getBugLessonId } from '../bugLesson.ts';
import type { Scenario } from '../format/index.ts';
import {
  createLateDecisionScript,
  DEFAULT_LATE_DECISION_ROLES,
  NINE_SERVER_CLUSTER,
} from '../lateDecision.testkit.ts';
import { createRun, type Snapshot } from '../run.ts';
import type { ExploreRequest, SearchBounds } from './types.ts';

// The explorer finds every bug that violates safety with few servers, from a start that gives no
// hint of how. The correct protocol survives the same searches.

/**
 * Where a search starts: two proposers, a leader with a command, or this many events before the
 * lesson's first violation.
 */
type From = 'proposers' | 'leader' | number;

interface Hunt {
  readonly from: From;
  readonly bounds: SearchBounds;
  /** The property that must be violated; any if omitted. */
  readonly property?: string;
}

const hunt = (from: From, bounds: SearchBounds = {}, property?: string): Hunt => {
  return { from, bounds, ...(property !== undefined && { property }) };
};

const RETRY = { timeouts: 1 };
const TIMERS = { timeouts: 2 };
const REPEAT = { duplications: 1 };
const CRASH = { crashes: 1 };

const LIBRARY: Readonly<Record<string, Hunt>> = {
  'no-promise-check': hunt('proposers'),
  'accept-keeps-np': hunt('proposers', RETRY),
  'one-register': hunt('proposers', RETRY),
  'hides-vote': hunt('proposers'),
  'amnesia-np': hunt('proposers', CRASH),
  'amnesia-vote': hunt('proposers', CRASH),
  'keep-own-value': hunt('proposers'),
  'lowest-ballot-wins': hunt('proposers', RETRY),
  'first-reply-wins': hunt('proposers', RETRY),
  'most-votes-wins': hunt('proposers', RETRY),
  'small-quorum': hunt('proposers', RETRY),
  'small-vote-quorum': hunt('proposers'),
  'skip-phase-1': hunt('proposers'),
  'count-rejections': hunt('proposers'),
  'same-value-is-chosen': hunt('proposers', RETRY),
  'stale-promise': hunt('proposers', RETRY),
  'stale-vote': hunt('proposers', RETRY),
  'same-ballots': hunt('proposers'),
  'count-replies': hunt('proposers', { ...REPEAT, ...RETRY }),
  'ballot-reused': hunt(-1, {}, 'SD-agreement'),
  'forget-at-own-Done': hunt(4, { dones: 2 }),
  'min-over-heard': hunt(4, { dones: 2 }),
  'done-starts-at-0': hunt(4, { dones: 1 }),
  'done-not-monotone': hunt(4, { dones: 2 }),
  'old-messages-resurrect': hunt(14),
  'max-from-live-records': hunt(3),
  'min-without-plus-one': hunt(3),
  'invented-value': hunt('proposers'),
  'asks-twice': hunt('proposers'),
  'max-from-own-starts': hunt('proposers'),
  'one-promise-for-all': hunt(2),
  'new-ballot-reopens': hunt('proposers'),
};

const REPLICA: Readonly<Record<string, Hunt>> = {
  'local-read': hunt(1),
  'decided-is-mine': hunt(14, TIMERS),
  'append-twice': hunt(14, TIMERS),
  'filter-on-arrival-only': hunt(14, TIMERS),
  'noted-when-proposing': hunt(10, TIMERS),
  'apply-over-holes': hunt(14, TIMERS),
  'reply-before-prefix': hunt(10, TIMERS),
  'done-before-applied': hunt(14, TIMERS),
  'real-filler': hunt(14, TIMERS),
  'answers-kept-for-ever': hunt(14, TIMERS),
};

const LEADER: Readonly<Record<string, Hunt>> = {
  'late-rejections': hunt(10, TIMERS),
  'old-votes-count': hunt('leader', { ...TIMERS, ...CRASH }),
  'ignore-P1B': hunt('leader', TIMERS),
  'merge-without-ballots': hunt(7, TIMERS),
  'holes-left-open': hunt(14, TIMERS),
  'slot-in-not-moved': hunt('leader', TIMERS),
  'clear-at-majority': hunt('leader', TIMERS),
  'min-over-answers': hunt('leader', TIMERS),
  'no-clear-bound': hunt(7, TIMERS),
  'announces-over-holes': hunt(14, TIMERS),
  'lower-ballot-accepted': hunt('leader', TIMERS),
  'stores-every-pvalue': hunt('leader', TIMERS),
  'same-ballots': hunt('leader', TIMERS),
  'resurrect-cleared': hunt(14, TIMERS),
  'amnesia-np': hunt('leader', { ...TIMERS, ...CRASH }),
  'amnesia-vote': hunt('leader', { ...TIMERS, ...CRASH }),
  'small-quorum': hunt('leader', TIMERS),
  'adopts-after-one-P1B': hunt(3, TIMERS),
  'stale-promise': hunt('leader', { ...TIMERS, ...CRASH }),
  'old-promises-count': hunt(3, TIMERS),
  'count-replies': hunt('leader', { timeouts: 3, ...REPEAT }),
  'borrowed-ballot': hunt('leader', { ...TIMERS, ...CRASH }),
  'ballot-reused': hunt('leader', { ...TIMERS, ...CRASH }),
  'never-steps-down': hunt(7, TIMERS),
  'apply-over-holes': hunt(7),
  'any-vote-is-decided': hunt(7, TIMERS),
  'made-up-filler': hunt(14, TIMERS),
  'vote-keeps-old-value': hunt(3, TIMERS),
  'new-ballot-wipes-votes': hunt('leader', TIMERS),
};

const SERVICE: Readonly<Record<string, Hunt>> = {
  'local-read': hunt(2),
  'answers-early': hunt(2),
  'append-twice': hunt('leader', TIMERS),
  'filter-on-arrival-only': hunt(14),
};

const ROLES: Readonly<Record<string, Hunt>> = {
  'no-window': hunt(4),
  'beyond-the-window': hunt(-16),
  'lease-never-ends': hunt(6, RETRY),
  'stores-every-pvalue': hunt(8),
  'no-scout-for-new-acceptors': hunt(2),
  'wish-beats-accepted': hunt(10),
  'scout-needs-one': hunt(2),
};

/** These need more than three servers: with three, two replies are already a true majority. */
const LARGER: readonly string[] = ['majority-of-replies'];

/** The calls to Start already break agreement, which leaves no schedule to search for. */
const IMMEDIATE: readonly string[] = ['decides-alone'];

/** These have already taken effect where their search starts; only the consequences remain. */
const HARM_IS_DONE: readonly string[] = [
  'basic small-quorum',
  'basic skip-phase-1',
  'basic ballot-reused',
  'basic done-starts-at-0',
  'pmmc beyond-the-window',
];

/** Enough for every bug, and a tenth of what ten seconds allow. */
const STATES = 120_000;
const WALKS = { count: 150, length: 60, seconds: 10 };
const FEW_WALKS = { ...WALKS, count: 10 };

const CALL = { call: { clerk: 'C1', op: 'append', key: 'k', value: 'x' } };
const LEADING = [
  CALL,
  ...START_SCRIPTS.multi.slice(0, 4),
  { deliver: { kind: 'request', to: 'S1' } },
];

const { load } = getBundledScenarios('bugs');

/** @param broken the enabled bugs */
function request(
  protocol: ProtocolName,
  rule: string,
  { from, bounds, property }: Hunt,
  broken: readonly string[] = [rule],
): ExploreRequest {
  const aim = { kind: 'violation', ...(property !== undefined && { property }) } as const;
  const more = { aim, bounds: { ...bounds, states: STATES }, shortest: false };
  if (from === 'proposers') return createExploreRequest(START_SCRIPTS.basic, { broken }, more);
  if (from === 'leader')
    return createExploreRequest(LEADING, { protocol: 'multi', clerks: 1, broken }, more);
  const lesson = load(`${getBugLessonId(protocol, rule).replace(/^bugs\//, '')}.json`);
  const length = lengthOf(lesson) - from;
  const scenario = { ...lesson, cluster: { ...lesson.cluster, broken } };
  return { scenario, snapshot: after(scenario, length), ...more };
}

/** Number of events up to the lesson's first violation. */
function lengthOf(lesson: Scenario): number {
  const run = createRun(lesson);
  let events = 0;
  for (let snapshot = run.initial; snapshot.violations.length === 0; events++) {
    const event = run.next(snapshot);
    if (!event) throw new Error('the story breaks nothing');
    snapshot = run.step(snapshot, event).state;
  }
  return events;
}

/** The snapshot after this many events or at the lesson's end, skipping impossible steps. */
function after(scenario: Scenario, events: number): Snapshot {
  const run = createRun(scenario, { lenient: true });
  let snapshot = run.initial;
  for (let i = 0; i < events; i++) {
    const event = run.next(snapshot);
    if (!event) break;
    snapshot = run.step(snapshot, event).state;
  }
  return snapshot;
}

const HUNTS = {
  library: { protocol: 'basic', rules: BASIC_BUGS, hunts: LIBRARY },
  replica: { protocol: 'basic', rules: BASIC_KV_BUGS, hunts: REPLICA },
  leader: { protocol: 'multi', rules: MULTI_BUGS, hunts: LEADER },
  service: { protocol: 'multi', rules: MULTI_KV_BUGS, hunts: SERVICE },
  roles: { protocol: 'pmmc', rules: PMMC_BUGS, hunts: ROLES },
} as const;

describe.each(Object.entries(HUNTS))('the %s', (_name, { protocol, rules, hunts }) => {
  const unsafe = rules.filter(
    ({ id, breaks }) => breaks !== null && !LARGER.includes(id) && !IMMEDIATE.includes(id),
  );

  test('every bug that violates safety with three servers is searched for', () => {
    expect(Object.keys(hunts).sort()).toEqual(unsafe.map(({ id }) => id).sort());
  });

  test.each(sampleCases(unsafe.map(({ id }) => id)))('%s is found', { tags: ['slow'] }, (id) => {
    const finding = runExploration(request(protocol, id, hunts[id] as Hunt), WALKS);
    expect(finding.verdict).toBe('violation');
    expect(finding.asIfRight ?? false).toBe(HARM_IS_DONE.includes(`${protocol} ${id}`));
  });
});

describe('the correct protocol survives', () => {
  const searches = Object.values(HUNTS).flatMap(({ protocol, hunts }) =>
    Object.entries(hunts).map(([rule, searched]) => {
      const { from, bounds } = searched;
      const where = typeof from === 'number' ? `${protocol}, in the story of ${rule}` : from;
      return [`${where} ${JSON.stringify(bounds)}`, protocol, rule, searched] as const;
    }),
  );
  const different = [...new Map(searches.map((search) => [search[0], search])).values()];

  test.each(sampleCases(different))('%s', { tags: ['slow'] }, (_name, protocol, rule, searched) => {
    const { bounds, ...asked } = request(protocol, rule, searched, []);
    const finding = runExploration({ ...asked, bounds: { ...bounds, states: 8_000 } }, FEW_WALKS);
    expect(finding.violated).toBeUndefined();
  });

  test('also with nine servers that message themselves, one of which learns a decision late', {
    tags: ['slow'],
  }, () => {
    const { before, after } = createLateDecisionScript(DEFAULT_LATE_DECISION_ROLES);
    const found = [[], ['never-steps-down']].map((broken) => {
      const script = [...before, ...after.slice(0, 2)];
      const asked = createExploreRequest(
        script,
        { ...NINE_SERVER_CLUSTER, broken },
        { bounds: { timeouts: 1, states: 2_000 } },
      );
      return runExploration(asked, FEW_WALKS).violated;
    });
    expect(found).toEqual([undefined, 'SD-agreement']);
  });

  test('also with more simultaneous faults and many more states', {
    tags: ['slow', 'soak'],
  }, () => {
    const faults = { timeouts: 3, crashes: 1, duplications: 1, losses: 1 };
    const asked = [
      request('basic', 'keep-own-value', hunt('proposers', { ...faults, dones: 1 }), []),
      request('multi', 'ignore-P1B', hunt('leader', faults), []),
    ];
    for (const one of asked) {
      const finding = runExploration(one, WALKS);
      expect([finding.violated, finding.states]).toEqual([undefined, STATES]);
    }
  });
});
