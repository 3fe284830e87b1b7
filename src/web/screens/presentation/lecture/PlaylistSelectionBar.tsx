import { type ReactElement, type ReactNode, useMemo, useState } from 'react';
import { groupByLesson, type Slides } from './playlistEdits.ts';
import { SlidePositionSelect } from './SlidePositionSelect.tsx';

interface PlaylistSelectionBarProps {
  readonly slides: Slides;
  /** The indexes of the selected slides, in ascending order. */
  readonly selected: readonly number[];
  onSelect(indexes: readonly number[]): void;
  onMove(before: number): void;
  onRemove(): void;
  readonly children: ReactNode;
}

/**
 * The playlist editor's toolbar for selecting a whole lesson's slides, and for moving or removing
 * the selected slides.
 */
export function PlaylistSelectionBar(props: PlaylistSelectionBarProps): ReactElement {
  const { slides, selected, onSelect, onMove, onRemove, children } = props;
  const [before, setBefore] = useState<number | null>(null);
  const choices = useMemo<readonly (readonly [string, readonly number[]])[]>(
    () => [[selected.length > 0 ? 'None' : 'Select a lesson…', []], ...groupByLesson(slides)],
    [slides, selected],
  );
  const chosen = choices.findIndex(([, indexes]) => indexes.join() === selected.join());
  const isAll = selected.length === slides.length;
  return (
    <div className="playlist-editor-head playlist-editor-selection">
      <select
        className="select"
        aria-label="Selected slides"
        value={chosen}
        onChange={({ target }) => onSelect(choices[Number(target.value)]?.[1] ?? selected)}
      >
        {chosen < 0 && <option value={chosen}>{selected.length} selected</option>}
        {[...choices.entries()].map(([i, [title]]) => (
          <option key={i} value={i}>
            {title}
          </option>
        ))}
      </select>
      <button
        type="button"
        className="button"
        title={
          isAll ? 'A playlist needs at least one slide' : 'Remove the selected slides (Delete)'
        }
        disabled={selected.length === 0 || isAll}
        onClick={onRemove}
      >
        Remove
      </button>
      <SlidePositionSelect
        label="Where to move them"
        length={slides.length}
        before={before}
        onChange={setBefore}
      />
      <button
        type="button"
        className="button"
        title="Move the selected slides there. You can also drag them."
        disabled={selected.length === 0}
        onClick={() => onMove(Math.min(before ?? slides.length, slides.length))}
      >
        Move
      </button>
      {children}
    </div>
  );
}
