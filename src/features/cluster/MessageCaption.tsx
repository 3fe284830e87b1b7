import { memo, type Ref } from 'react';
import type { ClusterMessage } from '../../cluster/world';
import { MessageText } from '../../page/components/MessageText';
import { getLabelWidthEm } from '../../ui/messageLabel';
import type { LabelOffset } from './geometry/labelOffsets';
import { getLabelCenter } from './geometry/placeMessageLabels';

interface MessageCaptionProps {
  readonly message: ClusterMessage;
  readonly text: string;
  /** Font size in pixels. */
  readonly size: number;
  /** Position relative to the message's icon. Without it, the text is centred on the origin. */
  readonly place?: LabelOffset | undefined;
  readonly faint: boolean;
  readonly ref?: Ref<SVGGElement>;
}

/** The ballot and value shown next to a message's icon. */
export const MessageCaption = memo(function MessageCaption(props: MessageCaptionProps) {
  const { message, text, size, place, faint, ref } = props;
  const width = getLabelWidthEm(message, text) * size;
  const { x, y } = place ? getLabelCenter(place, width) : { x: 0, y: 0 };
  return (
    <g ref={ref} className={faint ? 'is-faint' : undefined} aria-hidden>
      <MessageText
        message={message}
        text={text}
        size={size}
        className="message-ballot"
        x={x - width / 2}
        y={y + 0.36 * size}
      />
    </g>
  );
});
