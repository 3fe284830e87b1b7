import type { MessageCategory } from './viewModels.ts';

/**
 * The traits that a category of message may have:
 * - `phase`: it belongs to phase 1 or phase 2, as a `phaseRequest` or a `phaseReply`.
 * - `agreement`: it is a reply that counts towards a quorum.
 * - `housekeeping`: servers may go on sending it forever.
 */
type Trait = 'phase' | 'phaseRequest' | 'phaseReply' | 'agreement' | 'housekeeping';

const CATEGORY_TRAITS: Readonly<Record<MessageCategory, readonly Trait[]>> = {
  prepare: ['phase', 'phaseRequest'],
  promise: ['phase', 'phaseReply', 'agreement'],
  accept: ['phase', 'phaseRequest'],
  accepted: ['phase', 'phaseReply', 'agreement'],
  reject: ['phase', 'phaseReply'],
  decided: ['housekeeping'],
  ack: ['housekeeping'],
  heartbeat: ['housekeeping'],
  'heartbeat-reply': ['housekeeping'],
  'pre-vote': [],
  'pre-vote-reply': [],
  request: [],
  reply: [],
};

export const hasCategoryTrait = (category: MessageCategory, trait: Trait): boolean =>
  CATEGORY_TRAITS[category].includes(trait);
