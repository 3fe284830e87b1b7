import { useStore } from 'zustand';
import { useActions } from '../../page/hooks/useSession';
import type { PageLayout } from '../../page/layout';

export const useEmbeddedIn = (): PageLayout['embeddedIn'] =>
  useStore(useActions('layout'), ({ embeddedIn }) => embeddedIn);
