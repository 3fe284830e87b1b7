import type { ReactElement, ReactNode } from 'react';
import { Fragment, memo } from 'react';
import { useSession } from '../../page/hooks/useSession';
import { useProtocolTerms } from '../../page/hooks/useVocabulary';
import type { Value } from '../../paxos/value';
import type { ClusterMessage } from '../../protocol-api/world';
import { getValueBadge } from '../../session/facts/valueBadges';
import { getMessageLabel } from '../../session/sentences/messageLabel';
import { ValueChip } from '../../ui/ValueChip';
export function RunValue({ value }: { readonly value: Value }): ReactElement {
  const scenario = useSession((state) => state.scenario);
  return <ValueChip {...getValueBadge(scenario, value)} />;
}

/** A message with the words and chips that it has in the timeline. */
export const MessageText = memo(function MessageText({
  message,
}: {
  readonly message: ClusterMessage;
}): ReactNode {
  const scenario = useSession((state) => state.scenario);
  const terms = useProtocolTerms();
  const lines = getMessageLabel(message, {
    terms,
    formatValue: (value) => getValueBadge(scenario, value),
    formatSlots: () => null,
    isVerbose: false,
    showsPiggyback: false,
    showsRequestIds: false,
  });
  return lines.flat().map(({ kind, text, styleIndex = null }, i) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: the parts are identified by position
    <Fragment key={i}>
      {i > 0 && ' '}
      {kind === 'value' ? <ValueChip text={text} styleIndex={styleIndex} /> : <span>{text}</span>}
    </Fragment>
  ));
});
