import { TriangleAlert } from 'lucide-react';
import type { ReactElement } from 'react';
import { VIOLATION_TITLES } from '#protocols/api/properties/property';
import { TextWithValues } from '../../../design-system/TextWithValues.tsx';
import { getTextWidth } from '../../textWidth.ts';
import { getLineWidth, ICON_WIDTH } from '../layout/textLayout.ts';
import type { ClusterModel } from '../types.ts';
import { Line } from './Line.tsx';

interface ClusterTitleProps {
  readonly model: ClusterModel;
  /** The width available for the title, in em. */
  readonly width: number;
}

/** The space at each end of the title and between its parts, in em. */
const GAP = 0.9;

/**
 * The title above the cluster diagram. It names the slot whose state the servers show, the value
 * chosen in that slot, and any violation, as far as these fit.
 */
export function ClusterTitle({
  model: { slotLabel, chosen, violation },
  width,
}: ClusterTitleProps): ReactElement {
  const verdict = violation && VIOLATION_TITLES[violation.kind];
  let room = width - 2 * GAP - getTextWidth(slotLabel ?? '') - (verdict ? ICON_WIDTH + GAP : 0);
  function takeRoom(needed: number): boolean {
    const fits = needed + GAP <= room;
    if (fits) room -= needed + GAP;
    return fits;
  }
  const hasDetail = violation !== null && takeRoom(getLineWidth([{ text: violation.detail }]));
  if (verdict && !hasDetail) room -= getTextWidth(verdict) + GAP;
  // Show all chosen values or none, because naming only one of two would hide the violation.
  const hasChosen = takeRoom(getLineWidth(chosen.flatMap(({ label }) => label)) + GAP);
  const lines = chosen.map(({ label, remark }) =>
    remark && chosen.length === 1 && takeRoom(getTextWidth(remark) - GAP)
      ? [...label, { text: remark }]
      : label,
  );
  return (
    <div className="cluster-title">
      <b translate="no">{slotLabel}</b>
      {lines.map((parts, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: two values may have one label
        <span key={i} className={hasChosen ? undefined : 'visually-hidden'} translate="no">
          <Line parts={parts} />
        </span>
      ))}
      {violation && (
        <span className="cluster-violation" data-kind={violation.kind}>
          <TriangleAlert aria-hidden />
          {hasDetail ? (
            <TextWithValues text={violation.detail} values={violation.values} />
          ) : (
            <b>{verdict}</b>
          )}
        </span>
      )}
    </div>
  );
}
