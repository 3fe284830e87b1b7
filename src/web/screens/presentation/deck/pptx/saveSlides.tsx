import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { parseRichText } from '../../../../components/RichText';
import { downloadFile } from '../../../../design-system/downloadFile';
import { SessionProvider } from '../../../../hooks/useSession';
import type { PageSession } from '../../../../services/pageSession';
import { createExportFileName } from '../../../../services/saving/sessionExport';
import { sharesNotes } from '../../../../services/url/privateParts';
import { SHEET_SIZE, waitUntilDrawn } from '../../../../slides/Sheet';
import { getSpeakerNotes } from '../../lecture/slideExtras';
import { DeckSheet } from '../DeckSheet';
import { type DeckPage, getDeck, getDeckPages, getPresentedQuestions, PARTIAL_NOTE } from '../deck';
import { readSheet } from './readSheet';
import type { FileSlide } from './types';
import { PPTX_TYPE, writePptx } from './writePptx';

interface SaveOptions {
  /** Cancels the work. No file is saved then. */
  readonly signal: AbortSignal;
  onProgress(number: number, count: number): void;
}

/** Draws the deck's sheets off screen, one at a time, and downloads them. Returns what to tell the user. */
export async function saveSlides(
  page: PageSession,
  { signal, onProgress }: SaveOptions,
): Promise<string> {
  const deck = getDeck(page);
  const pages = getDeckPages(deck, getPresentedQuestions(page));
  const playlistWithNotes = sharesNotes(page) ? deck.playlist : null;
  function getNotes({ at, question }: DeckPage): string {
    const notes = playlistWithNotes && !question ? getSpeakerNotes(playlistWithNotes, at) : '';
    return parseRichText(notes)
      .map(({ content }) => content)
      .join('');
  }

  const host = document.body.appendChild(document.createElement('div'));
  host.className = 'offscreen-sheet light-theme';
  host.inert = true;
  const root = createRoot(host);
  const slides: FileSlide[] = [];
  try {
    for (const [index, deckPage] of pages.entries()) {
      onProgress(index + 1, pages.length);
      flushSync(() =>
        root.render(
          <SessionProvider value={page}>
            <DeckSheet key={index} {...deckPage} />
          </SessionProvider>,
        ),
      );
      await waitUntilDrawn(host);
      slides.push(await readSheet(host.firstElementChild as Element, getNotes(deckPage)));
      signal.throwIfAborted();
    }
  } finally {
    root.unmount();
    host.remove();
  }
  const file = new Blob([writePptx(slides, SHEET_SIZE)]);
  downloadFile(createExportFileName(deck.title, '.pptx'), PPTX_TYPE, file);
  return deck.isPartial ? `Saved. ${PARTIAL_NOTE}` : 'Saved.';
}
