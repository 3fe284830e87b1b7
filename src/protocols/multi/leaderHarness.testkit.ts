import type { Effect } from '#simulator/actor';
import type { Address } from '#simulator/address';
import { formatTimerEffects, getFiredRules } from '#testing/protocols/effects.testkit';
import { getBugsById, log, showSent, showSlots, votes } from '#testing/protocols/multi.testkit';
import { ballot, ballotOrNone } from '#testing/protocols/shared/ballot.testkit';
import { formatBallot } from '../shared/ballot.ts';
import { applyBugs } from '../shared/bug.ts';
import { createLeaderContext } from './electionRules.ts';
import { createLeaderRole, type LeaderRole, type LeaderState } from './leader.ts';
import type { LeaderEvent, WithLog } from './leaderTypes.ts';
import type { LearnerContext } from './learnerRules.ts';
import type { MultiRoleMessage } from './roleMessages.ts';
import { getCorrectMultiRules } from './rules.ts';
import { DEFAULT_MULTI_SETTINGS, type MultiSettings } from './settings.ts';

type WithoutLog<E> = E extends WithLog<infer Plain> ? Omit<Plain, 'log'> : never;

interface PromiseOf {
  readonly ballot?: string;
  readonly promised?: string;
  readonly votes?: string;
  readonly decided?: string;
  readonly cleared?: number;
}

interface VoteOf {
  readonly ballot?: string;
  readonly accepted?: boolean;
  readonly promised?: string;
}

interface ReplyOf {
  readonly ballot?: string;
  readonly promised?: string;
  readonly of?: number;
  readonly beat?: number;
}

/**
 * Runs the Multi-Paxos leader role of one server, S1 by default, in isolation. The test plays the
 * other roles and servers.
 */
export class LeaderHarness {
  state: LeaderState;
  effects: readonly Effect<MultiRoleMessage>[] = [];
  private readonly role: LeaderRole;
  /** The log of the learner on the same server as the leader. */
  private log: LearnerContext = { decided: log(), executed: 0, cleared: 0 };

  constructor(
    servers: number,
    {
      self = 1,
      timers = {},
      wrong = [],
      ...settings
    }: Partial<MultiSettings> & {
      self?: Address;
      timers?: Record<string, number>;
      wrong?: readonly string[];
    } = {},
  ) {
    const everybody = Array.from({ length: servers }, (_, i) => i + 1);
    const all = { ...DEFAULT_MULTI_SETTINGS, ...settings };
    this.role = createLeaderRole(
      applyBugs(getCorrectMultiRules(all), getBugsById(wrong)).leader,
      all,
    );
    this.state = this.role.initial(createLeaderContext(self, everybody, timers, all));
  }

  /**
   * Sets the log of the learner on the leader's own server, which the leader reads with each event.
   */
  knows(decided: string, executed = 0, cleared = 0): this {
    this.log = { decided: log(decided), executed, cleared };
    return this;
  }

  begin = () => this.take({ type: 'BEGIN' });
  check = () => this.take({ type: 'CHECK' });
  backoff = () => this.take({ type: 'BACKOFF' });
  beat = () => this.take({ type: 'HEARTBEAT_DUE' });
  clear = (bound: number) => this.take({ type: 'CLEAR', bound });
  propose = (value: string) => this.take({ type: 'PROPOSE', value });
  /** Asks the leader to propose a value that comes from a client's request. */
  request = (value: string) => this.take({ type: 'PROPOSE', value, isRequest: true });

  /**
   * Notifies the leader of a message, of any kind, from the server `from` whose highest ballot is
   * `number`.
   */
  seen(from: Address, number: string): this {
    return this.take({ type: 'SEEN', from, ballot: ballot(number) });
  }

  /**
   * Delivers a P1B to the leader. By default it is a promise of the current ballot that reports no
   * votes.
   */
  p1b(from: Address, overrides: PromiseOf = {}): this {
    const asked = overrides.ballot ?? this.ballot;
    return this.take({
      type: 'P1B',
      kind: 'p1b',
      from,
      ballot: ballot(asked),
      promised: ballot(overrides.promised ?? asked),
      accepted: votes(overrides.votes),
      decided: log(overrides.decided),
      cleared: overrides.cleared ?? 0,
      attempt: 0,
    });
  }

  /** Delivers a P2B to the leader. By default it is a vote in the current ballot. */
  p2b(from: Address, slot: number, overrides: VoteOf = {}): this {
    const asked = overrides.ballot ?? this.ballot;
    return this.take({
      type: 'P2B',
      kind: 'p2b',
      from,
      ballot: ballot(asked),
      slot,
      accepted: overrides.accepted ?? true,
      promised: ballotOrNone(overrides.promised ?? asked),
      attempt: 0,
    });
  }

  /** Delivers a heartbeat reply to the leader. By default it is for the current ballot. */
  reply(from: Address, executed: number, overrides: ReplyOf = {}): this {
    const asked = overrides.ballot ?? this.ballot;
    return this.take({
      type: 'HEARTBEAT_REPLY',
      kind: 'heartbeat-reply',
      from,
      ballot: ballot(asked),
      promised: ballotOrNone(overrides.promised ?? asked),
      executed,
      decidedUpTo: overrides.of ?? executed,
      beat: overrides.beat ?? 1,
    });
  }

  /** Fires the heartbeat check twice, so that the server starts phase 1. */
  campaign(): this {
    return this.check().check();
  }

  /**
   * Makes the server the leader. It starts an election and gets promises without votes from the
   * lowest-numbered servers, until it has a majority.
   */
  lead(): this {
    while (this.phase === 'following') this.check();
    for (let from = 1; this.phase === 'electing'; from++) this.p1b(from);
    return this;
  }

  get phase(): string {
    return this.state.value;
  }

  /** The server's own latest ballot, as text. */
  get ballot(): string {
    return formatBallot(this.state.context.ballot);
  }

  /** The ballot of the server that this one believes to be the leader, as text. */
  get follows(): string {
    return formatBallot(this.state.context.seen);
  }

  /**
   * The leader's proposals as text. Each has its slot, its value and its voters, such as "1=a S1
   * S2".
   */
  get proposals(): string {
    return showSlots(this.state.context.proposals, ({ value, votes: by }) =>
      [value, ...by.map((server) => `S${server}`)].join(' '),
    );
  }

  get said(): string[] {
    return showSent(this.effects);
  }

  get rules(): string[] {
    return getFiredRules(this.effects);
  }

  get timers(): string[] {
    return formatTimerEffects(this.effects);
  }

  private take(event: WithoutLog<LeaderEvent>): this {
    const { state, effects } = this.role.step(this.state, {
      log: this.log,
      ...event,
    } as LeaderEvent);
    this.state = state;
    this.effects = effects;
    return this;
  }
}
