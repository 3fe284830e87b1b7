import type { ReactElement } from 'react';
import { clamp, type Size } from '#lib/geometry';
import { LOST_REPLY } from '../../layout/columns/columnWordings.ts';
import type { PlacedMark } from '../../layout/columns/placeColumn.ts';
import { getLabelWidth, getPartWidth, LABEL_PADDING } from '../../layout/geometry/geometry.ts';
import { isSymbol } from '../../types/columns.ts';
import { getText, type Label } from '../../types/marks.ts';
import { createToPixels, LabelText, type ToPixels } from '../LabelText.tsx';
import { getCrossPoints, POWER_SIGN } from '../paths.ts';

interface MarkShapeProps extends PlacedMark {
  readonly fontSize: number;
}

/**
 * The range of line spacings, in em, for the text in a column's box. The lines in a low box are
 * closer together than those of a heading.
 */
const LINE_PITCH = { least: 1.18, most: 1.35 };

const RADIUS = 0.5;

/**
 * Draws a server's box or symbol in a column. Coordinates are relative to its centre, so that a
 * change of width does not move the text.
 */
export function MarkShape({ mark, box, lines, fontSize }: MarkShapeProps): ReactElement {
  const px = createToPixels(fontSize);
  const { width, height } = box;
  if (isSymbol(mark)) {
    const isFault = mark.kind === 'fault';
    return (
      <>
        <circle className="column-symbol" r={px(isFault ? width / 2 : 0.36)} />
        {isFault && (
          <path className="column-stop" d={POWER_SIGN} transform={`scale(${fontSize})`} />
        )}
      </>
    );
  }
  const textHeight = lines.length * clamp(0.39 * height, LINE_PITCH.least, LINE_PITCH.most);
  const hasUnsaidLoss = mark.reply === 'lost' && !getText(lines).includes(getText([LOST_REPLY]));
  return (
    <>
      <rect
        className="column-box"
        x={px(-width / 2)}
        y={px(-height / 2)}
        width={px(width)}
        height={px(height)}
        rx={px(RADIUS)}
      />
      {mark.waiting?.isReply && <path className="column-offer" d={getOfferPath(box, lines, px)} />}
      {lines.length > 0 && (
        <LabelText rows={lines} align={0.5} height={textHeight} fontSize={fontSize} isBare />
      )}
      {hasUnsaidLoss && (
        <polyline
          className="timeline-cross"
          points={getCrossPoints(px(width / 2), px(0.1 - height / 2), px(0.22))}
        />
      )}
    </>
  );
}

/**
 * Returns the SVG path of the background behind the "deliver reply" action. That action is the
 * box's second line, or the end of its only line.
 */
function getOfferPath({ width, height }: Size, lines: readonly Label[], px: ToPixels): string {
  const right = px(width / 2);
  const bottom = px(height / 2);
  const radius = px(RADIUS);
  const turnTo = (x: number, y: number): string => `A${radius} ${radius} 0 0 1 ${x} ${y}`;
  const lowerRight = `V${bottom - radius}${turnTo(right - radius, bottom)}`;
  const [line = []] = lines;
  const offer = line.at(-1);
  if (lines.length > 1 || !offer)
    return `M${-right} 0H${right}${lowerRight}H${radius - right}${turnTo(-right, bottom - radius)}Z`;
  const left = px(getLabelWidth(line) / 2 - LABEL_PADDING - getPartWidth(offer));
  return `M${left} ${-bottom}H${right - radius}${turnTo(right, radius - bottom)}${lowerRight}H${left}Z`;
}
