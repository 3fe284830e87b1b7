import { useStore } from 'zustand';
import type { PageLayout } from '../services/layout';
import { useSessionPart } from './useSession';

export const useEmbeddedIn = (): PageLayout['embeddedIn'] =>
  useStore(useSessionPart('layout'), ({ embeddedIn }) => embeddedIn);
