/*
 * Writes a .pptx file (ECMA-376). It contains only the parts that are needed for real slide titles,
 * alt texts and speaker notes.
 */

import { strToU8, type Zippable, zipSync } from 'fflate';
import type { Box, Size } from '#lib/geometry';
import {
  toEmu,
  writeColour,
  writeNotes,
  writePicture,
  writePlaceholder,
  writeShapeTree,
  writeSlideImage,
  writeTextBox,
  writeTitle,
} from './shapes.ts';
import type { FileSlide } from './types.ts';

const OFFICE_TYPE = 'application/vnd.openxmlformats-officedocument';
export const PPTX_TYPE = `${OFFICE_TYPE}.presentationml.presentation`;

const SCHEMAS = 'http://schemas.openxmlformats.org';
const RELATIONS = `${SCHEMAS}/officeDocument/2006/relationships`;
const NAMESPACES = `xmlns:a="${SCHEMAS}/drawingml/2006/main" xmlns:r="${RELATIONS}" xmlns:p="${SCHEMAS}/presentationml/2006/main"`;

/**
 * A file inside the .pptx archive. Its `kind` is also the type of any relationship that points to
 * it.
 */
interface Part {
  readonly kind: string;
  readonly path: string;
  readonly content: string | Uint8Array;
  /** The files that this file refers to. They get the relationship ids rId1, rId2 and so on. */
  readonly relations?: readonly Relation[];
}

type Relation = Pick<Part, 'kind' | 'path'>;

const FOLDERS: Readonly<Record<string, string>> = { theme: 'theme', image: 'media' };

function locate(kind: string, number = 1, extension = 'xml'): Relation {
  return { kind, path: `ppt/${FOLDERS[kind] ?? `${kind}s`}/${kind}${number}.${extension}` };
}

const PRESENTATION = { kind: 'officeDocument', path: 'ppt/presentation.xml' };
const PROPERTIES = { kind: 'presProps', path: 'ppt/presProps.xml' };

const ACCENTS = [1, 2, 3, 4, 5, 6].map((number) => `accent${number}`).concat('hlink', 'folHlink');
const COLOUR_MAP = `<p:clrMap bg1="lt1" tx1="dk1" bg2="lt2" tx2="dk2" ${ACCENTS.map((name) => `${name}="${name}"`).join(' ')}/>`;
const THEME_COLOURS = {
  dk1: '181B24',
  lt1: 'FFFFFF',
  dk2: '484D58',
  lt2: 'F4F5F9',
  ...Object.fromEntries(ACCENTS.map((name) => [name, '4630E8'])),
};

const TITLE_BOX: Box = { x: 51, y: 24, width: 1178, height: 110 };
const NOTES_PAGE: Size = { width: 720, height: 960 };
const SLIDE_IMAGE = writeSlideImage({ x: 72, y: 72, width: 576, height: 324 });
const NOTES_BOX: Box = { x: 72, y: 432, width: 576, height: 456 };

export function writePptx(slides: readonly FileSlide[], size: Size): Uint8Array<ArrayBuffer> {
  const parts = [
    writePresentation(slides.length, size),
    { ...PROPERTIES, content: `<p:presentationPr ${NAMESPACES}/>` },
    ...writeMasters(),
    ...slides.flatMap((slide, index) => writeSlide(slide, index + 1)),
  ];
  const files: Zippable = {
    '[Content_Types].xml': encodeXml(writeContentTypes(parts)),
    '_rels/.rels': encodeXml(writeRelations([PRESENTATION], '')),
  };
  for (const { path, content, relations } of parts) {
    // A PNG is compressed already.
    files[path] = typeof content === 'string' ? encodeXml(content) : [content, { level: 0 }];
    if (relations)
      files[path.replace(/[^/]+$/, '_rels/$&.rels')] = encodeXml(writeRelations(relations, path));
  }
  return zipSync(files) as Uint8Array<ArrayBuffer>;
}

const encodeXml = (text: string): Uint8Array =>
  strToU8(`<?xml version="1.0" encoding="UTF-8" standalone="yes"?>\n${text}`);

/**
 * Returns the XML of a `.rels` file, which lists the files that one part of the .pptx refers to.
 * @param from the path of the part that has these relationships
 */
function writeRelations(relations: readonly Relation[], from: string): string {
  const depth = from.split('/').length - 1;
  const entries = relations.map(({ kind, path }, index) => {
    const target = depth === 0 ? path : path.replace('ppt/', '../'.repeat(depth - 1));
    return `<Relationship Id="rId${index + 1}" Type="${RELATIONS}/${kind}" Target="${target}"/>`;
  });
  return `<Relationships xmlns="${SCHEMAS}/package/2006/relationships">${entries.join('')}</Relationships>`;
}

const CONTENT_TYPES: Readonly<Record<string, string>> = {
  officeDocument: `${PPTX_TYPE}.main+xml`,
  theme: `${OFFICE_TYPE}.theme+xml`,
  image: 'image/png',
};

function writeContentTypes(parts: readonly Part[]): string {
  const defaults =
    '<Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/><Default Extension="xml" ContentType="application/xml"/>';
  const overrides = parts.map(({ kind, path }) => {
    const type = CONTENT_TYPES[kind] ?? `${OFFICE_TYPE}.presentationml.${kind}+xml`;
    return `<Override PartName="/${path}" ContentType="${type}"/>`;
  });
  return `<Types xmlns="${SCHEMAS}/package/2006/content-types">${defaults}${overrides.join('')}</Types>`;
}

/**
 * The lowest id for slide masters and layouts. The .pptx standard requires slide ids to be below
 * it.
 */
const FIRST_MASTER_ID = 2 ** 31;
const FIRST_SLIDE_ID = 256;

function writePresentation(slideCount: number, { width, height }: Size): Part {
  const shared = [locate('slideMaster'), locate('notesMaster'), locate('theme'), PROPERTIES];
  const slides = Array.from({ length: slideCount }, (_, index) => locate('slide', index + 1));
  const ids = slides.map(
    (_, index) =>
      `<p:sldId id="${FIRST_SLIDE_ID + index}" r:id="rId${shared.length + index + 1}"/>`,
  );
  const content = [
    `<p:sldMasterIdLst><p:sldMasterId id="${FIRST_MASTER_ID}" r:id="rId1"/></p:sldMasterIdLst>`,
    '<p:notesMasterIdLst><p:notesMasterId r:id="rId2"/></p:notesMasterIdLst>',
    `<p:sldIdLst>${ids.join('')}</p:sldIdLst>`,
    `<p:sldSz cx="${toEmu(width)}" cy="${toEmu(height)}"/>`,
    `<p:notesSz cx="${toEmu(NOTES_PAGE.width)}" cy="${toEmu(NOTES_PAGE.height)}"/>`,
  ];
  return {
    ...PRESENTATION,
    content: `<p:presentation ${NAMESPACES}>${content.join('')}</p:presentation>`,
    relations: [...shared, ...slides],
  };
}

/**
 * Returns the themes, masters and layout that every slide and notes page inherits from. Each master
 * needs its own theme.
 */
function writeMasters(): readonly Part[] {
  const title = writePlaceholder('title', TITLE_BOX);
  const paper = '<p:bg><p:bgRef idx="1001"><a:schemeClr val="bg1"/></p:bgRef></p:bg>';
  const layouts = `<p:sldLayoutIdLst><p:sldLayoutId id="${FIRST_MASTER_ID + 1}" r:id="rId1"/></p:sldLayoutIdLst>`;
  const styles =
    '<p:txStyles><p:titleStyle><a:lvl1pPr algn="l"><a:defRPr sz="2200"><a:solidFill><a:schemeClr val="tx1"/></a:solidFill><a:latin typeface="+mj-lt"/></a:defRPr></a:lvl1pPr></p:titleStyle></p:txStyles>';
  const notes = writeShapeTree(writePlaceholder('notes', NOTES_BOX) + SLIDE_IMAGE);
  return [
    { ...locate('theme', 1), content: writeTheme() },
    { ...locate('theme', 2), content: writeTheme() },
    {
      ...locate('slideMaster'),
      content: `<p:sldMaster ${NAMESPACES}>${writeShapeTree(title, paper)}${COLOUR_MAP}${layouts}${styles}</p:sldMaster>`,
      relations: [locate('slideLayout'), locate('theme', 1)],
    },
    {
      ...locate('slideLayout'),
      content: `<p:sldLayout ${NAMESPACES} type="titleOnly">${writeShapeTree(title)}</p:sldLayout>`,
      relations: [locate('slideMaster')],
    },
    {
      ...locate('notesMaster'),
      content: `<p:notesMaster ${NAMESPACES}>${notes}${COLOUR_MAP}</p:notesMaster>`,
      relations: [locate('theme', 2)],
    },
  ];
}

/**
 * Returns the XML of the .pptx theme. It uses Arial, which is on every system and is narrower than
 * the app's font, so text still fits the box that it was measured in.
 */
function writeTheme(): string {
  const colours = Object.entries(THEME_COLOURS).map(
    ([name, hex]) => `<a:${name}>${writeColour(hex)}</a:${name}>`,
  );
  const font = '<a:latin typeface="Arial"/><a:ea typeface=""/><a:cs typeface=""/>';
  const fill = '<a:solidFill><a:schemeClr val="phClr"/></a:solidFill>';
  const styles = Object.entries({
    fillStyleLst: fill,
    lnStyleLst: `<a:ln>${fill}</a:ln>`,
    effectStyleLst: '<a:effectStyle><a:effectLst/></a:effectStyle>',
    bgFillStyleLst: fill,
  }).map(([name, style]) => `<a:${name}>${style.repeat(3)}</a:${name}>`);
  const elements = [
    `<a:clrScheme name="Paxoscope">${colours.join('')}</a:clrScheme>`,
    `<a:fontScheme name="Arial"><a:majorFont>${font}</a:majorFont><a:minorFont>${font}</a:minorFont></a:fontScheme>`,
    `<a:fmtScheme>${styles.join('')}</a:fmtScheme>`,
  ];
  return `<a:theme ${NAMESPACES} name="Paxoscope"><a:themeElements>${elements.join('')}</a:themeElements></a:theme>`;
}

/**
 * Returns the .pptx files for one slide: the slide itself, plus its image and its notes page if it
 * has them.
 */
function writeSlide({ title, texts, picture, notes }: FileSlide, number: number): readonly Part[] {
  const attached: Part[] = [];
  const shapes = title ? [writeTitle(title)] : [];
  shapes.push(...texts.map(writeTextBox));
  if (picture) {
    attached.push({ ...locate('image', number, 'png'), content: picture.png });
    shapes.push(writePicture(picture, 'rId2'));
  }
  if (notes)
    attached.push({
      ...locate('notesSlide', number),
      content: `<p:notes ${NAMESPACES}>${writeShapeTree(writeNotes(NOTES_BOX, notes) + SLIDE_IMAGE)}</p:notes>`,
      relations: [locate('notesMaster'), locate('slide', number)],
    });
  const slide = {
    ...locate('slide', number),
    content: `<p:sld ${NAMESPACES}>${writeShapeTree(shapes.join(''))}</p:sld>`,
    relations: [locate('slideLayout'), ...attached],
  };
  return [slide, ...attached];
}
