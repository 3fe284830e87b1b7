import type { ReactElement } from 'react';
import type { LabelSource } from '../layout/placeLabels';
import { LINE } from '../sizes';

interface EarlierButtonProps {
  readonly source: LabelSource;
  readonly isInTitle: boolean;
  onShow(column: number): void;
}

/** Leads to the entries left of the view, a page at a time. It has words only beside the title. */
export function EarlierButton({ source, isInTitle, onShow }: EarlierButtonProps): ReactElement {
  const { model, layout, scale, termPlace } = source;
  const count = scale.start;
  const name = `${count} earlier ${model.slotTerm}${count > 1 ? 's' : ''}`;
  // Above the names, the slots' term may have taken the last line of the head.
  const topInHead = layout.headHeight - (termPlace === 'names' ? 2 : 1) * LINE;
  const button = (
    <button
      type="button"
      className="button"
      style={isInTitle ? undefined : { top: `${topInHead}em` }}
      aria-label={name}
      onClick={() => onShow(Math.max(0, count - layout.visibleColumns))}
    >
      {isInTitle ? `‹ ${count} earlier` : '‹'}
    </button>
  );
  if (isInTitle) return button;
  return (
    <div className="log-earlier" data-bare={layout.nameWidth === 0}>
      {button}
    </div>
  );
}
