import { Download, Presentation, Printer } from 'lucide-react';
import { type ReactElement, useEffect, useState } from 'react';
import { usePageSession } from '../../../hooks/useSession';
import { loadCode } from '../../../services/loadCode';
import { hasBundledSlides } from '../../../services/url/privateParts';
import { handoutOptions } from './handoutOptions';

/** The row of Share that saves a slide for each press of Next, as a .pptx or by printing a PDF. */
export function SlidesSection(): ReactElement {
  const page = usePageSession();
  const [saving, setSaving] = useState<AbortController | null>(null);
  const [progress, setProgress] = useState('');
  const [result, setResult] = useState('');
  // Closing the dialog cancels too.
  useEffect(() => () => saving?.abort(), [saving]);

  async function save(): Promise<void> {
    const controller = new AbortController();
    const { signal } = controller;
    setSaving(controller);
    setProgress('Drawing…');
    setResult('');
    try {
      const { saveSlides } = await loadCode(() => import('./pptx/saveSlides'));
      const onProgress = (number: number, count: number): void =>
        setProgress(`Drawing slide ${number} of ${count}…`);
      setResult(await saveSlides(page, { signal, onProgress }));
    } catch (error) {
      if (signal.aborted) return;
      setResult(`They cannot be saved: ${error instanceof Error ? error.message : String(error)}`);
    }
    setSaving(null);
  }

  function cancel(): void {
    setSaving(null);
    setResult('Cancelled. Nothing was saved.');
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
      <div className="share-row share-slides">
        <span>{saving ? progress : contents}</span>
        <button type="button" className="button" onClick={openHandout}>
          <Printer size={16} aria-hidden="true" /> Print a PDF…
        </button>
        <button type="button" className="button" onClick={saving ? cancel : () => void save()}>
          {!saving && <Download size={16} aria-hidden="true" />} {saving ? 'Cancel' : 'Save slides'}
        </button>
      </div>
      <p className="share-status" role="status">
        {saving ? 'Saving…' : result || 'One for each press of Next.'}
      </p>
    </section>
  );
}
