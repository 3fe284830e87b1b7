import { cross, range } from 'd3-array';
import { expect, test } from 'vitest';
import { boxesOverlap } from '#lib/geometry';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { playWithFaults } from '#testing/engine/playWithFaults.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import { layOutSandboxTimeline, PICTURE_BOXES } from '#testing/web/diagrams/sandboxPicture.testkit';
import { hasPanel } from '../types/columns.ts';
import { getText } from '../types/marks.ts';
import { LINE_HEIGHT } from './geometry/geometry.ts';
import { placeStubLabel } from './placeStubLabel.ts';
import { getTokenBox, placeTokens } from './placeTokens.ts';

const BOXES = {
  usual: PICTURE_BOXES['1366×768'],
  low: { width: 1020, height: 330, em: 14 },
  'beside Details': { width: 890, height: 230, em: 14 },
};
/** A box is larger than its letters by about this much, in em. */
const MARGIN = 0.2;

const toText = (rows, box) => ({ text: getText(rows), box });

function listColumnTexts({ columns, folds, bars, texts }) {
  const placed = [...[...columns, ...folds, ...bars].flatMap((one) => one.texts), ...texts];
  return [
    ...placed.map(({ label, box }) => toText([label], box)),
    ...columns.flatMap(({ marks }) => marks.map(({ lines, box }) => toText(lines, box))),
  ];
}

function listArrowTexts(layout) {
  const { tokens, labels } = placeTokens(layout, null);
  const resting = tokens.filter(({ chip, journey }) => chip && journey.status === 'pending');
  return [
    ...labels.map(({ request, box }) => toText(request.rows, box)),
    ...resting.map((token) => toText([[token.chip]], getTokenBox(token, token.rest))),
    ...layout.bands
      .flatMap(({ title, result }) => (result ? [title, result] : title))
      .map(({ rows, box }) => toText(rows, box)),
    ...layout.brackets.map(({ name, box }) => toText([name], box)),
    ...[placeStubLabel(layout) ?? []].flat(),
  ];
}

function listOverlaps(layout) {
  const all = layout.columns ? listColumnTexts(layout.columns) : listArrowTexts(layout);
  const texts = all.filter(({ text }) => text !== '');
  return texts.flatMap((one, index) =>
    texts
      .slice(index + 1)
      .filter((other) => boxesOverlap(one.box, other.box, -2 * MARGIN))
      .map((other) => `“${one.text}” lies on “${other.text}”`),
  );
}

const listOverlongTitles = ({ bands }) =>
  bands
    .filter(({ title, ground }) => title.box.width > ground.width + 2 * MARGIN)
    .map(({ title }) => `“${getText(title.rows)}” is wider than its band`);

function listCrossedEdges({ columns: layout, bands }) {
  if (!layout) return listOverlongTitles({ bands });
  const panels = layout.columns.filter(({ column }) => hasPanel(column));
  const edges = panels.flatMap(({ x1, x2 }) => [x1, x2]);
  const isBesidePanels = ({ box }) => box.y < layout.top || box.y + box.height > layout.bottom;
  const crosses = ({ x, width }, edge) => edge > x + MARGIN && edge < x + width - MARGIN;
  return listColumnTexts({ ...layout, bars: [] })
    .filter((one) => !isBesidePanels(one) && edges.some((edge) => crosses(one.box, edge)))
    .map(({ text }) => `“${text}” crosses a panel’s edge`);
}

const CASES = cross(PROTOCOL_NAMES, ['messages', 'ballots', 'instances'], [3, 5, 7]);

test.each(sampleCases(CASES))(
  'in %s, %s with %i servers has no text on another, or across a panel’s edge',
  (protocol, picture, peers) => {
    const problems = new Set();
    let stopCount = 0;
    for (const seed of [1, 2])
      playWithFaults({ protocol, seed, peers, picture, holds: seed % 2 === 0 }, (run) => {
        stopCount++;
        for (const [name, box] of Object.entries(BOXES)) {
          const layout = layOutSandboxTimeline(run.session, box);
          for (const problem of [...listOverlaps(layout), ...listCrossedEdges(layout)])
            problems.add(`${problem}: seed ${seed}, ${name}, event ${run.state().eventIndex}`);
        }
      });
    expect(stopCount).toBeGreaterThan(0);
    expect([...problems]).toEqual([]);
  },
);

test.each(sampleCases(cross(['multi', 'pmmc'], [3, 5, 7])))(
  'in %s with %i servers, the first election leaves room for the offer of a first request',
  (protocol, peers) => {
    const run = openRun({ protocol, peers });
    const labels = range(run.state().eventIndex + 1).flatMap((eventIndex) => {
      run.session.playback.seek(eventIndex);
      return Object.values(BOXES).flatMap((box) => {
        const layout = layOutSandboxTimeline(run.session, box);
        const [clientY, serverY] = layout.lanes.ys;
        return layout.labels.map(({ request, box: { y, height } }) => ({
          text: `“${getText(request.rows)}” at event ${eventIndex}`,
          isInOffer: y + height > clientY && y + LINE_HEIGHT / 2 + MARGIN < serverY,
        }));
      });
    });
    expect(labels.length).toBeGreaterThan(0);
    expect(labels.filter(({ isInOffer }) => isInOffer)).toEqual([]);
  },
);

test.each(sampleCases(cross(['messages', 'ballots', 'instances'], [3, 5])))(
  'in %s with %i servers, a held message says so in a window of the usual size',
  (picture, peers) => {
    const chips = [];
    for (const protocol of ['basic', 'multi'])
      playWithFaults({ protocol, seed: 2, peers, picture, holds: true }, (run) => {
        const { tokens } = placeTokens(layOutSandboxTimeline(run.session, BOXES.usual), null);
        const held = tokens.filter(({ journey }) => journey.awaitsRelease);
        chips.push(...held.map(({ chip }) => chip?.text));
      });
    expect(new Set(chips)).toEqual(new Set(['held']));
  },
);
