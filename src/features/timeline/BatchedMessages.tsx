import { memo } from 'react';
import { useSession } from '../../page/hooks/useSession';
import { roundToHundredths } from './arrowGeometry';
import type { BatchedPaths } from './batchedPaths';
import { getDensityPaths, MESSAGE_PHASES } from './density';
import type { RenderFrame } from './timeScale';
import { countMessagesSentBy } from './traceQueries';
import type { TimelineLayerProps } from './viewportHooks';

/** Draws one path per message kind, when there are too many messages for an element each. */
export const BatchedMessages = memo(function BatchedMessages({
  paths,
  isDimmed,
}: BatchedMessagesProps) {
  return (
    <g className="tl-crowd" data-dimmed={isDimmed || undefined}>
      {paths.groups.map(({ key, phase, isQuiet, lines, heads }) => (
        <g key={key} className={`tl-crowd-${phase}`} data-quiet={isQuiet || undefined}>
          <path className="tl-crowd-lines" d={lines} />
          <path className="tl-crowd-heads" d={heads} />
        </g>
      ))}
      <path className="tl-crowd-crosses" d={paths.crosses} />
    </g>
  );
});

/** Background messages, drawn as lines without heads. The denser they are, the fainter. */
export const FaintBatchedMessages = memo(function FaintBatchedMessages({
  paths,
  isDimmed,
  frame,
}: BatchedMessagesProps & FaintProps) {
  const perPixel = (paths.arrows.length * frame.scale.perPx) / (frame.to - frame.from);
  const opacity = Math.max(MIN_OPACITY, Math.min(1, MAX_DISTINCT_LINES_PER_PX / perPixel));
  return (
    <g className="tl-faint-crowd" data-dimmed={isDimmed || undefined}>
      <g opacity={roundToHundredths(opacity)}>
        {paths.groups.map(({ key, lines }) => (
          <path key={key} d={lines} />
        ))}
        <path d={paths.crosses} />
      </g>
    </g>
  );
});

const MAX_DISTINCT_LINES_PER_PX = 0.25;
const MIN_OPACITY = 0.4;

interface FaintProps {
  readonly frame: RenderFrame;
}

interface BatchedMessagesProps {
  readonly paths: BatchedPaths;
  readonly isDimmed: boolean;
}

/**
 * When even lines would blur together, shows how many messages each server sent as bars on its
 * lane.
 */
export const MessageDensityBars = memo(function MessageDensityBars({
  frame,
  lanes,
}: TimelineLayerProps) {
  const messages = useSession(({ trace }) => trace.messages);
  const count = useSession(({ trace, eventIndex }) =>
    countMessagesSentBy(trace.messages, eventIndex),
  );
  const heartbeats = useSession(({ preferences }) => preferences.heartbeats);
  const phases = MESSAGE_PHASES.filter((phase) => phase !== 'pulse' || heartbeats === 'full');
  const paths = getDensityPaths(messages, count, frame, lanes, phases);
  return (
    <g className="tl-density">
      {MESSAGE_PHASES.map((phase) => (
        <path key={phase} className={`tl-crowd-${phase}`} d={paths[phase]} />
      ))}
    </g>
  );
});
