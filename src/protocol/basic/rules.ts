import { ACCEPTOR_RULES, type AcceptorRules } from './acceptorRules';
import { LIBRARY_RULES, type LibraryRules } from './libraryRules';
import { PROPOSER_RULES, type ProposerRules } from './proposerRules';
import type { Settings } from './settings';

/** Every decision of a peer in which correctness hides, role by role. */
export interface BasicRules {
  readonly acceptor: AcceptorRules;
  readonly proposer: ProposerRules;
  readonly library: LibraryRules;
}

export const BASIC_RULES: BasicRules = {
  acceptor: ACCEPTOR_RULES,
  proposer: PROPOSER_RULES,
  library: LIBRARY_RULES,
};

/** A Start where the decision is known has nothing to find out. */
const SECOND_EDITION: Partial<LibraryRules> = {
  maySetOut: ({ learner }) => learner.context.value === null,
};

/**
 * What everybody is known to be done with is passed on, so that a server forgets which only ever hears from one other.
 * Safe, for Dones only grow: what was true of everybody when it was found out is true for ever.
 */
const TELLING_ALL: Partial<LibraryRules> = { doneOfAll: ({ done }) => Math.min(...done) };

/** A server alone has nobody to tell. */
const UNTIL_ANSWERED: Partial<ProposerRules> = {
  wantsAnswers: ({ servers }) => servers.length > 1,
};

/** The right rules of a cluster that is set up like this. */
export function rightRules({ edition, announce, tellDone }: Settings): BasicRules {
  const { acceptor, proposer, library } = BASIC_RULES;
  return {
    acceptor,
    proposer: { ...proposer, ...(announce === 'until-answered' && UNTIL_ANSWERED) },
    library: {
      ...library,
      ...(edition >= 2 && SECOND_EDITION),
      ...(tellDone === 'all' && TELLING_ALL),
    },
  };
}
