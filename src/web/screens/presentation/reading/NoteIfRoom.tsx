import { type ReactNode, useLayoutEffect, useRef, useState } from 'react';
import { useSlideMode } from '../hooks/slideMode.ts';
import { useSlideQuestions } from '../hooks/useSlideQuestions.ts';
import { useReaderNote } from './useReaderNote.tsx';
import './noteIfRoom.css';

/**
 * Shows the slide's explanatory note to a self-study reader whose window is too small for the
 * self-study layout. The note uses only the space left over below the caption, so the diagram keeps
 * its size. A note that does not fit is hidden, and the *Why?* button opens it.
 */
export function NoteIfRoom(): ReactNode {
  const { layout, hasReader } = useSlideMode();
  const note = useReaderNote();
  const { skipped } = useSlideQuestions();
  if (!hasReader || layout === 'reading' || !note || skipped) return null;
  return <SpareRoom key={note.key}>{note}</SpareRoom>;
}

function SpareRoom({ children }: { readonly children: ReactNode }): ReactNode {
  const roomRef = useRef<HTMLDivElement>(null);
  const noteRef = useRef<HTMLParagraphElement>(null);
  const [fits, setFits] = useState(false);
  useLayoutEffect(() => {
    const room = roomRef.current;
    const note = noteRef.current;
    if (!room || !note) return;
    const measure = (): void => setFits(note.offsetHeight <= room.clientHeight);
    const resizes = new ResizeObserver(measure);
    measure();
    resizes.observe(room);
    resizes.observe(note);
    return () => resizes.disconnect();
  }, []);
  return (
    <div ref={roomRef} className="spare-room" data-fits={fits}>
      <p ref={noteRef} className="slide-note">
        {children}
      </p>
    </div>
  );
}
