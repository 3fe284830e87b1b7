import type { SessionState } from '#engine/session/state/state';
import type { ProtocolLabels } from '#protocols/shared/protocolLabels';

export type CardsSource = Pick<
  SessionState,
  'scenario' | 'snapshot' | 'trace' | 'eventIndex' | 'records'
> & {
  readonly terms: ProtocolLabels;
  /** Whether the cards mark chosen values, which no server can see. */
  readonly observer: boolean;
};
