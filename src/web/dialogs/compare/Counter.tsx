import type { ReactElement } from 'react';

interface CounterProps {
  readonly label: string;
  readonly number: string;
  /** The text that screen readers announce instead of the label and the number. */
  readonly description: string;
  readonly hint?: string;
}

export function Counter({ label, number, description, hint }: CounterProps): ReactElement {
  return (
    <span className="counter" title={hint}>
      <span aria-hidden="true">
        {label} <b className="counter-value">{number}</b>
      </span>
      <span className="visually-hidden">{description}</span>
    </span>
  );
}
