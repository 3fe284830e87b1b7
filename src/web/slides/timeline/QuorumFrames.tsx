import { greatest } from 'd3-array';
import type { ReactElement, ReactNode } from 'react';
import { boxesOverlap } from '#lib/geometry';
import { type Address, formatAddress } from '#simulator/address';
import type { ArrowLayout } from '../../diagrams/timeline/layout/layout.ts';
import { getArrowLook } from '../../diagrams/timeline/types/marks.ts';
import { createToPixels, UNTRANSLATED } from '../../diagrams/timeline/view/LabelText.tsx';
import type { TimelineDrawing } from '../../diagrams/timeline/view/Timeline.tsx';
import { nameQuorum } from './nameQuorum.ts';
import './quorumFrames.css';

interface QuorumFramesProps {
  readonly quorums: readonly (readonly Address[])[];
  /** The servers that vote in the slide's slot. */
  readonly acceptors: readonly Address[];
  readonly layout: ArrowLayout;
  readonly drawing: Omit<TimelineDrawing, 'layout'>;
}

/**
 * The padding between a quorum's outline and the arrows inside it, in em. `WORD_OFFSET` is the
 * distance from the outline's edge to the middle of its label.
 */
const PADDING = 0.3;
/**
 * How far a quorum's outline extends above and below its servers' lines, in em. It encloses their
 * badges, so that a server in two quorums is visibly inside both outlines.
 */
const DISC_PADDING = 1.4;
const WORD_OFFSET = 0.65;
const WORD_WIDTH = 4.6;

/**
 * Groups the timeline rows of a quorum's members into runs of adjacent rows. Each run gets its own
 * outline, so that no outline covers a server outside the quorum.
 */
function findStretches(
  memberYs: readonly number[],
  laneYs: readonly number[],
): readonly { readonly y1: number; readonly y2: number }[] {
  const isMember = (index: number): boolean => memberYs.some((y) => y === laneYs[index]);
  const firsts = laneYs.filter((_, i) => isMember(i) && !isMember(i - 1));
  const lasts = laneYs.filter((_, i) => isMember(i) && !isMember(i + 1));
  return firsts.map((y1, i) => ({ y1, y2: lasts[i] as number }));
}

/**
 * Draws an outline in the timeline around each quorum's servers and the arrows between them. The
 * outline ends at the arrow that the slide highlights.
 */
export function QuorumFrames({
  quorums,
  acceptors,
  layout,
  drawing,
}: QuorumFramesProps): ReactElement {
  const { labels, fontSize, nameWidth } = drawing;
  const px = createToPixels(fontSize);

  /**
   * Returns the x coordinate for the centre of a quorum outline's label. If another label is in the
   * way, it moves to the left of that label.
   */
  function placeWord(x: number, y: number): number {
    const word = { x: x - nameWidth - WORD_WIDTH / 2, y: y - 0.5, width: WORD_WIDTH, height: 1 };
    const taken = labels.find(({ box }) => boxesOverlap(box, word))?.box;
    return taken ? nameWidth + taken.x - PADDING - WORD_WIDTH / 2 : x;
  }

  function renderFrame(servers: readonly Address[]): ReactNode {
    const within = layout.arrows.filter(
      ({ arrow }) => servers.includes(arrow.from) && servers.includes(arrow.to),
    );
    const pointed = greatest(
      within.filter(({ arrow }) => arrow.focus === 'pointed'),
      ({ x2 }) => x2,
    );
    const [first] = within;
    const last = pointed ?? within.at(-1);
    if (!first || !last) return null;
    const label = labels.find(({ request }) => request.arrow?.id === last.arrow.id)?.box;
    const labelEdges = label && !label.isAtEnd ? [label.x, label.x + label.width] : [];
    const ys = servers.map(layout.lanes.yOf);
    const right = nameWidth + Math.max(last.x2, ...labelEdges) + PADDING;
    const stretches = findStretches(ys, layout.lanes.ys);
    const padding = Math.min(DISC_PADDING, layout.lanes.gap / 2);
    const top = Math.min(...ys) - padding;
    const bottom = Math.max(...ys) + padding;
    const { word, name } = nameQuorum(servers, acceptors);
    function renderWord(): ReactNode {
      // Several outlines could be mistaken for several quorums, so the label lists the members.
      if (stretches.length > 1)
        return (
          <text x={px(right)} y={px(bottom + WORD_OFFSET)} textAnchor="end">
            {`${word}: ${servers.map(formatAddress).join(', ')}`}
          </text>
        );
      const hasLastLane = Math.max(...ys) === layout.lanes.ys.at(-1);
      const y = hasLastLane ? bottom - WORD_OFFSET : top + WORD_OFFSET;
      const x = placeWord(nameWidth + Math.max(right - nameWidth, WORD_WIDTH) / 2, y);
      return (
        <text x={px(x)} y={px(y)} textAnchor="middle">
          {word}
        </text>
      );
    }
    return (
      <g key={name} data-look={getArrowLook(first.arrow)} {...{ role: 'img', 'aria-label': name }}>
        {stretches.map(({ y1, y2 }) => (
          <rect
            key={y1}
            y={px(y1 - padding)}
            width={px(right)}
            height={px(y2 - y1 + 2 * padding)}
            rx={px(0.5)}
          />
        ))}
        {renderWord()}
      </g>
    );
  }

  return (
    <svg className="quorum-frames" role="presentation" fontSize={fontSize} {...UNTRANSLATED}>
      {quorums.map(renderFrame)}
    </svg>
  );
}
