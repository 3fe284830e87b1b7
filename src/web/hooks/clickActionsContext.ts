import { createContext } from 'react';
import { type ClickActions, SLIDE_CLICKS } from '../services/clicks/clickActions.ts';

/** What a click on a diagram does on this screen. */
export const ClickActionsContext = createContext<ClickActions>(SLIDE_CLICKS);
