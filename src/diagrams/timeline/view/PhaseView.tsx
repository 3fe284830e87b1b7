import type { ReactElement } from 'react';
import { LINE_HEIGHT } from '../layout/geometry';
import { type PlacedPhase, TALLY_GAP } from '../layout/placePhases';
import {
  countMissing,
  DOT_SPACING,
  describeBriefShortfall,
  describeShortfall,
  getTallyAt,
} from '../layout/tally';
import { getLook, getText } from '../types';
import { createToPixels, LabelText } from './LabelText';
import { TallyDots } from './TallyDots';

interface PhaseViewProps {
  readonly placed: PlacedPhase;
  /** Replies after this step are not counted yet. */
  readonly shownStep: number;
  readonly fontSize: number;
  /** A band keeps one steady ground, so its phases have no tint. */
  readonly isInBand: boolean;
}

/** How far the tint reaches beyond the heading and the tally, sideways and vertically, in em. */
const TINT_PADDING = 0.35;
const TINT_MARGIN = 0.15;

/** One phase of a round: its heading, its tally, and a tint while it is in progress. */
export function PhaseView({ placed, shownStep, fontSize, isInBand }: PhaseViewProps): ReactElement {
  const { phase, headingForm, hasBriefTally, heading, tally: row } = placed;
  const px = createToPixels(fontSize);
  const tally = getTallyAt(phase.tally, shownStep);
  const missing = countMissing(tally);
  const shortfall = hasBriefTally ? describeBriefShortfall(missing) : describeShortfall(missing);
  const finalResult = hasBriefTally ? phase.briefResult : phase.result;
  const result = tally.isInProgress ? shortfall : finalResult;
  const dotsWidth = tally.size * DOT_SPACING;
  const left = Math.min(placed.x1, heading.x, row.x) - TINT_PADDING;
  const right = Math.max(placed.x2, heading.x + heading.width, row.x + row.width) + TINT_PADDING;
  const name = `${getText([phase.heading])}: ${tally.steps.length} of ${tally.size}`;
  return (
    <g
      className="timeline-phase"
      data-waiting={phase.firstStep > shownStep || undefined}
      {...{ role: 'img', 'aria-label': `Phase ${name}`, 'aria-description': getText([result]) }}
    >
      {!isInBand && (
        <rect
          className="timeline-tint"
          data-look={getLook(tally.value)}
          data-waiting={!tally.isInProgress || undefined}
          x={px(left)}
          width={px(right - left)}
          y={px(heading.y - TINT_MARGIN)}
          height={px(row.y + LINE_HEIGHT - heading.y + 2 * TINT_MARGIN)}
          rx={px(0.8)}
        />
      )}
      <g
        className="timeline-label"
        data-kind="heading"
        data-reason={phase.reason}
        data-tone="strong"
        transform={`translate(${px(heading.x)} ${px(heading.y)})`}
      >
        <LabelText rows={[phase[headingForm]]} align={0.5} fontSize={fontSize} />
      </g>
      <TallyDots
        tally={tally}
        x={row.x + dotsWidth / 2}
        y={row.y + LINE_HEIGHT / 2}
        spacing={DOT_SPACING}
        px={px}
      />
      <g
        className="timeline-result"
        data-tone="plain"
        transform={`translate(${px(row.x + dotsWidth + TALLY_GAP)} ${px(row.y)})`}
      >
        <LabelText rows={[result]} align={0} fontSize={fontSize} />
      </g>
    </g>
  );
}
