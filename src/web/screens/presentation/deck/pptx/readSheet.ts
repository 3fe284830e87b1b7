/*
 * Converts a slide that is rendered in the page (a "sheet") into a slide for a .pptx file. Its text
 * stays editable text, and its diagrams become a single image.
 */

import type { Box } from '#lib/geometry';
import { captureElement } from '../../../../dialogs/share/image-export/captureImage.ts';
import { parsePaint } from '../../../../dialogs/share/image-export/paint.ts';
import { svgToPng } from '../../../../dialogs/share/image-export/svgToPng.ts';
import { getItemNumber } from '../continueText.ts';
import type { FileSlide, Paragraph, SlidePicture, TextBox, TextRun } from './types.ts';

const TITLE = '.presentation-caption, .text-slide > h2';
const OTHER_TEXTS =
  '.question-option, .question-explanation, .text-slide > :is(p, ul, ol), .text-slide-columns > *';
const PICTURE = '.slide-body, .presentation-text > svg';

export async function readSheet(sheet: Element, notes: string): Promise<FileSlide> {
  // Text that continues on another sheet is hidden, and a shortened copy stands in its place.
  const findShown = (selector: string): Element[] =>
    [...sheet.querySelectorAll(selector)].filter((one) => one.getClientRects().length > 0);
  const [[title = null], [picture = null]] = [findShown(TITLE), findShown(PICTURE)];
  return {
    title: title && readTextBox(title, sheet),
    texts: findShown(OTHER_TEXTS).map((text) => readTextBox(text, sheet)),
    picture: picture && (await readPicture(picture, sheet)),
    notes,
  };
}

function locate(element: Element, sheet: Element): Box {
  const { x, y, width, height } = element.getBoundingClientRect();
  const origin = sheet.getBoundingClientRect();
  return { x: x - origin.x, y: y - origin.y, width, height };
}

async function readPicture(picture: Element, sheet: Element): Promise<SlidePicture> {
  const captions = { title: '', subtitle: '', narration: '' };
  const image = await captureElement(sheet, captions, picture.getBoundingClientRect());
  const png = new Uint8Array(await (await svgToPng(image)).arrayBuffer());
  return { box: locate(picture, sheet), png, description: describePicture(picture) };
}

/**
 * Selects the elements whose labels make up a slide image's alt text: the diagrams, their sections
 * and columns, and the log's cells. Messages are left out, because there are too many.
 */
const DESCRIBED =
  ':is(svg, section, [role="img"], [role="heading"], [role="grid"], [role="table"], [role$="cell"])[aria-label]';
const MAX_DESCRIPTION_LENGTH = 1000;

/**
 * Returns the alt text for a slide's image. It joins the accessible names of the diagram's parts,
 * up to `MAX_DESCRIPTION_LENGTH` characters.
 */
function describePicture(picture: Element): string {
  const names = [...picture.querySelectorAll(DESCRIBED)].map((part) => `${part.ariaLabel}. `);
  let description = '';
  for (const name of new Set(names)) {
    if (description.length + name.length > MAX_DESCRIPTION_LENGTH) break;
    description += name;
  }
  return description.trimEnd();
}

function readTextBox(element: Element, sheet: Element): TextBox {
  const { borderLeftWidth, borderLeftColor } = getComputedStyle(element);
  const hasFrame = Number.parseFloat(borderLeftWidth) > 0;
  return {
    box: locate(element, sheet),
    paragraphs: readParagraphs(element),
    outline: hasFrame ? toHex(borderLeftColor) : null,
  };
}

/**
 * Returns the block element that forms the paragraph containing `element`. The items of a flex row,
 * such as an answer's letter and its text, belong to the same paragraph.
 */
function findBlock(element: Element, root: Element): Element {
  const parent = element.parentElement;
  if (element === root || !parent) return root;
  const { display, flexDirection } = getComputedStyle(parent);
  const isInRow = display.endsWith('flex') && flexDirection === 'row';
  const isInline = /^(inline|contents)/.test(getComputedStyle(element).display);
  return isInRow || isInline ? findBlock(parent, root) : element;
}

function readParagraphs(element: Element): readonly Paragraph[] {
  const paragraphs: Paragraph[] = [];
  let previous: Element | null = null;
  let runs: TextRun[] = [];
  for (const { text, parent } of listTexts(element)) {
    const block = findBlock(parent, element);
    if (block !== previous) {
      runs = [];
      paragraphs.push({ ...readParagraphStyle(block, previous), runs });
    }
    runs.push(readRun(text, parent));
    previous = block;
  }
  return paragraphs;
}

interface ShownText {
  readonly text: string;
  readonly parent: Element;
}

function listTexts(parent: Element): readonly ShownText[] {
  if (getComputedStyle(parent).display === 'none' || parent.matches('.visually-hidden')) return [];
  // The right answer's tick is an icon.
  if (parent.querySelector(':scope > .lucide-check')) return [{ text: '✓ ', parent }];
  return [...parent.childNodes].flatMap((node) => {
    if (node instanceof Element) return listTexts(node);
    return node.textContent ? [{ text: node.textContent, parent }] : [];
  });
}

function readParagraphStyle(block: Element, previous: Element | null): Omit<Paragraph, 'runs'> {
  const item = block.closest('.text-slide li');
  const gap = previous
    ? block.getBoundingClientRect().top - previous.getBoundingClientRect().bottom
    : 0;
  return {
    marker: item && !item.contains(previous) ? readMarker(item) : null,
    isInList: item !== null,
    isRightToLeft: getComputedStyle(block).direction === 'rtl',
    spaceBefore: Math.max(0, gap),
  };
}

function readMarker({ parentElement: list }: Element): Paragraph['marker'] {
  return list?.matches('ol') ? getItemNumber(list.firstElementChild as HTMLLIElement) : 'bullet';
}

const MIN_BOLD_WEIGHT = 600;

/**
 * Converts a piece of text and its computed style to a .pptx text run. The colour of the box behind
 * a Paxos value becomes the run's highlight colour.
 */
function readRun(text: string, parent: Element): TextRun {
  const { fontSize, fontWeight, fontStyle, color } = getComputedStyle(parent);
  const chip = parent.closest('.value-chip');
  return {
    text,
    size: Number.parseFloat(fontSize),
    isBold: Number(fontWeight) >= MIN_BOLD_WEIGHT,
    isItalic: fontStyle === 'italic',
    isCode: parent.closest('code') !== null,
    colour: toHex(color) ?? '000000',
    highlight: chip && toHex(getComputedStyle(chip).backgroundColor),
  };
}

const toHex = (colour: string): string | null =>
  parsePaint(colour)?.colour.slice(1).toUpperCase() ?? null;
