/** A ≠ sign with a text alternative for screen readers. */
export function DifferenceMark() {
  return (
    <span className="branch-comparison-sign">
      <span aria-hidden="true">≠</span>
      <span className="visually-hidden">differs</span>
    </span>
  );
}
