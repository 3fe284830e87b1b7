import { send } from '#simulator/actor';
import type { Address } from '#simulator/address';
import type { Outbox } from '#simulator/stepper';
import type { Ballot } from '../shared/ballot.ts';
import type { Value } from '../shared/value.ts';
import type { BasicRoleMessage } from './messages.ts';
import { RETRY_TIMER } from './proposerActions.ts';
import type {
  Announcement,
  AnsweredEvent,
  ProposerContext,
  ProposerRules,
  RetryEvent,
} from './proposerRules.ts';
import { explainRule } from './ruleFacts.ts';

/**
 * The result of an action that resends a decision. The state for resending is kept only in memory,
 * so if the proposer crashes, a server that missed the decision must learn it through its own
 * Start.
 */
type Update = Partial<ProposerContext> & Outbox<BasicRoleMessage>;

/**
 * Returns the servers that have not yet acknowledged the proposer's decision. The list is empty if
 * no acknowledgements are wanted.
 */
export function getUnackedServers({
  self,
  servers,
  announcement,
}: ProposerContext): readonly Address[] {
  if (!announcement) return [];
  return servers.filter((one) => one !== self && !announcement.answered.includes(one));
}

/**
 * Resends the decision to the servers that have not acknowledged it. A server whose ack was lost
 * sends the ack again.
 */
export function resendDecision(
  proposer: ProposerContext,
  _event: RetryEvent,
  rules: ProposerRules,
): Update {
  const { answered, attempt: before } = proposer.announcement as Announcement;
  const [ballot, value] = [proposer.ballot as Ballot, proposer.value as Value];
  const attempt = before + 1;
  const silent = getUnackedServers(proposer);
  const again = silent.map((to) => send(to, { kind: 'decided', ballot, value, attempt } as const));
  return {
    announcement: { answered, attempt },
    outbox: [
      explainRule('proposer.tellAgain', { ballot, value, silent }),
      ...again,
      {
        type: 'setTimer',
        name: RETRY_TIMER,
        after: rules.resendDecisionAfter(proposer.retryMs, attempt),
      },
    ],
  };
}

/** Records a server's acknowledgement of the decision. The last one cancels the resend timer. */
export function recordAck(proposer: ProposerContext, { from }: AnsweredEvent): Update {
  const { answered, attempt } = proposer.announcement as Announcement;
  const announcement = { answered: [...answered, from], attempt };
  const silent = getUnackedServers({ ...proposer, announcement });
  const explanation = explainRule('proposer.noteAnswer', { from, silent });
  return {
    announcement,
    outbox:
      silent.length > 0 ? [explanation] : [explanation, { type: 'cancelTimer', name: RETRY_TIMER }],
  };
}
