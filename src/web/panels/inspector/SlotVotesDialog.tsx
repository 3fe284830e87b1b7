import type { ReactElement } from 'react';
import { Dialog } from '../../design-system/Dialog.tsx';
import { useProtocolTerms } from '../../hooks/useVocabulary.ts';
import { SlotVotesView } from './SlotVotesView.tsx';

interface SlotVotesDialogProps {
  readonly slot: number;
  onClose(): void;
}

/**
 * The *Why this value?* dialog, which shows a slot's votes without replacing the sandbox's main
 * diagram.
 */
export function SlotVotesDialog({ slot, onClose }: SlotVotesDialogProps): ReactElement {
  const terms = useProtocolTerms();
  return (
    <Dialog title={`${terms.Position} ${slot}: why this value?`} onClose={onClose}>
      <SlotVotesView slot={slot} />
    </Dialog>
  );
}
