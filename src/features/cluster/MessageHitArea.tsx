import { memo, type Ref } from 'react';

interface MessageHitAreaProps {
  readonly id: number;
  readonly name: string;
  /** Icon size. */
  readonly size: number;
  /** Uses a smaller area, so that it does not block other messages. */
  readonly quiet: boolean;
  readonly ref: Ref<SVGGElement>;
}

const MIN_RADIUS = 16;
/** WCAG 2.5.8: 24 pixels across. */
const QUIET_RADIUS = 12;

/**
 * The pointer target around a message's icon. It is drawn below all icons, so that it never covers
 * one.
 */
export const MessageHitArea = memo(function MessageHitArea(props: MessageHitAreaProps) {
  const { id, name, size, quiet, ref } = props;
  const radius = quiet ? QUIET_RADIUS : Math.max(MIN_RADIUS, size);
  return (
    <g ref={ref} data-wire={id} data-menu={`message:${id}`} aria-hidden>
      <title>{`${name}. Click drops it.`}</title>
      <circle className="message-hit" r={radius} />
    </g>
  );
});
