import { createContext } from 'react';
import { type ClickActions, SLIDE_CLICKS } from '../services/clicks/clickActions.ts';

/**
 * Provides the actions that clicks on a diagram perform on the current screen, such as dropping a
 * message or crashing a server.
 */
export const ClickActionsContext = createContext<ClickActions>(SLIDE_CLICKS);
