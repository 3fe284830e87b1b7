import type { ComponentProps, ComponentType } from 'react';
import { useLazyComponent } from './useLazyComponent';

/** Props that a popup's trigger must forward to its button element. */
export type PopupTriggerProps = ComponentProps<'button'>;

/**
 * Renders only the trigger button until it is first pressed. That press loads the full component
 * (trigger and popup), which replaces the button and starts open.
 */
export function lazyPopup<P extends object>(
  Button: ComponentType<P & PopupTriggerProps>,
  loadPopup: () => Promise<ComponentType<P>>,
): ComponentType<P> {
  return function LazyPopup(props: P) {
    const [Popup, load] = useLazyComponent(loadPopup);
    return Popup ? (
      <Popup {...props} />
    ) : (
      <Button {...props} aria-expanded={false} onClick={load} />
    );
  };
}
