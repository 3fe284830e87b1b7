import type { ReactElement } from 'react';
import { useStore } from 'zustand';
import { RichText } from '../../../components/RichText.tsx';
import { useDeckSlide } from '../../../hooks/useDeckSlide.ts';
import { useSession, useSessionPart } from '../../../hooks/useSession.ts';
import { useAttempt } from '../hooks/useAttempt.ts';
import { getSpeakerNotes } from '../lecture/slideExtras.ts';

/**
 * Returns the note to show to a self-study reader, which is the first paragraph of the slide's
 * speaker notes. It is null while the note could give away an answer, or if the user has changed
 * the run so that the note may be untrue.
 */
export function useReaderNote(): ReactElement | null {
  const deck = useStore(useSessionPart('order'));
  const { textSlide, isPending } = useDeckSlide();
  const hasAttempt = useAttempt() !== null;
  const hasLeftSlide = useSession(
    ({ lesson }) => lesson.question !== null || lesson.leftAtSlide !== null,
  );
  const isWithheld = !textSlide && (isPending || hasAttempt || hasLeftSlide);
  if (!deck || isWithheld) return null;
  const [note] = getSpeakerNotes(deck, deck.at).split('\n\n');
  if (!note) return null;
  const values = textSlide ? (textSlide.values ?? []) : undefined;
  return <RichText key={note} text={note} isAboutRun={!textSlide} values={values} />;
}
