import { expect, test } from 'vitest';
import { PROTOCOL_NAMES } from '../../protocols/registry';
import {
  buildPicture,
  layOut,
  listClicks,
  openRun,
} from '../../session/explanation/clicks.testkit';
import { measurePlot } from '../../ui/diagrams/timeline/geometry';
import { layoutTimeline } from '../../ui/diagrams/timeline/layout';
import { getText } from '../../ui/diagrams/timeline/model';

/** The picture in a window of 1366×650, and the timeline alone in one of 390×664. */
const LAPTOP = { width: 1318, height: 330, em: 15 };
const PHONE = { width: 350, height: 230, em: 14 };

const SCREENS = {
  laptop: (model, state) => layOut(model, state, LAPTOP),
  phone(model) {
    const { fontSize, plotWidth } = measurePlot(PHONE, model.lanes, 'compact');
    const room = { width: plotWidth, height: PHONE.height / fontSize };
    return layoutTimeline(model, { ...room, zoom: 1, maxStretch: 4, spacing: 'even' });
  },
};

/** A Put that has come to rest, with its layout on each screen. */
function playPut({ protocol, peers, steps = 0, event = null }) {
  const run = openRun({ protocol, peers });
  run.call();
  run.step(steps);
  if (event) run.act(event);
  run.rest();
  const model = buildPicture(run.source(), 'messages');
  return Object.entries(SCREENS).map(([screen, layOutOn]) => ({
    screen,
    layout: layOutOn(model, run.state()),
  }));
}

const listDrops = (protocol, peers) =>
  listClicks(protocol, peers).filter(({ event }) => event.type === 'drop');

const formatPoint = (x, y) => `${x.toFixed(1)},${y.toFixed(1)}`;

function formatLayout({ arrows, labels }) {
  return [
    ...arrows.map(({ arrow, x1, y1, x2, y2 }) => {
      const pale = arrow.focus === 'past' ? ' (pale)' : '';
      return `arrow ${formatPoint(x1, y1)} to ${formatPoint(x2, y2)}  ${arrow.name}${pale}`;
    }),
    ...labels
      .toSorted((a, b) => a.box.x - b.box.x || a.box.y - b.box.y)
      .map(({ request, box }) => `label ${formatPoint(box.x, box.y)}  ${getText(request.rows)}`),
  ];
}

test('typical rounds keep their positions, in em', async () => {
  const lines = PROTOCOL_NAMES.flatMap((protocol) => {
    const drops = listDrops(protocol, 3);
    const cases = { 'a Put': { protocol, peers: 3 }, 'a drop': drops[drops.length >> 1] };
    return Object.entries(cases).flatMap(([name, click]) =>
      playPut(click).flatMap(({ screen, layout }) => [
        `# ${protocol}, ${name}, ${screen}`,
        ...formatLayout(layout),
        '',
      ]),
    );
  });
  await expect(lines.join('\n')).toMatchFileSnapshot('pinned/singleRound.txt');
});
