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
/**
 * How far ahead the script builder simulates to find an election's winner. It is long enough for a
 * missing leader to be noticed, and for rival candidates to give up.
 */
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
  /**
   * Adds a caption. `claims` are conditions that must hold at that point for the caption to be
   * true.
   */
  say(text: string, ...claims: readonly Condition[]): void;
  /** Makes the caption that was just added highlight these targets. */
  point(...targets: readonly ScriptHighlightTarget[]): void;
  waitFor(...all: readonly Condition[]): void;
  /**
   * Adds a step that waits until `offsetMs` after the server's next heartbeat or progress report is
   * due.
   */
  waitForHeartbeat(server: PeerName, offsetMs: number): void;
  /** Adds a step in which C1 sends a Put and the script waits for the reply. */
  put(key: string, value: string): void;
  /**
   * Adds steps in which a client sends a Put that reaches the first server of `to` at once. The
   * script does not wait for the reply.
   */
  startPut(clerk: ClerkName, key: string, value: string, to: readonly PeerName[]): void;
  /** Adds a step that waits until every client has received its reply. */
  waitForAnswers(): void;
  /** Adds steps that run the first election, and returns the only server that then leads. */
  electLeader(): PeerName;
  /**
   * Adds a step that waits until all running servers, or those among `voters`, have promised the
   * ballot that wins the coming election. Returns the winner.
   */
  waitForLeader(voters?: readonly PeerName[]): PeerName;
  /**
   * Returns the ballot that a server has promised after the steps so far. The server must be
   * running, and the protocol must have a leader.
   */
  getPromisedBallot(server: PeerName): string;
  /**
   * Calls `write`, and removes the steps that it added unless it returns true. Returns the same
   * result.
   */
  attempt(write: () => boolean): boolean;
  /** Plays the steps added so far and returns the resulting snapshot. */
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

/**
 * Adds steps that wait one millisecond and then deliver the matching message to each receiver. The
 * wait keeps these arrivals apart from earlier ones, because playback pauses only once for events
 * at the same instant.
 */
export function deliverBroadcast(
  script: ScriptBuilder,
  pattern: MessagePattern,
  receivers: readonly PeerName[],
): void {
  script.add('run', { ms: 1 });
  for (const to of receivers) script.add('deliver', { ...pattern, to, nth: 1 });
}

/** Adds steps that wait one millisecond and then deliver the matching message from each sender. */
export function deliverReplies(
  script: ScriptBuilder,
  pattern: MessagePattern,
  senders: readonly PeerName[],
): void {
  script.add('run', { ms: 1 });
  for (const from of senders) script.add('deliver', { ...pattern, from, nth: 1 });
}

/**
 * Whether the protocol detects a failed leader by pings rather than by heartbeats. In PMMC, the
 * waiting leaders ping the active one.
 */
export const hasPings = ({ cluster }: ScriptBuilder): boolean =>
  getProtocol(cluster.protocol).messageKinds.includes('ping');

/**
 * How many of a server's periodic checks on the leader `timeOutFirst` fires early. The first check
 * finds that the leader has been heard from since the previous one. The second is the first to find
 * the leader silent.
 */
const EARLY_CHECKS = 2;

/**
 * Adds steps that make this server time out before the others, by firing its first leader checks
 * early. Two servers that timed out together would both start an election, which would distract.
 * The last wait runs in full, because the timeline draws it.
 */
export function timeOutFirst(script: ScriptBuilder, peer: PeerName): void {
  for (let checks = 0; checks < EARLY_CHECKS; checks++) {
    script.add('run', { ms: 5 });
    script.add('fire', { peer, timer: CHECK_TIMER });
  }
}

/** Returns the log value of this Put, given that it is the client's first request. */
export const encodeFirstPut = (clerk: ClerkName, key: string, value: string): string =>
  encodeOperation({ clerk: parseAddress(clerk) as Address, id: 1, op: 'put', key, value });

/** Returns the names of all servers, with `first` moved to the front. */
export const beginningWith = ({ servers }: ScriptBuilder, first: PeerName): readonly PeerName[] => [
  first,
  ...servers.filter((server) => server !== first),
];
