import { type ReactElement, useState } from 'react';
import { MAX_SLIDES, type SlideRange } from './slideRange';
import './rangeFields.css';

/** Asks which slides of a long run to take. The browser refuses to submit an impossible range. */
export function RangeFields({ slideCount }: { readonly slideCount: number }): ReactElement {
  const [from, setFrom] = useState(1);
  const last = Math.min(slideCount, from + MAX_SLIDES - 1);
  return (
    <div className="range-fields">
      <span role="status">
        This run has {slideCount} slides. Choose up to {MAX_SLIDES}.
      </span>
      <label>
        From slide
        <input
          // biome-ignore lint/a11y/noAutofocus: the fields answer a press, and on a phone they may be out of view
          autoFocus
          name="from"
          type="number"
          required
          min={1}
          max={slideCount}
          defaultValue={1}
          onChange={({ target }) => setFrom(target.valueAsNumber || 1)}
        />
      </label>
      <label>
        to slide
        <input name="to" type="number" required min={from} max={last} defaultValue={last} />
      </label>
    </div>
  );
}

/** Null if the form does not have the fields. */
export function readRange(form: HTMLFormElement): SlideRange | null {
  const data = new FormData(form);
  return data.has('from') ? { from: Number(data.get('from')), to: Number(data.get('to')) } : null;
}
