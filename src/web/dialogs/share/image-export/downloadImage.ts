import { downloadFile } from '../../../design-system/downloadFile.ts';
import { createExportFileName } from '../../../services/saving/sessionExport.ts';
import {
  captureElement,
  capturePanel,
  captureSlide,
  type ExportablePanel,
  type SvgImage,
} from './captureImage.ts';
import type { ImageCaptions } from './imageLayout.ts';
import { svgToPng } from './svgToPng.ts';

export type ImageFormat = 'svg' | 'png';

/** The parts from which the file name of an exported image is built. */
export interface ImageName {
  /** What the image shows, such as "Timeline" or "Slide 3". */
  readonly what: string;
  readonly title: string;
  /**
   * The index of the event at which the image shows the run. It is null for a slide, whose number
   * is in `what`.
   */
  readonly step: number | null;
  readonly format: ImageFormat;
}

/** Downloads the visible part of a panel. Returns false if the panel is not on the page. */
export async function downloadPanelImage(
  panel: ExportablePanel,
  name: ImageName,
  captions: ImageCaptions,
): Promise<boolean> {
  const image = await capturePanel(panel, captions);
  if (image) await save(image, name);
  return image !== null;
}

export async function downloadElementImage(
  element: Element,
  name: ImageName,
  captions: ImageCaptions,
): Promise<void> {
  await save(await captureElement(element, captions), name);
}

export async function downloadSlideImage(name: ImageName): Promise<void> {
  await save(await captureSlide({ title: name.title, subtitle: name.what, narration: '' }), name);
}

/**
 * The number of digits to which the event index in an image's file name is padded, so that the
 * images of a run sort in order.
 */
const STEP_DIGITS = 3;

async function save(image: SvgImage, { what, title, step, format }: ImageName): Promise<void> {
  const suffix = step === null ? '' : `-step-${String(step).padStart(STEP_DIGITS, '0')}`;
  const name = createExportFileName(`${what} ${title}`, `${suffix}.${format}`);
  if (format === 'svg') downloadFile(name, 'image/svg+xml', image.svg);
  else downloadFile(name, 'image/png', await svgToPng(image));
}
