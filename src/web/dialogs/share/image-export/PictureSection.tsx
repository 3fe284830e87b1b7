import { Image } from 'lucide-react';
import type { ReactElement, ReactNode } from 'react';
import type { ImageFormat } from './downloadImage.ts';
import './imageExport.css';

const FORMATS: readonly ImageFormat[] = ['svg', 'png'];

interface PictureSectionProps {
  /**
   * The name of the image to export, such as "Timeline". It is used in the buttons' accessible
   * names.
   */
  readonly what: string;
  readonly status: string;
  /** The controls for choosing what to export, which are shown before the format buttons. */
  readonly children: ReactNode;
  onSave(format: ImageFormat): void;
}

/** The section of the *Share* dialog that saves one image, with a button for each file format. */
export function PictureSection(props: PictureSectionProps): ReactElement {
  const { what, status, children, onSave } = props;
  return (
    <fieldset className="share-part" aria-label="Picture">
      <h3>
        <Image size={16} aria-hidden="true" /> Picture
      </h3>
      <div className="share-row">
        <div className="picture-choices">{children}</div>
        <div className="picture-formats">
          {FORMATS.map((format) => (
            <button
              key={format}
              type="button"
              className="button"
              aria-label={`${what} as ${format.toUpperCase()}`}
              onClick={() => onSave(format)}
            >
              {format.toUpperCase()}
            </button>
          ))}
        </div>
      </div>
      <p className="share-status" role="status">
        {status}
      </p>
    </fieldset>
  );
}
