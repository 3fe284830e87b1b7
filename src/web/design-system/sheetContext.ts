import { createContext } from 'react';

/**
 * True inside a static rendering of a slide, as in a thumbnail, a handout or an export. Such a
 * slide is laid out for 1280 x 720 px whatever the window size, and does not respond to clicks.
 */
export const SheetContext = createContext(false);
