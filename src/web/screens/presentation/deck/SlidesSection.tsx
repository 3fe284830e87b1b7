import { Download, Presentation, Printer } from 'lucide-react';
import { type FormEvent, type ReactElement, useEffect } from 'react';
import { useStore } from 'zustand';
import { usePageSession } from '../../../hooks/useSession.ts';
import { loadCode } from '../../../services/loadCode.ts';
import { hasBundledSlides } from '../../../services/url/privateParts.ts';
import { handoutOptions } from './handoutOptions.ts';
import { RangeFields, readRange } from './RangeFields.tsx';
import type { SlideRange } from './slideRange.ts';
import { NOT_SAVING, slideSaving } from './slideSaving.ts';

/**
 * The *Slides* section of the *Share* dialog. It exports one slide for each press of *Next*, as a
 * .pptx file or by printing a PDF.
 */
export function SlidesSection(): ReactElement {
  const page = usePageSession();
  const { progress, result, slideCount } = useStore(slideSaving);
  // Clear the result on close, because *Share* may next be opened for another run.
  useEffect(() => () => slideSaving.setState(({ progress }) => ({ ...NOT_SAVING, progress })), []);

  function saveOrCancel(event: FormEvent<HTMLFormElement>): void {
    event.preventDefault();
    if (progress) progress.cancel();
    else save(readRange(event.currentTarget));
  }

  function save(range: SlideRange | null): void {
    loadCode(() => import('./pptx/saveSlides.tsx')).then(
      ({ saveSlides }) => saveSlides(page, range),
      ({ message }: Error) => slideSaving.setState({ result: `${message}.` }),
    );
  }

  function openHandout(): void {
    handoutOptions.setState({ isWide: true });
    page.openForm({ kind: 'handout' });
  }

  const contents = hasBundledSlides(page)
    ? 'For PowerPoint, with speaker notes.'
    : 'For PowerPoint, or as a PDF.';
  return (
    <section className="share-part" aria-label="Slides">
      <h3>
        <Presentation size={16} aria-hidden="true" /> Slides
      </h3>
      <form className="share-row share-slides" onSubmit={saveOrCancel}>
        {slideCount !== null && <RangeFields slideCount={slideCount} />}
        <span>{progress ? `${progress.label}…` : contents}</span>
        <button type="button" className="button" onClick={openHandout}>
          <Printer size={16} aria-hidden="true" /> Print a PDF…
        </button>
        <button type="submit" className="button" formNoValidate={progress !== null}>
          {!progress && <Download size={16} aria-hidden="true" />}{' '}
          {progress ? 'Cancel' : 'Save slides'}
        </button>
      </form>
      <p className="share-status" role="status">
        {progress ? 'Saving… You can close this dialog.' : result || 'One for each press of Next.'}
      </p>
    </section>
  );
}
