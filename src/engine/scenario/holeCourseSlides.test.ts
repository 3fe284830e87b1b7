import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { forEachEntry, type IntMap } from '#lib/intMap';
import type { MultiServerState } from '#protocols/multi/adapter/types';
import { formatBallot } from '#protocols/shared/ballot';
import type { Value } from '#protocols/shared/value';
import type { Vote } from '#protocols/shared/vote';
import { formatAddress } from '#simulator/address';
import { decodeScenario } from './format/index.ts';
import { createRun, type Snapshot } from './run.ts';

// The thirteen frames of the CS 505 lecture slides on holes in the log. Each must match one
// snapshot of the scenario exactly.

const file = fileURLToPath(
  new URL('../../../public/scenarios/multi/hole-slides.json', import.meta.url),
);

interface Frame {
  /** The messages drawn in flight. The lecture slides show one at a time. */
  readonly flying: readonly string[];
  readonly second: string;
  readonly active: boolean;
  readonly proposals: string;
  readonly received: string;
  readonly log: string;
}

const B = '2→B@1.S2';
const frame = (
  flying: readonly string[],
  second: string,
  active: boolean,
  proposals: string,
  received: string,
  log: string,
): Frame => ({ flying, second, active, proposals, received, log });

const FRAMES: readonly Frame[] = [
  frame([], '1.S2 / 2→B@1.S2', false, '', '', ''),
  frame(['p1a 1.S3 S3>S2'], '1.S2 / 2→B@1.S2', false, '', '', ''),
  frame(['p1b 1.S3 S2>S3 2→B@1.S2'], '1.S3 / 2→B@1.S2', false, '', '', ''),
  frame(['p1b 1.S3 S2>S3 2→B@1.S2', 'p1b 1.S3 S3>S3 '], '1.S3 / 2→B@1.S2', false, '', '', ''),
  frame([], '1.S3 / 2→B@1.S2', true, B, '', ''),
  frame(['p2a 1.S3 S3>S2 1 no-op'], '1.S3 / 2→B@1.S2', true, B, '', ''),
  frame(['p2a 1.S3 S3>S2 2 B'], '1.S3 / 2→B@1.S2', true, B, '', ''),
  frame(['p2b 1.S3 S2>S3 2'], '1.S3 / 2→B@1.S3', true, B, '', ''),
  frame(['p2b 1.S3 S3>S3 2'], '1.S3 / 2→B@1.S3', true, B, '2→S2', ''),
  frame(['p2a 1.S3 S3>S2 1 no-op'], '1.S3 / 2→B@1.S3', true, B, '2→S2,S3', '2→B'),
  frame(['p2b 1.S3 S2>S3 1'], '1.S3 / 1→no-op@1.S3 2→B@1.S3', true, B, '2→S2,S3', '2→B'),
  frame(['p2b 1.S3 S3>S3 1'], '1.S3 / 1→no-op@1.S3 2→B@1.S3', true, B, '1→S2 2→S2,S3', '2→B'),
  frame([], '1.S3 / 1→no-op@1.S3 2→B@1.S3', true, B, '1→S2,S3 2→S2,S3', '1→no-op 2→B'),
];

/** The snapshots with the caption "n of 13", in order. */
function snapshotsOfFrames(): Snapshot[] {
  const decoded = decodeScenario(readFileSync(file, 'utf8'));
  if (!decoded.ok) throw new Error(`${decoded.pointer}: ${decoded.reason}`);
  const { scenario } = decoded;
  const slideSteps = scenario.script.flatMap((step, i) =>
    step.verb === 'say' && /\d+ of 13/.test(step.arg.text) ? [i] : [],
  );
  const run = createRun(scenario);
  const first = new Map<number, Snapshot>();
  let snapshot = run.initial;
  for (let event = run.next(snapshot); event; event = run.next(snapshot)) {
    snapshot = run.step(snapshot, event).state;
    for (const slideStep of slideSteps)
      if (snapshot.cue.step > slideStep && !first.has(slideStep)) first.set(slideStep, snapshot);
  }
  return slideSteps.map((slideStep) => first.get(slideStep) as Snapshot);
}

const listed = <T>(map: IntMap<T>, shown: (value: T) => string | null): string => {
  const parts: string[] = [];
  forEachEntry(map, (value, slot) => {
    const text = shown(value);
    if (text !== null) parts.push(`${slot}→${text}`);
  });
  return parts.join(' ');
};

const votes = (accepted: IntMap<Vote>) =>
  listed(accepted, ({ value, ballot }) => `${value}@${formatBallot(ballot)}`);

function serverIn({ world }: Snapshot, address: number): MultiServerState {
  const state = world.nodes[address - 1]?.state;
  if (!state || !('learner' in state)) throw new Error(`${formatAddress(address)} is not there`);
  return state;
}

/** The messages in flight with ballot 1.S3. */
function flyingIn({ world }: Snapshot): string[] {
  return world.wires.flatMap(({ from, to, message }) => {
    if (!('ballot' in message) || formatBallot(message.ballot) !== '1.S3') return [];
    const route = `${message.kind} 1.S3 ${formatAddress(from)}>${formatAddress(to)}`;
    if (message.kind === 'p1b') return [`${route} ${votes(message.accepted)}`];
    if (message.kind === 'p2a') return [`${route} ${message.slot} ${message.value}`];
    return message.kind === 'p2b' ? [`${route} ${message.slot}`] : [route];
  });
}

function seen(snapshot: Snapshot, asked: Frame): Frame {
  const [second, third] = [serverIn(snapshot, 2), serverIn(snapshot, 3)];
  const flying = flyingIn(snapshot);
  const { ballot, accepted } = second.acceptor.context;
  const { proposals } = third.leader.context;
  return {
    flying: asked.flying.filter((message) => flying.includes(message)),
    second: `${formatBallot(ballot)} / ${votes(accepted)}`,
    active: third.leader.value === 'leading',
    // The slides list what phase 1 reported, at the ballot it was reported under.
    proposals: listed(proposals, ({ value, reported }) =>
      reported ? `${value}@${formatBallot(reported)}` : null,
    ),
    received: listed(proposals, ({ votes: voters }) =>
      voters.length > 0 ? voters.map(formatAddress).join(',') : null,
    ),
    log: listed<Value>(third.learner.context.decided, (value) => value),
  };
}

const snapshots = snapshotsOfFrames();

test('there are thirteen', () => {
  expect(snapshots).toHaveLength(FRAMES.length);
});

describe.each(FRAMES.map((asked, i) => [i + 1, asked] as const))('frame %i', (nth, asked) => {
  const snapshot = snapshots[nth - 1] as Snapshot;

  test('matches the lecture slide', () => {
    expect(seen(snapshot, asked)).toEqual(asked);
  });

  test('leaves the first server alone', () => {
    const { ballot, accepted } = serverIn(snapshot, 1).acceptor.context;
    expect(`${formatBallot(ballot)} / ${votes(accepted)}`).toBe('1.S2 / 1→A@1.S2 2→B@1.S2');
  });
});
