import { Fragment } from 'react';
import { getBadgeCorners } from '../../badgeCorners';
import { type CornerRadii, fitCornerRadii, getRoundedBoxPath } from '../../roundedBox';
import { getLabelWidth, getPartWidth, LABEL_PADDING, LINE_HEIGHT, PART_GAP } from './geometry';
import type { LabelPart } from './model';
import type { PlacedLabel } from './placement';

/** Converts em to pixels. */
export type ToPixels = (em: number) => number;

const BADGE_HEIGHT = 1.16;
/** From the middle of a line down to its baseline. */
export const BASELINE = 0.35;

/** A label's background, text and value badges, relative to its top left corner. */
export function LabelText({ label, px }: { readonly label: PlacedLabel; readonly px: ToPixels }) {
  const { box, request } = label;
  const parts = request.rows.flatMap((row, i) => {
    let left = (box.width - getLabelWidth(row)) / 2 + LABEL_PADDING;
    return row.map((part) => {
      const width = getPartWidth(part);
      const x = left + width / 2;
      left += width + PART_GAP;
      return { part, width, x, y: (i + 0.5) * LINE_HEIGHT };
    });
  });
  const getBadgePath = ({ look }: LabelPart, x: number, y: number, width: number) => {
    const size = { width: px(width), height: px(BADGE_HEIGHT) };
    const corners = getBadgeCorners({ styleIndex: typeof look === 'number' ? look : null });
    return getRoundedBoxPath(
      { ...size, x: px(x - width / 2), y: px(y - BADGE_HEIGHT / 2) },
      fitCornerRadii(corners.map(px) as unknown as CornerRadii, size),
    );
  };
  return (
    <>
      <rect width={px(box.width)} height={px(box.height)} rx={px(0.3)} />
      {parts.map(({ part, x, y, width }, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: parts have no identity
        <Fragment key={i}>
          {part.look !== undefined && (
            <path
              className="timeline-badge"
              data-look={part.look}
              d={getBadgePath(part, x, y, width)}
            />
          )}
          <text
            x={px(x)}
            y={px(y + BASELINE)}
            data-tone={part.look === undefined ? part.tone : 'badge'}
          >
            {part.text}
          </text>
        </Fragment>
      ))}
    </>
  );
}
