interface NumberFieldProps {
  readonly name: string;
  readonly label: string;
  readonly value: number;
}

/** A labelled text input for a number. The enclosing form validates its value. */
export function NumberField({ name, label, value }: NumberFieldProps) {
  return (
    <label>
      {label}
      <input name={name} inputMode="decimal" defaultValue={value} autoComplete="off" />
    </label>
  );
}
