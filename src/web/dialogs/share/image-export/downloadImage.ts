import { downloadFile } from '../../../design-system/downloadFile';
import { createExportFileName } from '../../../services/saving/sessionExport';
import {
  captureElement,
  capturePanel,
  captureSlide,
  type ExportablePanel,
  type SvgImage,
} from './captureImage';
import type { ImageCaptions } from './imageLayout';
import { svgToPng } from './svgToPng';

export type ImageFormat = 'svg' | 'png';

/** Downloads the visible part of a panel. Returns false if the panel is not on the page. */
export async function downloadPanelImage(
  panel: ExportablePanel,
  format: ImageFormat,
  captions: ImageCaptions,
): Promise<boolean> {
  const image = await capturePanel(panel, captions);
  if (image) await save(image, `${panel} ${captions.title}`, format);
  return image !== null;
}

export async function downloadElementImage(
  element: Element,
  name: string,
  format: ImageFormat,
  captions: ImageCaptions,
): Promise<void> {
  await save(await captureElement(element, captions), `${name} ${captions.title}`, format);
}

export async function downloadSlideImage(
  name: string,
  format: ImageFormat,
  title: string,
): Promise<void> {
  const image = await captureSlide({ title, subtitle: name, narration: '' });
  await save(image, `${name} ${title}`, format);
}

async function save(image: SvgImage, title: string, format: ImageFormat): Promise<void> {
  const name = createExportFileName(title, `.${format}`);
  if (format === 'svg') downloadFile(name, 'image/svg+xml', image.svg);
  else downloadFile(name, 'image/png', await svgToPng(image));
}
