import type { ReactElement } from 'react';
import type { LabelSource } from '../layout/placeLabels';
import { LINE } from '../layout/sizes';

interface EarlierButtonProps {
  readonly source: LabelSource;
  /** How far the log's title stands above its head, in em; undefined if it has none. */
  readonly titleRoom: number | undefined;
  onShow(column: number): void;
}

/** Leads to the entries left of the view, a page at a time. It has words only beside the title. */
export function EarlierButton({ source, titleRoom, onShow }: EarlierButtonProps): ReactElement {
  const { model, layout, scale, termPlace } = source;
  const count = scale.start;
  const hasWords = titleRoom !== undefined;
  const name = `${count} earlier ${model.slotTerm}${count > 1 ? 's' : ''}`;
  // Above the names, the slots' term may have taken the last line of the head.
  const topInHead = layout.headHeight - (termPlace === 'names' ? 2 : 1) * LINE;
  const top = hasWords ? -titleRoom : topInHead;
  return (
    <div
      className="log-earlier"
      data-words={hasWords}
      data-bare={!hasWords && layout.nameWidth === 0}
    >
      <button
        type="button"
        className="button"
        style={{ top: `${top}em` }}
        aria-label={name}
        onClick={() => onShow(Math.max(0, count - layout.visibleColumns))}
      >
        {hasWords ? `‹ ${count} earlier` : '‹'}
      </button>
    </div>
  );
}
