import { memo } from 'react';
import { useSession } from '../../page/hooks/useSession';
import { usePhraseFormatter } from '../../page/hooks/useVocabulary';
import { describeBugChange } from '../../session/selectors/bugLabels';
import type { BugToggle } from '../../session/selectors/runTrace';
import { timeToX } from './timeScale';
import type { TimelineLayerProps } from './viewportHooks';

/** A line across all lanes wherever bugs were switched on or off. A click selects the event. */
export const BugToggleMarkers = memo(function BugToggleMarkers({
  lanes,
  frame,
}: TimelineLayerProps) {
  const rules = useSession((state) => state.trace.rules);
  const eventIndex = useSession((state) => state.eventIndex);
  const protocol = useSession(({ snapshot }) => snapshot.protocol);
  const text = usePhraseFormatter();
  const visible = rules.filter((change) => change.eventIndex <= eventIndex && isIn(change, frame));
  return (
    <g className="tl-rules">
      {visible.map((change) => (
        <g
          key={change.eventIndex}
          className="tl-rule-change"
          // Index 0 is the initial state, not an event.
          data-depth={change.eventIndex > 0 ? change.eventIndex : undefined}
          data-right={change.broken.length === 0 || undefined}
          transform={`translate(${timeToX(frame.scale, change.at)})`}
        >
          <line y2={lanes.bottom} />
          <g className="tl-upright">
            <title>
              {text(describeBugChange(protocol, getPreviousBugs(rules, change), change.broken))}
            </title>
            <g transform={`translate(0 ${9 * lanes.textScale}) scale(${lanes.textScale})`}>
              <circle r={9} />
              <path d={BUG_ICON_PATH} />
            </g>
          </g>
        </g>
      ))}
    </g>
  );
});

const BUG_ICON_PATH =
  'M-2.6 -1.6a2.6 2.6 0 0 1 5.2 0v3a2.6 2.6 0 0 1 -5.2 0zM-2.6 -1.8l-2.6 -1.6M2.6 -1.8l2.6 -1.6M-2.6 0.4h-3M2.6 0.4h3M-2.4 2.4l-2.4 1.8M2.4 2.4l2.4 1.8';

const isIn = ({ at }: BugToggle, { from, to }: TimelineLayerProps['frame']): boolean =>
  at >= from && at <= to;

function getPreviousBugs(rules: readonly BugToggle[], change: BugToggle): readonly string[] {
  return rules[rules.indexOf(change) - 1]?.broken ?? [];
}
