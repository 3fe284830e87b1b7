import { type ReactElement, useState } from 'react';
import { parseWholeNumber } from '#lib/typedNumber';
import { MAX_SLIDES, type SlideRange } from './slideRange.ts';
import './rangeFields.css';

/**
 * The form fields for choosing which slides of a long run to save or print. An invalid range blocks
 * the form's submission.
 */
export function RangeFields({ slideCount }: { readonly slideCount: number }): ReactElement {
  const [from, setFrom] = useState('1');
  const [typedTo, setTo] = useState<string | null>(null);
  const first = parseWholeNumber(from) || 1;
  const last = Math.min(slideCount, first + MAX_SLIDES - 1);
  return (
    <div className="range-fields">
      <span role="status">
        This run has {slideCount} slides. Choose up to {MAX_SLIDES}.
      </span>
      <SlideField
        label="From slide"
        name="from"
        text={from}
        onChange={setFrom}
        min={1}
        max={slideCount}
      />
      <SlideField
        label="to slide"
        name="to"
        text={typedTo ?? String(last)}
        onChange={setTo}
        min={first}
        max={last}
      />
    </div>
  );
}

interface SlideFieldProps {
  readonly label: string;
  readonly name: keyof SlideRange;
  readonly text: string;
  readonly min: number;
  readonly max: number;
  onChange(text: string): void;
}

/**
 * A field for a slide number. It is a text input, because a number input would read "1.000" as 1.
 */
function SlideField({ label, name, text, min, max, onChange }: SlideFieldProps): ReactElement {
  const slide = parseWholeNumber(text);
  const error = slide >= min && slide <= max ? '' : `Type a number from ${min} to ${max}.`;
  return (
    <label>
      {label}
      <input
        ref={(input) => input?.setCustomValidity(error)}
        // biome-ignore lint/a11y/noAutofocus: the fields answer a press, and on a phone they may be out of view
        autoFocus={name === 'from'}
        name={name}
        inputMode="numeric"
        autoComplete="off"
        value={text}
        onChange={({ target }) => onChange(target.value)}
      />
    </label>
  );
}

/**
 * Returns the slide range typed into a form's `RangeFields`, or null if the form does not have
 * those fields.
 */
export function readRange(form: HTMLFormElement): SlideRange | null {
  const data = new FormData(form);
  const read = (name: keyof SlideRange): number => parseWholeNumber(String(data.get(name)));
  return data.has('from') ? { from: read('from'), to: read('to') } : null;
}
