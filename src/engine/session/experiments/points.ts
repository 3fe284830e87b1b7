import { getProtocol } from '#protocols/registry/protocols';
import { formatBallot } from '#protocols/shared/ballot';
import { formatAddress } from '#simulator/address';
import { getSlotFacts } from '../../safety/recordFacts.ts';
import type {
  MessagePattern,
  PeerName,
  ScriptHighlightTarget,
} from '../../scenario/format/index.ts';
import type { ScriptBuilder } from './scriptBuilder.ts';

export const sent = (pattern: MessagePattern): ScriptHighlightTarget => ({
  sent: { ...pattern, nth: 1 },
});

interface RoundOptions {
  /**
   * Whether to include the messages of phase 1. By default, they are included only if the protocol
   * has no leader.
   */
  readonly withElection?: boolean;
  /** A server to leave out: the messages sent to it are not highlighted. */
  readonly except?: PeerName;
}

/**
 * Returns the highlights that show how a slot's value was chosen: the chosen value, the requests of
 * the ballot that chose it, and the majority's replies.
 */
export function decidingRound(
  script: ScriptBuilder,
  seq: number,
  { withElection, except }: RoundOptions = {},
): ScriptHighlightTarget[] {
  const { hasLeader, phaseMessageKinds } = getProtocol(script.cluster.protocol);
  const [choice] = getSlotFacts(script.simulate().facts, seq).chosen;
  const ballot = formatBallot(choice?.ballot ?? null);
  const proposer = formatAddress(choice?.ballot.server ?? 0);
  const others = script.servers.filter((server) => server !== proposer && server !== except);
  const voters = (choice?.acceptors ?? []).map(formatAddress).filter((one) => one !== proposer);
  function getPhase(phase: keyof typeof phaseMessageKinds): ScriptHighlightTarget[] {
    const [request, reply] = phaseMessageKinds[phase];
    const round = hasLeader && phase === 'promised' ? { ballot } : { ballot, seq };
    return [
      ...others.map((to) => sent({ kind: request, to, ...round })),
      ...voters.map((from) => sent({ kind: reply, from, ...round })),
    ];
  }
  return [
    { chosen: seq },
    ...((withElection ?? !hasLeader) ? getPhase('promised') : []),
    ...getPhase('voted'),
  ];
}
