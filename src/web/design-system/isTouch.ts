import type { SyntheticEvent } from 'react';

/** A pen counts too, because many pens cannot hover. */
export const isTouch = ({ nativeEvent }: SyntheticEvent): boolean =>
  'pointerType' in nativeEvent &&
  (nativeEvent.pointerType === 'touch' || nativeEvent.pointerType === 'pen');
