import type { SelectionTarget } from '../../session/selectors/selectionTarget';

/** The columns before the first slot: the server's name and three numbers. */
export const FROZEN_COLUMN_COUNT = 4;

/** `column` is zero-based, whatever the number of the first slot. */
export const getColumnInsetStyle = (column: number, by = '0px') => ({
  insetInlineStart: `calc(${by} + var(--log-column) * ${column})`,
});

/** Reads the target from the closest element with `data-server` or `data-seq`. */
export function getSelectionTargetAt(target: EventTarget | null): SelectionTarget | null {
  const element =
    target instanceof HTMLElement ? target.closest<HTMLElement>('[data-server],[data-seq]') : null;
  const server = numberOf(element?.dataset.server);
  const seq = numberOf(element?.dataset.seq);
  if (server !== null && seq !== null) return { kind: 'cell', server, seq };
  if (server !== null) return { kind: 'server', server };
  return seq === null ? null : { kind: 'instance', seq };
}

function numberOf(text: string | undefined): number | null {
  return text === undefined ? null : Number(text);
}
