import { bisectLeft } from 'd3-array';
import { useWindowKeys } from '../../design-system/useWindowKeys.ts';

const KEY_HANDLING_ELEMENTS =
  'input:not([type="checkbox"]), select, textarea, [tabindex="0"].log-scroller, dialog, [role="menu"], [role="tab"]';

/**
 * How many log lines each key moves the selection by. Presentation clickers send PageUp and
 * PageDown.
 */
const KEY_OFFSETS: Readonly<Record<string, number>> = {
  ArrowRight: 1,
  PageDown: 1,
  ArrowLeft: -1,
  PageUp: -1,
  End: Number.POSITIVE_INFINITY,
  Home: Number.NEGATIVE_INFINITY,
};

/** Steps through the visible lines with the same keys that step through a run's events. */
export function useTraceNavigationKeys(
  selectedStep: number,
  visible: readonly number[],
  onSelect: (step: number) => void,
): void {
  function onKeyDown(event: KeyboardEvent): void {
    const { key, ctrlKey, metaKey, altKey } = event;
    const by = KEY_OFFSETS[key];
    if (by === undefined || ctrlKey || metaKey || altKey) return;
    event.preventDefault();
    const at = bisectLeft(visible, selectedStep) + by;
    const next = visible[Math.max(0, Math.min(visible.length - 1, at))];
    if (next !== undefined && next !== selectedStep) onSelect(next);
  }
  useWindowKeys(onKeyDown, { ignoreIn: KEY_HANDLING_ELEMENTS });
}
