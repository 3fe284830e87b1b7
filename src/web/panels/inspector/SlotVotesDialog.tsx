import type { ReactElement } from 'react';
import { Dialog } from '../../design-system/Dialog';
import { useProtocolTerms } from '../../hooks/useVocabulary';
import { SlotVotesView } from './SlotVotesView';

interface SlotVotesDialogProps {
  readonly slot: number;
  onClose(): void;
}

/** Answers "Why this value?" without replacing the sandbox's picture. */
export function SlotVotesDialog({ slot, onClose }: SlotVotesDialogProps): ReactElement {
  const terms = useProtocolTerms();
  return (
    <Dialog title={`${terms.Position} ${slot}: why this value?`} onClose={onClose}>
      <SlotVotesView slot={slot} />
    </Dialog>
  );
}
