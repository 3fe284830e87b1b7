import type { Value } from './value.ts';

/** The result of Status(seq) in the MIT lab. */
export type InstanceStatus =
  { readonly fate: 'decided'; readonly value: Value } | { readonly fate: 'pending' | 'forgotten' };

/** A slot's status as the interface methods of DSLabs report it. */
export type DslabsSlotStatus = 'empty' | 'accepted' | 'chosen' | 'cleared';
