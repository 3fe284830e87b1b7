import { ACCEPTOR_RULES, type AcceptorRules } from './acceptorRules.ts';
import { getEditionOverrides } from './editions.ts';
import { PEER_RULES, type PeerRules } from './peerRules.ts';
import { PROPOSER_RULES, type ProposerRules } from './proposerRules.ts';
import type { BasicSettings } from './settings.ts';

/** All decisions that a peer's correctness depends on, by role. */
export interface BasicRules {
  readonly acceptor: AcceptorRules;
  readonly proposer: ProposerRules;
  readonly library: PeerRules;
}

export const BASIC_RULES: BasicRules = {
  acceptor: ACCEPTOR_RULES,
  proposer: PROPOSER_RULES,
  library: PEER_RULES,
};

/**
 * Makes messages say how far all servers have applied the log, so that a server that hears from
 * only one other server can still garbage-collect. This is safe because a server's reported
 * progress only grows.
 */
const PROPAGATE_ALL_DONE: Partial<PeerRules> = { doneOfAll: ({ done }) => Math.min(...done) };

/**
 * The rules for resending a decision until every server has acknowledged it. A one-server cluster
 * needs no acknowledgements.
 */
const UNTIL_ANSWERED: Partial<ProposerRules> = {
  wantsAcks: ({ servers }) => servers.length > 1,
};

export function getCorrectBasicRules({ edition, announce, tellDone }: BasicSettings): BasicRules {
  const { acceptor, proposer, library } = BASIC_RULES;
  return {
    acceptor,
    proposer: { ...proposer, ...(announce === 'until-answered' && UNTIL_ANSWERED) },
    library: {
      ...library,
      ...getEditionOverrides(edition).library,
      ...(tellDone === 'all' && PROPAGATE_ALL_DONE),
    },
  };
}
