import { createInitialFacts, type HistoryVariables, recordFacts } from '#engine/safety/recordFacts';
import type { Violation } from '#protocols/api/properties/property';
import type {
  ClusterCall,
  ClusterEvent,
  ClusterMessage,
  ClusterWorld,
  ServerState,
} from '#protocols/api/world';
import { createKernel, type Kernel } from '#simulator/kernel';
import type { MessageTraits } from '#simulator/network';
import { ballot } from '../../protocols/shared/ballot.testkit.ts';
import { checkStep } from './safetyChecker.testkit.ts';

// Shared helpers for property tests.

/** Parses a vote written as ballot and value, such as "1.S1:x". */
export function parseVote(text: string) {
  const [number = '', value = ''] = text.split(':');
  return { ballot: ballot(number), value };
}

/** Builds the record that a value such as "1.S1:x" was chosen by the votes of S2 and S3. */
export const chosen = (text: string) => ({ ...parseVote(text), at: 0, acceptors: [2, 3] });
export const voted = (text: string, ...acceptors: number[]) => ({ ...parseVote(text), acceptors });

export const getViolationIds = (violations: readonly Violation[]) =>
  violations.map(({ property }) => property);

type TestKernel = Kernel<ServerState, ClusterMessage, ClusterCall>;

/** Creates a simulator kernel for any server actor, correct or buggy. */
export function createTestKernel(server: object, post: object): TestKernel {
  return createKernel(server as never, post as MessageTraits<ClusterMessage>);
}

const STORM = { delay: [1, 60], loss: 0.2, replyLoss: 0.1, duplicate: 0.1 } as const;

/** Creates the initial state of a cluster whose network delays, loses and duplicates messages. */
export function createLossyWorld(kernel: TestKernel, { servers = 3, seed = 1 } = {}): ClusterWorld {
  const config = { servers, seed, delivery: 'auto', storage: 'durable', timerMs: {} } as const;
  return kernel.initial({ ...config, weather: STORM }) as ClusterWorld;
}

/** An event without a time; it happens immediately. */
type UntimedAction = ClusterEvent extends infer E
  ? E extends ClusterEvent
    ? Omit<E, 'at'>
    : never
  : never;

/** Runs a cluster, checks the safety properties after each event, and records all violations. */
export class CheckedRun {
  world: ClusterWorld;
  facts: HistoryVariables;
  violations: readonly Violation[] = [];
  private readonly kernel: TestKernel;

  constructor(kernel: TestKernel, world: ClusterWorld) {
    this.kernel = kernel;
    this.world = world;
    this.facts = createInitialFacts(world.nodes.length);
  }

  happen(event: ClusterEvent): void {
    const before = this.world;
    const { world: after, outcome } = this.kernel.step(before as never, event);
    this.world = after as unknown as ClusterWorld;
    const step = { before, event, outcome, after: this.world };
    this.facts = recordFacts(this.facts, step);
    this.violations = checkStep(this.violations, step, this.facts);
  }

  act(action: UntimedAction): void {
    this.happen({ ...action, at: this.world.now } as ClusterEvent);
  }

  /** Runs up to `max` scheduled events. */
  rest(max: number): void {
    for (let i = 0; i < max; i++) {
      const event = this.kernel.next(this.world as never);
      if (!event) return;
      this.happen(event);
    }
  }
}
