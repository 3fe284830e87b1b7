import type { ReactElement, ReactNode } from 'react';
import { getArrowLook } from '../diagrams/timeline/types';
import { createToPixels } from '../diagrams/timeline/view/LabelText';
import type { TimelineDrawing } from '../diagrams/timeline/view/Timeline';
import { boxesOverlap } from '../lib/geometry';
import type { Address } from '../sim/address';
import { nameQuorum } from './nameQuorum';
import './quorumFrames.css';

interface QuorumFramesProps {
  readonly quorums: readonly (readonly Address[])[];
  /** The servers that vote in the slide's slot. */
  readonly acceptors: readonly Address[];
  readonly drawing: TimelineDrawing;
}

/** In em: around the arrows, and from a frame to the middle of its word. */
const PADDING = 0.3;
/** A frame encloses its servers' discs, so that a shared server is seen to be in both. */
const DISC_PADDING = 1.4;
const WORD_OFFSET = 0.65;
const WORD_WIDTH = 4.6;

/** Frames each quorum's servers and the arrows among them, up to the one that the slide points at. */
export function QuorumFrames({ quorums, acceptors, drawing }: QuorumFramesProps): ReactElement {
  const { layout, labels, fontSize, nameWidth } = drawing;
  const px = createToPixels(fontSize);

  /** The middle of a frame's word, which moves to the left of a label that has taken its place. */
  function placeWord(x: number, y: number): number {
    const word = { x: x - nameWidth - WORD_WIDTH / 2, y: y - 0.5, width: WORD_WIDTH, height: 1 };
    const taken = labels.find(({ box }) => boxesOverlap(box, word))?.box;
    return taken ? nameWidth + taken.x - PADDING - WORD_WIDTH / 2 : x;
  }

  function renderFrame(servers: readonly Address[]): ReactNode {
    const within = layout.arrows.filter(
      ({ arrow }) => servers.includes(arrow.from) && servers.includes(arrow.to),
    );
    const pointed = within.findLast(({ arrow }) => arrow.focus === 'pointed');
    const [first] = within;
    const last = pointed ?? within.at(-1);
    if (!first || !last) return null;
    const label = labels.find(({ request }) => request.arrow?.id === last.arrow.id)?.box;
    const labelEdges = label && !label.isAtEnd ? [label.x, label.x + label.width] : [];
    const ys = servers.map(layout.lanes.yOf);
    const right = nameWidth + Math.max(last.x2, ...labelEdges) + PADDING;
    const top = Math.min(...ys) - DISC_PADDING;
    const bottom = Math.max(...ys) + DISC_PADDING;
    const hasLastLane = Math.max(...ys) === layout.lanes.ys.at(-1);
    const wordY = hasLastLane ? bottom - WORD_OFFSET : top + WORD_OFFSET;
    const wordX = placeWord(nameWidth + Math.max(right - nameWidth, WORD_WIDTH) / 2, wordY);
    const { word, name } = nameQuorum(servers, acceptors);
    return (
      <g key={name} data-look={getArrowLook(first.arrow)} {...{ role: 'img', 'aria-label': name }}>
        <rect y={px(top)} width={px(right)} height={px(bottom - top)} rx={px(0.5)} />
        <text x={px(wordX)} y={px(wordY)}>
          {word}
        </text>
      </g>
    );
  }

  return (
    <svg className="quorum-frames" role="presentation" fontSize={fontSize}>
      {quorums.map(renderFrame)}
    </svg>
  );
}
