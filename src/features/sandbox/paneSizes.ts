import { panelSizeStorage } from '../../app/browser';

/** One percentage per pane. */
export type PaneSizes = readonly number[];

export const MIN_PANE_PERCENT = 12;

/**
 * Moves the divider after pane `edge` by `by` percent. Once the neighbouring pane is at its
 * minimum, the panes beyond it shrink.
 */
export function moveDivider(sizes: PaneSizes, edge: number, by: number): PaneSizes {
  const moved = [...sizes];
  const grows = by > 0 ? edge : edge + 1;
  const step = by > 0 ? 1 : -1;
  let wanted = Math.abs(by);
  for (let i = grows + step; wanted > 0 && i >= 0 && i < sizes.length; i += step) {
    const given = Math.min(wanted, Math.max(0, (moved[i] as number) - MIN_PANE_PERCENT));
    moved[i] = (moved[i] as number) - given;
    moved[grows] = (moved[grows] as number) + given;
    wanted -= given;
  }
  return moved;
}

/** The key prefix comes from a library used earlier. It is kept so that saved sizes still load. */
const keyOf = (name: string) => `react-resizable-panels:${name}`;

/** Null if nothing was saved, or if it was saved for different panes. */
export function loadPaneSizes(name: string, paneIds: readonly string[]): PaneSizes | null {
  const saved = JSON.parse(panelSizeStorage.getItem(keyOf(name)) ?? '{}') as Record<string, number>;
  const sizes = paneIds.map((paneId) => saved[paneId] ?? 0);
  const isComplete =
    Object.keys(saved).length === paneIds.length && sizes.every((size) => size > 0);
  const sum = sizes.reduce((total, size) => total + size, 0);
  return isComplete ? sizes.map((size) => (100 * size) / sum) : null;
}

export function savePaneSizes(name: string, paneIds: readonly string[], sizes: PaneSizes): void {
  panelSizeStorage.setItem(
    keyOf(name),
    JSON.stringify(Object.fromEntries(paneIds.map((paneId, i) => [paneId, sizes[i]]))),
  );
}
