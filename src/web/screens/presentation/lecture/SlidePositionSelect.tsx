import type { ReactElement } from 'react';

interface SlidePositionSelectProps {
  readonly label: string;
  readonly length: number;
  /**
   * The selected position, as the index of the slide that follows it. Null means the end of the
   * playlist.
   */
  readonly before: number | null;
  onChange(before: number | null): void;
}

/** A `<select>` for a position in a playlist, such as "Before slide 3" or "At the end". */
export function SlidePositionSelect(props: SlidePositionSelectProps): ReactElement {
  const { label, length, before, onChange } = props;
  return (
    <select
      className="select"
      aria-label={label}
      value={before !== null && before < length ? before : ''}
      onChange={({ target }) => onChange(target.value ? Number(target.value) : null)}
    >
      <option value="">At the end</option>
      {[...Array(length).keys()].map((at) => (
        <option key={at} value={at}>
          Before slide {at + 1}
        </option>
      ))}
    </select>
  );
}
