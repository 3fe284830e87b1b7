import { memo, type Ref } from 'react';
import { getMessageCategory } from '../../cluster/messages';
import type { ClusterMessage } from '../../cluster/world';
import type { Envelope } from '../../sim/world';
import { MessageIcon } from '../../ui/MessageIcon';
import { CrossMark } from './CrossMark';

interface MessageButtonProps {
  readonly envelope: Envelope<ClusterMessage>;
  /** Accessible name. */
  readonly name: string;
  readonly size: number;
  readonly held: boolean;
  /** State classes: outside the focused slot, highlighted, selected or about to be dropped. */
  readonly className: string;
  readonly ref: Ref<SVGGElement>;
}

/** A message in flight, as a button that drops it. The parent group handles its events. */
export const MessageButton = memo(function MessageButton({
  envelope,
  name,
  size,
  held,
  className,
  ref,
}: MessageButtonProps) {
  return (
    // biome-ignore lint/a11y/useSemanticElements: an HTML button cannot be used inside SVG
    <g
      ref={ref}
      role="button"
      tabIndex={0}
      aria-label={held ? `${name}, held` : name}
      className={`message ${className}`}
      data-wire={envelope.id}
      data-menu={`message:${envelope.id}`}
    >
      <circle className="message-halo" r={size * 0.95} />
      {held && <circle className="message-held" r={size * 0.95} />}
      <circle className="message-core" r={size * 0.6} />
      <g className="message-mark">
        <MessageIcon sign={getMessageCategory(envelope.message)} size={size} />
      </g>
      <CrossMark size={size} />
    </g>
  );
});
