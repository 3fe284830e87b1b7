import { assign, createMachine, type EventObject } from 'xstate';
import { createRoleStepper, type Outbox, type RoleStepper } from '#simulator/stepper';
import type { Edition } from './edition.ts';
import type { PreemptionPolicy } from './preemption.ts';

// XState types every named guard and action with all events of its machine, so each would have to cast
// its event. Here each declares the event it handles, and a transition may name it only for that event.

/** The settings that determine which transitions a role's state machine has. */
export interface MachineSettings {
  readonly edition?: Edition;
  readonly preemption?: PreemptionPolicy;
  readonly announce?: 'once' | 'until-answered';
  readonly monitor?: 'preempted' | 'promised';
}

/** A transition's `meta`: the settings under which the transition exists. */
export interface TransitionMeta extends Omit<MachineSettings, 'edition'> {
  readonly fromEdition?: Edition;
  readonly beforeEdition?: Edition;
}

/**
 * Whether a transition with this `meta` exists under the given settings. A setting that is not
 * given excludes no transition.
 */
export function existsWith(
  meta: TransitionMeta,
  { edition, preemption, announce, monitor }: MachineSettings,
): boolean {
  const { fromEdition = 1, beforeEdition = Number.POSITIVE_INFINITY } = meta;
  const agree = (wanted?: string, given?: string): boolean => !wanted || !given || wanted === given;
  return (
    (!edition || (fromEdition <= edition && edition < beforeEdition)) &&
    agree(meta.preemption, preemption) &&
    agree(meta.announce, announce) &&
    agree(meta.monitor, monitor)
  );
}

/** A role's guards or actions, keyed by the label that the state chart shows for them. */
type Handlers<C, R, Result> = Readonly<
  Record<string, (context: C, event: never, rules: R) => Result>
>;

type EventOfType<E extends EventObject, Type> = E extends unknown
  ? Type extends E['type']
    ? E
    : never
  : never;

/** The labels of the handlers that accept this event. */
type LabelsFor<H, Event> = {
  [Label in keyof H & string]: H[Label] extends (
    context: never,
    event: Event,
    rules: never,
  ) => unknown
    ? Label
    : never;
}[keyof H & string];

interface Transition<
  Guard extends string = string,
  Action extends string = string,
  State extends string = string,
> {
  readonly meta?: TransitionMeta;
  readonly guard?: Guard;
  readonly target?: State;
  readonly actions?: Action;
}

/**
 * One transition or a list of them. Of several transitions, the first whose guard holds is taken.
 */
type OneOrMore<T> = T | readonly T[];

type TransitionsByEvent<E extends EventObject, G, A, State extends string> = {
  readonly [Type in E['type']]?: OneOrMore<
    Transition<LabelsFor<G, EventOfType<E, Type>>, LabelsFor<A, EventOfType<E, Type>>, State>
  >;
};

/** An XState configuration with flat states. */
interface MachineConfig<State extends string, On> {
  readonly id: string;
  readonly initial: NoInfer<State>;
  readonly states: {
    readonly [_ in State]: {
      /** The `label` is shown in place of the state's id. */
      readonly meta?: { readonly label: string };
      readonly on?: NoInfer<On>;
    };
  };
}

interface RoleSetup<C, M, E extends EventObject, G, A> {
  /**
   * Creates the stepper for a role's XState machine, keeping only the transitions that exist under
   * these settings.
   */
  createRole<State extends string>(
    config: MachineConfig<State, TransitionsByEvent<E, G, A, State>>,
    settings?: MachineSettings,
  ): RoleStepper<C, M, E>;
}

/**
 * Like XState's `setup`. A guard or action gets the context, the event and the role's `rules`. An
 * action returns the changes to the context, and its effects in `outbox`.
 */
export function setupRole<
  C,
  M,
  E extends EventObject,
  A extends Handlers<C, NoInfer<R>, Partial<C> & Outbox<M>>,
  G extends Handlers<C, NoInfer<R>, boolean>,
  R = undefined,
>({
  rules,
  guards,
  actions,
}: {
  readonly rules?: R;
  readonly types: { readonly context: C; readonly events: E; readonly messages: M };
  readonly guards?: G;
  readonly actions: A;
}): RoleSetup<C, M, E, G, A> {
  const implementations = {
    guards: mapValues(guards ?? {}, (guard) => withXStateArguments(guard, rules)),
    actions: mapValues(actions, (action) => assign(withXStateArguments(action, rules))),
  };
  return {
    createRole: (config, settings = {}) =>
      createRoleStepper(createMachine(selectTransitions(config, settings), implementations)),
  };
}

/**
 * Adapts a guard or action to the arguments that XState passes. The casts are safe, because the
 * types of `createRole` ensure that the handler gets only events that it accepts.
 */
function withXStateArguments<Result>(
  handler: (context: never, event: never, rules: never) => Result,
  rules: unknown,
): (args: { context: unknown; event: unknown }) => Result {
  return ({ context, event }) => handler(context as never, event as never, rules as never);
}

type AnyConfig = MachineConfig<string, Readonly<Record<string, OneOrMore<Transition> | undefined>>>;

function selectTransitions(config: AnyConfig, settings: MachineSettings): AnyConfig {
  const states = mapValues(config.states, ({ on = {}, ...state }) => ({
    ...state,
    on: mapValues(on, (transitions = []) =>
      [transitions].flat().filter(({ meta = {} }) => existsWith(meta, settings)),
    ),
  }));
  return { ...config, states };
}

function mapValues<T, U>(
  record: Readonly<Record<string, T>>,
  map: (value: T) => U,
): Record<string, U> {
  return Object.fromEntries(Object.entries(record).map(([key, value]) => [key, map(value)]));
}
