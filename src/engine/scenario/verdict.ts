import { type Digest, digestToHex, EMPTY_DIGEST, updateDigest } from '#lib/digest';
import { canonicalJson } from '#lib/json';
import type { ClusterEvent, ClusterMessage, ClusterOutcome } from '#protocols/api/world';
import { getProtocolOf } from '#protocols/registry/protocols';
import { formatThousands } from '#protocols/shared/ruleText';
import { microsToMs } from '#simulator/time';
import type { Scenario } from './format/index.ts';
import { createRun, type Snapshot } from './run.ts';
import { MAX_RUN_EVENTS } from './sharing/replay.ts';

export interface ScenarioVerdict {
  readonly verdict: 'pass' | 'fail';
  /** Index of the failed step in the expanded script. */
  readonly step?: number;
  readonly message?: string;
  readonly events: number;
  readonly virtualMs: number;
  /** Digest of the whole event log. Equal logs have equal hashes in Node and in browsers. */
  readonly hash: string;
}

/** Runs a scenario to the end of its script. `watch` sees every snapshot, including the first. */
export function runToVerdict(
  scenario: Scenario,
  watch?: (snapshot: Snapshot) => void,
  maxEvents = MAX_RUN_EVENTS,
): ScenarioVerdict {
  const run = createRun(scenario);
  let snapshot = run.initial;
  let digest = EMPTY_DIGEST;
  let events = 0;
  watch?.(snapshot);
  while (!run.isFinished(snapshot) && events < maxEvents) {
    const event = run.next(snapshot);
    if (event === null) break;
    const { state, record } = run.step(snapshot, event);
    snapshot = state;
    digest = digestStep(digest, event, record);
    events++;
    watch?.(snapshot);
  }
  const stats = {
    events,
    virtualMs: Math.round(microsToMs(snapshot.world.now)),
    hash: digestToHex(digest),
  };
  const failure = failureOf(snapshot, run.isFinished(snapshot), maxEvents);
  return failure ? { verdict: 'fail', ...failure, ...stats } : { verdict: 'pass', ...stats };
}

function failureOf(
  { cue }: Snapshot,
  isFinished: boolean,
  maxEvents: number,
): { step?: number; message: string } | null {
  if (cue.failure) return cue.failure;
  if (!isFinished)
    return {
      step: cue.step,
      message: `the script did not end within ${formatThousands(maxEvents)} events, the most that a run may have`,
    };
  return null;
}

/**
 * Adds one event and the messages that it sent to a run's hash. The values inside messages are left
 * out, because the hash already covers the calls that introduced them.
 */
export function digestStep(
  digest: Digest,
  event: ClusterEvent,
  { posted, ended, explanations }: ClusterOutcome,
): Digest {
  const sent = posted.map(({ wire: { id, from, to, at, message }, fate }) => {
    return `${id} ${from}>${to} ${getMessageIdentity(message)} ${at} ${fate}`;
  });
  const rules = explanations.map(({ rule }) => rule);
  return updateDigest(
    digest,
    [canonicalJson(event), ended?.how ?? '', ...sent, ...rules].join('\n'),
  );
}

/**
 * Returns a string that identifies a message. Two sends of the same message get the same string.
 */
export function getMessageIdentity(message: ClusterMessage): string {
  if (message.kind === 'request') return `request ${message.operation.id} ${message.attempt}`;
  if (message.kind === 'reply') return `reply ${message.id} ${message.attempt}`;
  return getProtocolOf(message).formatMessageKey(message);
}
