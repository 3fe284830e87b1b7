import { useEffect } from 'react';

const KEY_HANDLING_ELEMENTS =
  'input:not([type="checkbox"]), select, textarea, [tabindex="0"].foreign-scroll, dialog, [role="menu"]';

/** In lines. Presentation clickers send PageUp and PageDown. */
const KEY_OFFSETS: Readonly<Record<string, number>> = {
  ArrowRight: 1,
  PageDown: 1,
  ArrowLeft: -1,
  PageUp: -1,
  End: Number.POSITIVE_INFINITY,
  Home: Number.NEGATIVE_INFINITY,
};

/** Steps through a trace's lines with the same keys that step through a run's events. */
export function useTraceNavigationKeys(
  selectedStep: number,
  count: number,
  onSelect: (step: number) => void,
): void {
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      const { key, target, ctrlKey, metaKey, altKey } = event;
      const by = KEY_OFFSETS[key];
      const isHandledByTarget =
        target instanceof Element && target.closest(KEY_HANDLING_ELEMENTS) !== null;
      if (by === undefined || ctrlKey || metaKey || altKey || isHandledByTarget) return;
      event.preventDefault();
      const next = Math.max(0, Math.min(count - 1, selectedStep + by));
      if (next !== selectedStep) onSelect(next);
    };
    window.addEventListener('keydown', onKeyDown);
    return () => window.removeEventListener('keydown', onKeyDown);
  }, [selectedStep, count, onSelect]);
}
