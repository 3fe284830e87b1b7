import type { MessageCategory } from './viewModels.ts';

/**
 * The traits that a category of message may have:
 * - `phase`: it belongs to phase 1 or phase 2, as a `phaseRequest` or a `phaseReply`.
 * - `agreement`: it is a reply that counts towards a quorum.
 * - `housekeeping`: servers may go on sending it forever.
 * - `value`: it carries the value that is being agreed on.
 */
type Trait = 'phase' | 'phaseRequest' | 'phaseReply' | 'agreement' | 'housekeeping' | 'value';

const CATEGORY_TRAITS: Readonly<Record<MessageCategory, readonly Trait[]>> = {
  prepare: ['phase', 'phaseRequest'],
  promise: ['phase', 'phaseReply', 'agreement'],
  accept: ['phase', 'phaseRequest', 'value'],
  accepted: ['phase', 'phaseReply', 'agreement'],
  reject: ['phase', 'phaseReply'],
  decided: ['housekeeping', 'value'],
  ack: ['housekeeping'],
  heartbeat: ['housekeeping'],
  'heartbeat-reply': ['housekeeping'],
  'pre-vote': [],
  'pre-vote-reply': [],
  request: ['value'],
  reply: [],
};

export const hasCategoryTrait = (category: MessageCategory, trait: Trait): boolean =>
  CATEGORY_TRAITS[category].includes(trait);
