import type { ReactElement, ReactNode } from 'react';
import { Fragment, memo } from 'react';
import { getValueBadge } from '#engine/narration/facts/valueBadges';
import { getMessageLabel } from '#engine/narration/sentences/messageLabel';
import type { ClusterMessage } from '#protocols/api/world';
import type { Value } from '#protocols/shared/value';
import { ValueChip } from '../../../design-system/ValueChip.tsx';
import { fitEntryLabel } from '../../../diagrams/fitEntryLabel.ts';
import { useSession } from '../../../hooks/useSession.ts';
import { useProtocolTerms } from '../../../hooks/useVocabulary.ts';

/**
 * The maximum width of the text in a value's badge, in em. A badge of this size fits in a row of
 * the list of messages in flight.
 */
const MAX_TEXT_WIDTH = 6.4;

interface RunValueProps {
  readonly value: Value;
  readonly maxWidth?: number;
}

export function RunValue({ value, maxWidth = MAX_TEXT_WIDTH }: RunValueProps): ReactElement {
  const scenario = useSession((state) => state.scenario);
  const badge = getValueBadge(scenario, value);
  const text = fitEntryLabel(value, maxWidth);
  return (
    <span title={text === badge.text ? undefined : badge.text}>
      <ValueChip {...badge} text={text} />
    </span>
  );
}

/** Renders a message's label with the same words and value badges as in the timeline. */
export const MessageText = memo(function MessageText({
  message,
}: {
  readonly message: ClusterMessage;
}): ReactNode {
  const scenario = useSession((state) => state.scenario);
  const terms = useProtocolTerms();
  const lines = getMessageLabel(message, {
    terms,
    formatValue: (value) => ({
      ...getValueBadge(scenario, value),
      text: fitEntryLabel(value, MAX_TEXT_WIDTH),
    }),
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
