import { createContext } from 'react';

/** True where a row above the picture has the diagrams' titles. */
export const TitlesAboveContext = createContext(false);
