import type { ReactElement } from 'react';
import { getCrossPoints } from '../../layout/paths';
import { getText } from '../../types';
import { createToPixels, LabelText } from '../../view/LabelText';
import { LOST_REPLY, measureLines } from '../layout/columnWordings';
import type { PlacedMark } from '../layout/placeColumn';
import { isSymbol } from '../types';

interface MarkShapeProps extends PlacedMark {
  readonly fontSize: number;
}

/** The lines in a mark stand closer together than those of a heading. In em. */
const LINE_PITCH = 1.18;

/** Relative to the mark's top left corner. */
export function MarkShape({ mark, box, lines, fontSize }: MarkShapeProps): ReactElement {
  const px = createToPixels(fontSize);
  const { width, height } = box;
  if (isSymbol(mark)) {
    const middle = px(width / 2);
    const isFault = mark.kind === 'fault';
    return (
      <>
        <circle className="column-symbol" cx={middle} cy={middle} r={isFault ? middle : px(0.36)} />
        {isFault && (
          <path className="column-stop" d={`M${middle - px(0.3)} ${middle}h${px(0.6)}`} />
        )}
      </>
    );
  }
  const textHeight = lines.length * LINE_PITCH;
  const left = (width - measureLines(lines)) / 2;
  const hasUnsaidLoss = mark.reply === 'lost' && !getText(lines).includes(getText([LOST_REPLY]));
  return (
    <>
      <rect className="column-box" width={px(width)} height={px(height)} rx={px(0.5)} />
      {lines.length > 0 && (
        <g
          className="column-text"
          transform={`translate(${px(left)} ${px((height - textHeight) / 2)})`}
        >
          <LabelText
            rows={lines}
            align={0.5}
            height={textHeight}
            fontSize={fontSize}
            hasBackground={false}
          />
        </g>
      )}
      {hasUnsaidLoss && (
        <polyline
          className="timeline-cross"
          points={getCrossPoints(px(width), px(0.1), px(0.22))}
        />
      )}
    </>
  );
}
