import type { LogEntry } from './learnerRules.ts';
import type { MultiMessage } from './messages.ts';

/** A network message, or a local message to other roles on the same server. */
export type MultiRoleMessage =
  | MultiMessage
  /** Tells the local learner that these entries are decided. */
  | { readonly kind: 'learn'; readonly entries: readonly LogEntry[] }
  /**
   * Tells all local roles to garbage-collect, because every server has executed up to slot `bound`.
   */
  | { readonly kind: 'clear'; readonly bound: number };

/** The address used for local messages. */
export const LOCAL_ADDRESS = 0;
