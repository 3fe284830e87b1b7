import { deepStrictEqual } from 'node:assert';
import { expect } from 'vitest';
import { resolveCaption } from '#engine/session/views/caption';
import { findOutcome } from '#engine/session/views/findOutcome';
import { boxesOverlap } from '#lib/geometry';
import { says, startsWith } from '#testing/captions.testkit';
import { findEvidenceProblems } from '#testing/claims/evidence.testkit';
import { findFalseMilestoneSentences } from '#testing/claims/milestones.testkit';
import { findFalseSentences, observeRun } from '#testing/claims/outcome.testkit';
import { layOutSandboxTimeline } from '#testing/web/diagrams/sandboxPicture.testkit';
import { getMarkTarget } from '../../layout/columns/findColumnTarget.ts';
import { findTarget } from '../../layout/findTarget.ts';
import { layoutTimeline } from '../../layout/layout.ts';
import { getText } from '../../types/marks.ts';

/** The size of the timeline with its log, in px: on a laptop, and in a 1024×768 window. */
const PICTURES = [
  { width: 1320, height: 330, em: 14 },
  { width: 976, height: 263, em: 14 },
];

/** The layout options for the timeline on a phone that is 390 px wide. Sizes are in em. */
export const PHONE_PLOT = {
  width: 22,
  height: 18,
  nameWidth: 2.3,
  spacing: 'even',
  zoom: 1,
  maxStretch: 4,
};

/**
 * Lays out a timeline model at every test size. Checks that no text or marker covers another, and
 * that a click on each marker hits that marker.
 */
export function checkLayouts(model, session) {
  const layouts = [
    ...PICTURES.map((picture) => layOutSandboxTimeline(session, picture, model)),
    layoutTimeline(model, PHONE_PLOT),
  ];
  for (const layout of layouts) {
    if (model.columns?.columns.length > 0) expect(layout.columns).not.toBeNull();
    if (!layout.columns) continue;
    const { columns, folds, bars, texts } = layout.columns;
    const marks = columns.flatMap((placed) => placed.marks);
    const parts = [
      ...[
        ...columns.flatMap((one) => one.texts),
        ...[...folds, ...bars].flatMap((one) => one.texts),
        ...texts,
      ].map(({ label, box }) => ({ name: getText([label]), box })),
      ...marks.map(({ mark, box }) => ({ name: `${mark.kind} mark on S${mark.lane}`, box })),
    ];
    const labels = layout.labels.map(({ request, box }) => ({ name: getText(request.rows), box }));
    const overlaps = parts.flatMap((a, i) =>
      [...parts.slice(i + 1), ...labels]
        .filter((b) => boxesOverlap(a.box, b.box, -0.02))
        .map((b) => `${a.name} | ${b.name}`),
    );
    expect(overlaps).toEqual([]);
    expect(parts.filter(({ box }) => box.y < -0.02).map(({ name }) => name)).toEqual([]);
    const onLines = texts.filter(
      ({ kind, box }) =>
        kind === 'stretch' &&
        columns.some(
          ({ column, x, top, bottom }) =>
            column.line &&
            boxesOverlap(box, { x, y: top, width: 0.01, height: bottom - top }, -0.02),
        ),
    );
    deepStrictEqual(onLines, []);
    const footers = columns.flatMap((one) => one.texts).filter(({ kind }) => kind === 'footer');
    expect(footers.filter(({ box }) => box.x + box.width > layout.width + 0.02)).toEqual([]);
    for (const { mark, box } of marks.filter((one) => getMarkTarget(one.mark))) {
      const middle = { x: box.x + box.width / 2, y: box.y + box.height / 2, reach: 0.45 };
      // This runs for every mark at every stop, where `expect` would take longer than the search.
      deepStrictEqual(
        findTarget(layout, middle, () => true),
        getMarkTarget(mark),
      );
    }
  }
}

/**
 * Checks that the run's current caption is true and cites the right messages.
 * @param checksMilestones whether to also check captions in the middle of a request, such as a
 *   value being chosen. Those checks know only the sentences of runs with a single request.
 */
export function checkCaption(run, checksMilestones = true) {
  const { captionTopic } = run.state();
  // Columns are in event order, so their caption is not about the timers' bars.
  const state = { ...run.state(), lookBack: { ...run.state().lookBack, axis: 'events' } };
  const resolved = resolveCaption(state);
  const caption = resolved.text;
  expect(findEvidenceProblems(resolved, run.state()), caption).toEqual([]);
  const isOutcome = findOutcome(run.state()) !== null;
  // The answer's own sentence is checked with those of the rules.
  if (
    startsWith(says.replyReceived({ client: /C\d/ })).test(caption) ||
    (!isOutcome && !checksMilestones)
  )
    return;
  const observed = observeRun(run);
  if (isOutcome) expect(findFalseSentences(caption, observed), caption).toEqual([]);
  else expect(findFalseMilestoneSentences(caption, captionTopic, observed), caption).toEqual([]);
}
