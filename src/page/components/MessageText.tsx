import type { ClusterMessage } from '../../cluster/world';
import type { Value } from '../../paxos/value';
import { getSingleCarriedValue } from '../../session/selectors/presentationViews';
import { getValueBadge } from '../../session/selectors/valueBadges';
import { getBadgeCorners } from '../../ui/badgeCorners';
import {
  BADGE_PADDING_EM,
  CHAR_WIDTH_EM,
  getBadgeWidthEm,
  truncateValue,
} from '../../ui/messageLabel';
import { fitCornerRadii, getRoundedBoxPath } from '../../ui/roundedBox';
import { useSession } from '../hooks/useSession';
import '../../ui/badges.css';

interface MessageTextProps {
  readonly message: ClusterMessage;
  /** The result of `formatBallotLabel`. */
  readonly text: string;
  /** Font size in pixels. */
  readonly size: number;
  /** `x` and `y` are the start of the text's baseline. */
  readonly x: number;
  readonly y: number;
  readonly className: string;
}

/** The SVG text beside a message's icon: a badge for its value, then its ballot. */
export function MessageText({ message, text, size, x, y, className }: MessageTextProps) {
  const value = getSingleCarriedValue(message);
  return (
    <>
      {value !== null && <SvgValueBadge value={value} size={size} x={x} y={y} />}
      <text className={className} x={x + getBadgeWidthEm(message) * size} y={y}>
        {text}
      </text>
    </>
  );
}

const BASELINE_TO_CENTER_EM = 0.36;
const BADGE_HEIGHT_EM = 1.25;

/** The SVG counterpart of `InlineValueBadge`. */
function SvgValueBadge({
  value,
  size,
  x,
  y,
}: { value: Value } & Pick<MessageTextProps, 'size' | 'x' | 'y'>) {
  const scenario = useSession((state) => state.scenario);
  const badge = getValueBadge(scenario, value);
  const text = truncateValue(value);
  const box = {
    x,
    y: y - (BASELINE_TO_CENTER_EM + BADGE_HEIGHT_EM / 2) * size,
    width: (text.length * CHAR_WIDTH_EM + 2 * BADGE_PADDING_EM) * size,
    height: BADGE_HEIGHT_EM * size,
  };
  const [a, b, c, d] = getBadgeCorners(badge);
  const corners = fitCornerRadii([a * size, b * size, c * size, d * size], box);
  return (
    <g className="face-label" data-look={badge.styleIndex ?? undefined}>
      <path d={getRoundedBoxPath(box, corners)} />
      <text x={x + BADGE_PADDING_EM * size} y={y}>
        {text}
      </text>
    </g>
  );
}
