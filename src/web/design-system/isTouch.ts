import type { SyntheticEvent } from 'react';

/**
 * Whether the event comes from a finger or a pen. A pen counts as touch, because many pens cannot
 * hover.
 */
export const isTouch = ({ nativeEvent }: SyntheticEvent): boolean =>
  'pointerType' in nativeEvent &&
  (nativeEvent.pointerType === 'touch' || nativeEvent.pointerType === 'pen');
