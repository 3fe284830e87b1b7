import { memo } from 'react';
import { useSession } from '../../page/hooks/useSession';
import { useProtocolTerms } from '../../page/hooks/useVocabulary';
import type { TraceMark } from '../../session/selectors/runTrace';
import { LaneMarkIcon } from './LaneMarkIcon';
import type { LaneMark } from './laneMarks';
import type { LaneLayout } from './lanes';
import { describeMark, type LabelledMark, MARK_LABEL_OFFSET } from './markLabels';
import { getMarkScale } from './markScale';

/** Icons on each lane for what the server did. A click selects the event. */
export const LaneMarkLayer = memo(function LaneMarkLayer({
  lanes,
  marks,
}: {
  readonly lanes: LaneLayout;
  readonly marks: readonly LabelledMark[];
}) {
  const selected = useSession(({ selection }) =>
    selection?.kind === 'event' ? selection.depth : null,
  );
  const focus = useSession((state) => state.focus);
  const terms = useProtocolTerms();
  const size = getMarkScale(lanes.gap, lanes.textScale);
  return (
    <g className="tl-marks">
      {[...marks].sort(leadersLast).map((labelled) => (
        <g
          key={keyOf(labelled.mark)}
          className="tl-mark"
          data-depth={labelled.mark.eventIndex}
          data-selected={labelled.mark.eventIndex === selected || undefined}
          data-quiet={isOutsideFocus(labelled, focus) || undefined}
          transform={`translate(${labelled.x} ${labelled.y})`}
        >
          <g className="tl-upright">
            <g transform={`translate(${labelled.offsetX}) scale(${size})`}>
              <title>{describeMark(labelled, terms)}</title>
              <rect className="tl-mark-target" x={-10} y={-22} width={20} height={20} rx={4} />
              <LaneMarkIcon kind={labelled.mark.kind} />
            </g>
            {labelled.text && (
              <text
                data-left={labelled.x + labelled.offsetX + MARK_LABEL_OFFSET.x * size}
                transform={`translate(${labelled.offsetX + MARK_LABEL_OFFSET.x * size} ${MARK_LABEL_OFFSET.y * size}) scale(${lanes.textScale})`}
              >
                {labelled.text}
              </text>
            )}
          </g>
        </g>
      ))}
    </g>
  );
});

const keyOf = ({ eventIndex, server, kind, seq }: TraceMark): string =>
  `${eventIndex}/${server}/${kind}/${seq}`;

/** Drawn last, so that nothing covers a leader's ballot. */
const leadersLast = ({ mark: a }: LabelledMark, { mark: b }: LabelledMark): number =>
  Number(a.kind === 'lead') - Number(b.kind === 'lead');

/** The mark concerns a range of slots that excludes the focused one. */
function isOutsideFocus({ mark: { seq }, last }: LaneMark, focus: number): boolean {
  return seq !== null && last !== null && (focus < seq || focus > last);
}
