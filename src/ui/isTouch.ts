import type { SyntheticEvent } from 'react';

export const isTouch = ({ nativeEvent }: SyntheticEvent): boolean =>
  'pointerType' in nativeEvent && nativeEvent.pointerType === 'touch';
