import { useStore } from 'zustand';
import type { PageLayout } from '../services/layout.ts';
import { useSessionPart } from './useSession.ts';

export const useEmbeddedIn = (): PageLayout['embeddedIn'] =>
  useStore(useSessionPart('layout'), ({ embeddedIn }) => embeddedIn);
