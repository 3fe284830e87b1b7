import type { Bug } from '../../shared/bug.ts';
import type { AcceptorRules } from '../acceptorRules.ts';
import type { PeerRules } from '../peerRules.ts';
import type { ProposerRules } from '../proposerRules.ts';
import type { BasicRules } from '../rules.ts';

export type BasicBug = Bug<BasicRules>;

type RulesOverride = BasicBug['applyTo'];

export function overrideAcceptor(
  change: (correct: AcceptorRules) => Partial<AcceptorRules>,
): RulesOverride {
  return (rules) => ({ ...rules, acceptor: { ...rules.acceptor, ...change(rules.acceptor) } });
}

export function overrideProposer(
  change: (correct: ProposerRules) => Partial<ProposerRules>,
): RulesOverride {
  return (rules) => ({ ...rules, proposer: { ...rules.proposer, ...change(rules.proposer) } });
}

export function overridePeer(change: (correct: PeerRules) => Partial<PeerRules>): RulesOverride {
  return (rules) => ({ ...rules, library: { ...rules.library, ...change(rules.library) } });
}
