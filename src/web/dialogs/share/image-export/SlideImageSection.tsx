import { Image } from 'lucide-react';
import { type ReactElement, useState } from 'react';
import { loadCode } from '../../../services/loadCode';
import type { ImageFormat } from './downloadImage';
import './imageExport.css';

const FORMATS: readonly ImageFormat[] = ['svg', 'png'];

interface SlideImageSectionProps {
  /** The title of the lesson or playlist. */
  readonly title: string;
  /** From 1. */
  readonly number: number;
}

/** Saves the slide behind the dialog as it is shown, with a question's options or a figure's step. */
export function SlideImageSection({ title, number }: SlideImageSectionProps): ReactElement {
  const [status, setStatus] = useState('');

  async function save(format: ImageFormat): Promise<void> {
    setStatus('Drawing…');
    try {
      const { downloadSlideImage } = await loadCode(() => import('./downloadImage'));
      await downloadSlideImage(`Slide ${number}`, format, title);
      setStatus('Saved.');
    } catch (error) {
      setStatus(`It cannot be drawn: ${error instanceof Error ? error.message : String(error)}`);
    }
  }

  return (
    <fieldset className="image-export-menu" aria-label="Pictures">
      <div className="image-export-head">
        <h3>Pictures</h3>
      </div>
      <div className="image-export-choices">
        {FORMATS.map((format) => (
          <button key={format} type="button" className="button" onClick={() => void save(format)}>
            <Image size={16} aria-hidden="true" /> Slide as {format.toUpperCase()}
          </button>
        ))}
      </div>
      <p className="share-status" role="status">
        {status}
      </p>
    </fieldset>
  );
}
