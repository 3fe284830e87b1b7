interface NumberFieldProps {
  readonly name: string;
  readonly label: string;
  readonly value: number;
}

/** Validation is left to the enclosing form. */
export function NumberField({ name, label, value }: NumberFieldProps) {
  return (
    <label>
      {label}
      <input name={name} inputMode="decimal" defaultValue={value} autoComplete="off" />
    </label>
  );
}
