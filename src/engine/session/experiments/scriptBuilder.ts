import { getServerState } from '#protocols/api/world';
import { getProtocol } from '#protocols/registry/protocols';
import { getPromises } from '#protocols/registry/serverQueries';
import { formatBallot } from '#protocols/shared/ballot';
import { encodeOperation } from '#protocols/shared/kv/index';
import { type Address, formatAddress, parseAddress } from '#simulator/address';
import { microsToMs } from '#simulator/time';
import type {
  ClerkName,
  ClusterSettings,
  Condition,
  MessagePattern,
  PeerName,
  Scenario,
  ScriptHighlightTarget,
  Step,
} from '../../scenario/format/index.ts';
import type { MessageKindName } from '../../scenario/format/messageKinds.ts';
import type { ScriptVerb, StepArgs } from '../../scenario/format/types.ts';
import { createRun, type Snapshot } from '../../scenario/run.ts';
import { CHECK_TIMER } from '../../snapshot/timeouts.ts';

/** How long a script waits for a condition, in virtual milliseconds. */
const WAIT_LIMIT_MS = 2000;
/** Long enough to notice that a leader is missing, and for rival candidates to give up. */
const ELECTION_MS = 500;

/**
 * Writes a script while simulating it, so that later steps and captions can name what happened, such
 * as who was elected.
 */
export interface ScriptBuilder {
  readonly cluster: ClusterSettings;
  readonly servers: readonly PeerName[];
  readonly script: readonly Step[];
  add<V extends ScriptVerb>(verb: V, arg: StepArgs[V]): void;
  /** A caption, and the conditions that make it true. */
  say(text: string, ...claims: readonly Condition[]): void;
  /** Makes the caption that was just added point at these. */
  point(...targets: readonly ScriptHighlightTarget[]): void;
  waitFor(...all: readonly Condition[]): void;
  /** Runs until the server's next heartbeat or progress report is due, and this many milliseconds more. */
  waitForHeartbeat(server: PeerName, offsetMs: number): void;
  /** C1 puts a value, and the script waits for the reply. */
  put(key: string, value: string): void;
  /** A client sends a Put, which reaches the first of these servers at once. The script does not wait. */
  startPut(clerk: ClerkName, key: string, value: string, to: readonly PeerName[]): void;
  /** Waits until no client is waiting for an answer. */
  waitForAnswers(): void;
  /** Runs the first election, and returns the only server that then leads. */
  electLeader(): PeerName;
  /** Waits until all running servers, or those among `voters`, have promised the ballot that wins the coming election. */
  waitForLeader(voters?: readonly PeerName[]): PeerName;
  /** The ballot that a running server with a leader has promised after the steps so far. */
  getPromisedBallot(server: PeerName): string;
  /** Keeps the steps that `write` adds only if it returns true. */
  attempt(write: () => boolean): boolean;
  /** The state after the steps so far. */
  simulate(): Snapshot;
}

export function createScriptBuilder(cluster: ClusterSettings): ScriptBuilder {
  const script: Step[] = [];
  const servers = Array.from({ length: cluster.peers }, (_, i) => formatAddress(i + 1));
  const add: ScriptBuilder['add'] = (verb, arg) => void script.push({ verb, arg } as Step);
  const waitFor: ScriptBuilder['waitFor'] = (...all) =>
    add('until', { when: { all }, within: WAIT_LIMIT_MS });

  function simulate(): Snapshot {
    const scenario: Scenario = { title: '', cluster, script, origin: [] };
    const run = createRun(scenario);
    let snapshot = run.initial;
    while (!run.isFinished(snapshot)) {
      const event = run.next(snapshot);
      if (!event) break;
      snapshot = run.step(snapshot, event).state;
    }
    return snapshot;
  }

  return {
    cluster,
    servers,
    script,
    add,
    waitFor,
    simulate,
    attempt(write) {
      const { length } = script;
      const isKept = write();
      if (!isKept) script.length = length;
      return isKept;
    },
    say: (text, ...all) => add('say', { text, ...(all.length > 0 && { expect: { all } }) }),
    point(...point) {
      const caption = script.pop();
      if (caption?.verb !== 'say') throw new Error('Only a caption can point.');
      add('say', { ...caption.arg, point });
    },
    getPromisedBallot(server) {
      const state = getServerState(simulate().world, parseAddress(server) as Address);
      return formatBallot((state && getPromises(state)[0]?.[1]) ?? null);
    },
    waitForHeartbeat(server, offsetMs) {
      const { timers, now } = simulate().world;
      const timer = timers.find(
        ({ node, name }) => name === 'heartbeat' && formatAddress(node) === server,
      );
      add('run', { ms: Math.max(0, microsToMs((timer?.at ?? now) - now) + offsetMs) });
    },
    put: (key, value) => add('call', { clerk: 'C1', op: 'put', key, value, wait: WAIT_LIMIT_MS }),
    startPut(clerk, key, value, to) {
      add('call', { clerk, op: 'put', key, value, to });
      add('deliver', { kind: 'request', from: clerk, to: to[0] as PeerName, nth: 1 });
    },
    waitForAnswers() {
      const clerks = Array.from({ length: cluster.clerks }, (_, i) => `C${i + 1}`);
      waitFor(...clerks.map((clerk) => ({ waiting: { clerk, value: false } })));
    },
    electLeader() {
      const { commandRole, phaseMessageKinds } = getProtocol(cluster.protocol);
      // All of PMMC's leaders begin phase 1 at once. The highest ballot gets there first.
      if (commandRole === 'replica')
        for (const to of servers.slice(0, -1))
          add('deliver', {
            kind: phaseMessageKinds.promised[0],
            from: servers.at(-1) as PeerName,
            to,
            nth: 1,
          });
      const leader = this.waitForLeader();
      waitFor({ leader });
      return leader;
    },
    waitForLeader(voters = servers) {
      add('run', { ms: ELECTION_MS });
      const up = simulate().world.nodes.flatMap(({ address, state }) =>
        state && voters.includes(formatAddress(address))
          ? [{ peer: formatAddress(address), promised: getPromises(state)[0]?.[1] }]
          : [],
      );
      script.pop();
      const winning = up[0]?.promised ?? null;
      const ballot = formatBallot(winning);
      // A rival that was elected just before may still believe that it leads.
      waitFor({ not: { leader: null } }, ...up.map(({ peer }) => ({ promised: { peer, ballot } })));
      return formatAddress(winning?.server ?? 0);
    },
  };
}

export function dropBroadcast(script: ScriptBuilder, kind: MessageKindName, from: PeerName): void {
  script.add('run', { ms: 4 });
  for (const to of script.servers) if (to !== from) script.add('drop', { kind, from, to, nth: 1 });
}

/** Lets a millisecond pass, and delivers the matching message to each server. Arrivals at one instant would be one stop. */
export function deliverBroadcast(
  script: ScriptBuilder,
  pattern: MessagePattern,
  receivers: readonly PeerName[],
): void {
  script.add('run', { ms: 1 });
  for (const to of receivers) script.add('deliver', { ...pattern, to, nth: 1 });
}

/** Lets a millisecond pass, and delivers the matching message from each server. */
export function deliverReplies(
  script: ScriptBuilder,
  pattern: MessagePattern,
  senders: readonly PeerName[],
): void {
  script.add('run', { ms: 1 });
  for (const from of senders) script.add('deliver', { ...pattern, from, nth: 1 });
}

/** PMMC's leader sends no heartbeats. The waiting leaders ping it instead. */
export const hasPings = ({ cluster }: ScriptBuilder): boolean =>
  getProtocol(cluster.protocol).messageKinds.includes('ping');

/** One check finds the leader's last sign of life, and the next is the first miss. */
const EARLY_CHECKS = 2;

/**
 * Gives this server a head start, because two that time out together would both campaign and distract
 * from the experiment's point. Its last wait runs in full, since the timeline draws it.
 */
export function timeOutFirst(script: ScriptBuilder, peer: PeerName): void {
  for (let checks = 0; checks < EARLY_CHECKS; checks++) {
    script.add('run', { ms: 5 });
    script.add('fire', { peer, timer: CHECK_TIMER });
  }
}

/** The value in the log of a client's first request, if that is this Put. */
export const encodeFirstPut = (clerk: ClerkName, key: string, value: string): string =>
  encodeOperation({ clerk: parseAddress(clerk) as Address, id: 1, op: 'put', key, value });

/** All servers, beginning with this one. */
export const beginningWith = ({ servers }: ScriptBuilder, first: PeerName): readonly PeerName[] => [
  first,
  ...servers.filter((server) => server !== first),
];
