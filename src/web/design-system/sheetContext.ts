import { createContext } from 'react';

/**
 * True inside a sheet or a thumbnail: a still picture that is laid out for 1280 x 720 px, whatever
 * the window, and that takes no clicks.
 */
export const SheetContext = createContext(false);
