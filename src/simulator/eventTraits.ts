import type { UntimedEvent } from './events.ts';

type EventType = UntimedEvent<unknown>['type'];

/**
 * The traits that any kind of event may have:
 * - `scheduled`: it also happens by itself, when it is due.
 * - `searchable`: the model checker generates it. Other events must happen before a search starts.
 * - `outage`: it stops a server, or cuts links.
 */
type Extra = 'scheduled' | 'searchable' | 'outage';

/** The traits of one kind of event. A fault or repair must say what it affects. */
type Traits =
  | readonly ['ordinary' | 'setting', ...Extra[]]
  | readonly ['fault' | 'repair', 'message' | 'server' | 'network', ...Extra[]];

const EVENT_TRAITS = {
  deliver: ['ordinary', 'scheduled', 'searchable'],
  fire: ['ordinary', 'scheduled', 'searchable'],
  wait: ['ordinary', 'searchable'],
  call: ['ordinary'],
  drop: ['fault', 'message', 'searchable'],
  duplicate: ['fault', 'message', 'searchable'],
  hold: ['fault', 'message', 'searchable'],
  release: ['repair', 'message', 'searchable'],
  crash: ['fault', 'server', 'searchable', 'outage'],
  restart: ['repair', 'server', 'searchable'],
  pause: ['fault', 'server', 'outage'],
  resume: ['repair', 'server'],
  partition: ['fault', 'network', 'outage'],
  heal: ['repair', 'network'],
  cut: ['fault', 'network', 'outage'],
  mend: ['repair', 'network'],
  deaf: ['fault', 'network'],
  hear: ['repair', 'network'],
  slow: ['fault', 'network'],
  speedUp: ['repair', 'network'],
  weather: ['setting'],
  timeouts: ['setting'],
  rules: ['setting'],
} as const satisfies Record<EventType, Traits>;

/** The kinds of event that have one of the traits `T`. */
export type EventTypeWith<T extends Traits[number]> = {
  [K in keyof typeof EVENT_TRAITS]: T extends (typeof EVENT_TRAITS)[K][number] ? K : never;
}[keyof typeof EVENT_TRAITS];

export const hasTrait = <E extends { readonly type: EventType }, T extends Traits[number]>(
  event: E,
  trait: T,
): event is E & { readonly type: EventTypeWith<T> } =>
  (EVENT_TRAITS[event.type] as readonly Traits[number][]).includes(trait);

export const isFaultOrRepair = <E extends { readonly type: EventType }>(
  event: E,
): event is E & { readonly type: EventTypeWith<'fault' | 'repair'> } =>
  hasTrait(event, 'fault') || hasTrait(event, 'repair');
