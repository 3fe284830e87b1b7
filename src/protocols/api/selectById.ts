export function selectById<R extends { readonly id: string }>(rules: readonly R[]) {
  return (names: readonly string[]): readonly R[] => rules.filter(({ id }) => names.includes(id));
}
