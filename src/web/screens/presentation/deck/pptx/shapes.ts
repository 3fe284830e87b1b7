/* Writes the shapes of a .pptx slide as DrawingML (ECMA-376). */

import type { Box } from '#lib/geometry';
import { escapeXml, escapeXmlAttribute } from '#lib/xml';
import type { Paragraph, SlidePicture, TextBox, TextRun } from './types.ts';

const EMU_PER_PX = 9525;
/** DrawingML text units per px. Font sizes are given in hundredths of a point. */
const TEXT_UNITS_PER_PX = 75;
const LIST_INDENT_PX = 40;
const FRAME_PADDING_PX = 10;

export const toEmu = (px: number): number => Math.round(px * EMU_PER_PX);
const toTextUnits = (px: number): number => Math.round(px * TEXT_UNITS_PER_PX);

export const writeColour = (hex: string): string => `<a:srgbClr val="${hex}"/>`;
const writeFill = (hex: string): string => `<a:solidFill>${writeColour(hex)}</a:solidFill>`;

function writeGeometry({ x, y, width, height }: Box, outline: string | null = null): string {
  const offset = `<a:off x="${toEmu(x)}" y="${toEmu(y)}"/>`;
  const extent = `<a:ext cx="${toEmu(width)}" cy="${toEmu(height)}"/>`;
  const form = `<a:prstGeom prst="${outline ? 'roundRect' : 'rect'}"><a:avLst/></a:prstGeom>`;
  const line = outline ? `<a:ln w="${toEmu(1.5)}">${writeFill(outline)}</a:ln>` : '';
  return `<p:spPr><a:xfrm>${offset}${extent}</a:xfrm>${form}${line}</p:spPr>`;
}

/**
 * Matches a line break. Text pasted from PowerPoint uses a vertical tab for that, which is not
 * allowed in XML.
 */
const LINE_BREAK = /[\n\v]/;

function writeRun({ text, size, isBold, isItalic, isCode, colour, highlight }: TextRun): string {
  const font = `sz="${toTextUnits(size)}" b="${Number(isBold)}" i="${Number(isItalic)}"`;
  const marking = highlight ? `<a:highlight>${writeColour(highlight)}</a:highlight>` : '';
  // Impress gives a run without a font that of the run before it.
  const typeface = `<a:latin typeface="${isCode ? 'Courier New' : '+mn-lt'}"/>`;
  const properties = `<a:rPr ${font}>${writeFill(colour)}${marking}${typeface}</a:rPr>`;
  return text
    .split(LINE_BREAK)
    .map((line) => `<a:r>${properties}<a:t>${escapeXml(line)}</a:t></a:r>`)
    .join(`<a:br>${properties}</a:br>`);
}

function writeMarker(marker: Paragraph['marker']): string {
  if (marker === null) return '<a:buNone/>';
  if (marker === 'bullet') return '<a:buChar char="•"/>';
  // The format counts from 1.
  return `<a:buAutoNum type="arabicPeriod" startAt="${Math.max(1, marker)}"/>`;
}

function writeParagraph({ runs, marker, isInList, isRightToLeft, spaceBefore }: Paragraph): string {
  const margin = toEmu(isInList ? LIST_INDENT_PX : 0);
  const indent = `marL="${margin}" indent="${marker === null ? 0 : -margin}"`;
  const direction = isRightToLeft ? 'algn="r" rtl="1"' : 'algn="l"';
  const spacing = `<a:spcBef><a:spcPts val="${toTextUnits(spaceBefore)}"/></a:spcBef>`;
  const properties = `<a:pPr ${indent} ${direction}>${spacing}${writeMarker(marker)}</a:pPr>`;
  return `<a:p>${properties}${runs.map(writeRun).join('')}</a:p>`;
}

function writeTextBody(paragraphs: string, isFramed = false): string {
  const inset = toEmu(isFramed ? FRAME_PADDING_PX : 0);
  const layout = `wrap="square" lIns="${inset}" tIns="0" rIns="0" bIns="0" anchor="${isFramed ? 'ctr' : 't'}"`;
  return `<p:txBody><a:bodyPr ${layout}><a:noAutofit/></a:bodyPr>${paragraphs || '<a:p/>'}</p:txBody>`;
}

const PLACEHOLDERS = {
  title: '<p:ph type="title"/>',
  notes: '<p:ph type="body" idx="1"/>',
};

/**
 * Returns the XML of a placeholder shape, which slide editors recognize as the title or the notes.
 * Its shape id is always 2, so a page can have only one.
 */
export function writePlaceholder(
  name: keyof typeof PLACEHOLDERS,
  box: Box,
  paragraphs = '',
): string {
  const identity = `<p:cNvPr id="2" name="${name}"/><p:cNvSpPr/><p:nvPr>${PLACEHOLDERS[name]}</p:nvPr>`;
  return `<p:sp><p:nvSpPr>${identity}</p:nvSpPr>${writeGeometry(box)}${writeTextBody(paragraphs)}</p:sp>`;
}

export const writeTitle = ({ box, paragraphs }: TextBox): string =>
  writePlaceholder('title', box, paragraphs.map(writeParagraph).join(''));

/**
 * Returns the XML of the placeholder in which a slide editor draws the slide on its notes page. Its
 * shape id is always 3.
 */
export function writeSlideImage(box: Box): string {
  const identity =
    '<p:cNvPr id="3" name="slide"/><p:cNvSpPr/><p:nvPr><p:ph type="sldImg"/></p:nvPr>';
  return `<p:sp><p:nvSpPr>${identity}</p:nvSpPr>${writeGeometry(box)}</p:sp>`;
}

export function writeNotes(box: Box, notes: string): string {
  const lines = notes
    .split(LINE_BREAK)
    .map((line) => `<a:p><a:r><a:t>${escapeXml(line)}</a:t></a:r></a:p>`);
  return writePlaceholder('notes', box, lines.join(''));
}

/** Returns the XML of a slide's image, with its alt text. Its shape id is always 3. */
export function writePicture({ box, description }: SlidePicture, relationId: string): string {
  const name = `<p:cNvPr id="3" name="diagram" descr="${escapeXmlAttribute(description)}"/>`;
  const identity = `${name}<p:cNvPicPr><a:picLocks noChangeAspect="1"/></p:cNvPicPr><p:nvPr/>`;
  const image = `<a:blip r:embed="${relationId}"/><a:stretch><a:fillRect/></a:stretch>`;
  return `<p:pic><p:nvPicPr>${identity}</p:nvPicPr><p:blipFill>${image}</p:blipFill>${writeGeometry(box)}</p:pic>`;
}

/**
 * Returns the XML of a text box. Shape ids start at 4, because the title and the image use the
 * lower ones.
 */
export function writeTextBox({ box, paragraphs, outline }: TextBox, index: number): string {
  const identity = `<p:cNvPr id="${index + 4}" name="text ${index + 1}"/><p:cNvSpPr txBox="1"/><p:nvPr/>`;
  const body = writeTextBody(paragraphs.map(writeParagraph).join(''), outline !== null);
  return `<p:sp><p:nvSpPr>${identity}</p:nvSpPr>${writeGeometry(box, outline)}${body}</p:sp>`;
}

export function writeShapeTree(shapes: string, background = ''): string {
  const group =
    '<p:nvGrpSpPr><p:cNvPr id="1" name=""/><p:cNvGrpSpPr/><p:nvPr/></p:nvGrpSpPr><p:grpSpPr/>';
  return `<p:cSld>${background}<p:spTree>${group}${shapes}</p:spTree></p:cSld>`;
}
