import type { ReactElement } from 'react';
import './keyValuePanel.css';

interface FieldProps {
  readonly label: string;
  readonly isInvalid?: boolean;
  readonly value: string;
  /**
   * The maximum length of the value, in characters, at which the label is still shown. A longer
   * value hides the label and takes its space.
   */
  readonly maxLengthBesideLabel?: number;
  onChange(value: string): void;
}

/** A small text field that has its label inside its border. */
export function Field(props: FieldProps): ReactElement {
  const { label, value, isInvalid, maxLengthBesideLabel = 3, onChange } = props;
  return (
    <label className="key-value-field" title={label}>
      <span className={value.length > maxLengthBesideLabel ? 'visually-hidden' : undefined}>
        {label}
      </span>
      <input
        name={label.toLowerCase()}
        value={value}
        onChange={({ target }) => onChange(target.value)}
        aria-invalid={isInvalid || undefined}
        autoComplete="off"
        autoCapitalize="none"
      />
    </label>
  );
}
