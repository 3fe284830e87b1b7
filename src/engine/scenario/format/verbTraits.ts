import type { ScriptVerb } from './stepSchemas.ts';

/**
 * The traits that a script verb may have:
 * - `passive`: it only waits, checks a condition or shows text.
 * - `serverCall`: it makes a call on a server, which only some protocols support.
 * - `portable`: a step with this verb means the same under every protocol.
 * - `namesNodes`: its argument is the name of a node, or a list of such names.
 * - `link`: its argument is a link, whose two ends must differ.
 */
type Trait = 'passive' | 'serverCall' | 'portable' | 'namesNodes' | 'link';

const VERB_TRAITS = {
  start: ['serverCall'],
  done: ['serverCall'],
  propose: ['serverCall'],
  reconfigure: ['serverCall'],
  call: ['portable'],
  workload: ['portable'],
  redirect: [],
  kill: ['portable', 'namesNodes'],
  restart: ['portable', 'namesNodes'],
  pause: ['portable', 'namesNodes'],
  resume: ['portable', 'namesNodes'],
  partition: ['portable', 'namesNodes'],
  heal: ['portable'],
  deaf: ['portable', 'namesNodes'],
  hear: ['portable', 'namesNodes'],
  slow: ['portable', 'namesNodes'],
  speedUp: ['portable', 'namesNodes'],
  cut: ['portable', 'link'],
  mend: ['portable', 'link'],
  network: ['portable'],
  timeouts: ['portable'],
  broken: [],
  drop: [],
  deliver: [],
  duplicate: [],
  hold: [],
  release: [],
  fire: [],
  run: ['passive', 'portable'],
  note: ['passive', 'portable'],
  until: ['passive'],
  expect: ['passive'],
  never: ['passive'],
  say: ['passive'],
  ask: ['passive'],
} as const satisfies Record<ScriptVerb, readonly Trait[]>;

export type VerbWith<T extends Trait> = {
  [V in keyof typeof VERB_TRAITS]: T extends (typeof VERB_TRAITS)[V][number] ? V : never;
}[keyof typeof VERB_TRAITS];

export const hasVerbTrait = <T extends Trait>(verb: ScriptVerb, trait: T): verb is VerbWith<T> =>
  (VERB_TRAITS[verb] as readonly Trait[]).includes(trait);

export const listVerbsWith = (trait: Trait): ScriptVerb[] =>
  (Object.keys(VERB_TRAITS) as ScriptVerb[]).filter((verb) => hasVerbTrait(verb, trait));
