import { posix } from 'node:path';
import * as fc from 'fast-check';
import { strFromU8, unzipSync } from 'fflate';
import { DomUtils, parseDocument } from 'htmlparser2';
import { expect, test } from 'vitest';
import { writePptx } from './writePptx.ts';

const BOX = { x: 0, y: 0, width: 100.5, height: 50 };
const SIZE = { width: 1280, height: 720 };

function createSlide({ text, hasPicture, hasNotes }) {
  const run = { text, size: 30, isBold: false, isItalic: false, colour: '000000', highlight: null };
  const paragraphs = [
    { runs: [run], marker: null, isInList: false, isRightToLeft: false, spaceBefore: 0 },
  ];
  const box = { box: BOX, paragraphs, outline: null };
  const picture = { box: BOX, png: new Uint8Array([1]), description: text };
  return {
    title: box,
    texts: [box],
    picture: hasPicture ? picture : null,
    notes: hasNotes ? text : '',
  };
}

const find = (file, tag) =>
  DomUtils.getElementsByTagName(tag, parseDocument(strFromU8(file), { xmlMode: true }));

const MARKUP = fc.constantFrom('</a:t>', '<p:sp/>', '&amp;', '"', ']]>', '$&', 'مرحبا', '🍐', 'a');
const slides = fc.array(
  fc.record({
    text: fc.array(MARKUP, { minLength: 1 }).map((parts) => parts.join('')),
    hasPicture: fc.boolean(),
    hasNotes: fc.boolean(),
  }),
  { minLength: 1, maxLength: 4 },
);

test('every part has a type, every relation leads to a part, and text stays text', async () => {
  await fc.assert(
    fc.property(slides, (wanted) => {
      const files = unzipSync(writePptx(wanted.map(createSlide), SIZE));
      const paths = Object.keys(files);
      const relations = paths.filter((path) => path.endsWith('.rels'));
      const parts = paths.filter((path) => path.startsWith('ppt/') && !relations.includes(path));
      const typed = find(files['[Content_Types].xml'], 'Override');
      expect(typed.map(({ attribs }) => attribs.PartName.slice(1)).sort()).toEqual(parts.sort());
      const targets = relations.flatMap((path) =>
        find(files[path], 'Relationship').map(({ attribs }) =>
          posix.join(path, '../..', attribs.Target),
        ),
      );
      expect([...new Set(targets)].sort()).toEqual(parts);

      for (const [i, { text, hasPicture, hasNotes }] of wanted.entries()) {
        const readTexts = (file) => find(file, 'a:t').map((one) => DomUtils.textContent(one));
        const slide = files[`ppt/slides/slide${i + 1}.xml`];
        const notes = files[`ppt/notesSlides/notesSlide${i + 1}.xml`];
        const descriptions = find(slide, 'p:cNvPr').flatMap(({ attribs }) => attribs.descr ?? []);
        expect(readTexts(slide)).toEqual([text, text]);
        expect(descriptions).toEqual(hasPicture ? [text] : []);
        expect(notes && readTexts(notes)).toEqual(hasNotes ? [text] : undefined);
      }
    }),
    { numRuns: 20 },
  );
});

test('a character that XML cannot hold is replaced', () => {
  const slide = createSlide({ text: 'a\u0000\ud800b', hasPicture: false, hasNotes: false });
  const files = unzipSync(writePptx([slide], SIZE));
  expect(strFromU8(files['ppt/slides/slide1.xml'])).toContain('<a:t>a\ufffd\ufffdb</a:t>');
});
