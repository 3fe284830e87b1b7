/** A cell's zero-based position in the log's grid. Header rows and columns are counted too. */
export interface GridPosition {
  readonly row: number;
  readonly column: number;
}

/**
 * Returns the grid position to which a key press moves the focus, following the ARIA grid pattern.
 * Null if the key is not a navigation key.
 */
export function moveInGrid(
  press: { readonly key: string; readonly ctrlKey: boolean; readonly metaKey: boolean },
  from: GridPosition,
  size: { readonly rows: number; readonly columns: number; readonly page: number },
): GridPosition | null {
  const hasModifier = press.ctrlKey || press.metaKey;
  const to = getUnclampedTarget(press.key, hasModifier, from, size);
  if (!to) return null;
  return {
    row: Math.max(0, Math.min(size.rows - 1, to.row)),
    column: Math.max(0, Math.min(size.columns - 1, to.column)),
  };
}

function getUnclampedTarget(
  key: string,
  hasModifier: boolean,
  { row, column }: GridPosition,
  { rows, columns, page }: { rows: number; columns: number; page: number },
): GridPosition | null {
  switch (key) {
    case 'ArrowRight':
      return { row, column: column + 1 };
    case 'ArrowLeft':
      return { row, column: column - 1 };
    case 'ArrowDown':
      return { row: row + 1, column };
    case 'ArrowUp':
      return { row: row - 1, column };
    case 'PageDown':
      return { row, column: column + page };
    case 'PageUp':
      return { row, column: column - page };
    case 'Home':
      return { row: hasModifier ? 0 : row, column: 0 };
    case 'End':
      return { row: hasModifier ? rows - 1 : row, column: columns - 1 };
    default:
      return null;
  }
}
