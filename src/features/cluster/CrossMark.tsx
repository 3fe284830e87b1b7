/** Marks a dropped message, or one that a click would drop. */
export function CrossMark({ size }: { size: number }) {
  const r = size * 0.42;
  return <path className="cross" d={`M${-r} ${-r}L${r} ${r}M${-r} ${r}L${r} ${-r}`} />;
}
