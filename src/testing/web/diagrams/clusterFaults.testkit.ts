import { memoize } from '#lib/memoize';
import { getHeadBox } from '../../../web/diagrams/cluster/layout/drawing.ts';
import { centeredBoxesOverlap } from '../../../web/diagrams/cluster/layout/geometry.ts';
import { layoutNodes } from '../../../web/diagrams/cluster/layout/layoutNodes.ts';
import { layoutScene } from '../../../web/diagrams/cluster/layout/layoutScene.ts';
import { toPlainText } from '../../../web/diagrams/cluster/types.ts';

/**
 * A memoized `layoutNodes`, which takes its arguments as JSON. As on the page, the cluster
 * diagram's nodes are laid out only once for a run.
 */
const layOutNodesOnce = memoize((json) => layoutNodes(...JSON.parse(json)), 8);

/**
 * Lays out the cluster diagram for a slide or for the sandbox.
 * @param size the diagram's width and height, in em
 */
export function layOutCluster(model, size, isSlide) {
  const { servers, clients, cardLines, groups } = model;
  const counts = {
    servers: servers.length,
    clients: clients.length,
    homes: clients.map(({ home = 0 }) => home),
    cardLines,
    groups,
    hasTitle: !isSlide,
  };
  const density = isSlide ? 'presentation' : 'compact';
  const layout = layOutNodesOnce(JSON.stringify([size, counts, density]));
  return { model, layout, scene: layoutScene(model, layout, density) };
}

/**
 * Returns an error message for each flaw in a cluster diagram's layout: something that overlaps
 * another element or leaves the diagram, or a message without its arrow or its label.
 */
export function findClusterFaults({ model, layout, scene }) {
  const pills = scene.messages.filter(({ visibleLines }) => visibleLines > 0);
  const texts = [
    ...pills.map(({ message, label }) => [message.accessibleName, label]),
    ...scene.notes.map(({ lines, box }) => [toPlainText(lines), box]),
  ];
  const things = [
    ...texts,
    ...scene.servers.map((box, i) => [`S${i + 1}`, box]),
    ...layout.groups.map(({ title, titleBox }) => [title, titleBox]),
    ...scene.clients.map(({ parts, box }) => [toPlainText([parts]), box]),
    ...scene.discTexts.flatMap(({ rows, box }, i) =>
      rows.length > 0 ? [[`the text of S${i + 1}`, box]] : [],
    ),
    ...(layout.title ? [['the title', layout.title]] : []),
  ];
  const faults = [];
  for (const [i, [name, box]] of things.entries()) {
    const { x, y, width, height } = box;
    const across = Math.min(x, layout.bounds.width - x) - width / 2;
    const down = Math.min(y, layout.bounds.height - y) - height / 2;
    if (!(Math.min(across, down) > -0.01)) faults.push(`${name} leaves the picture`);
    for (const [other, otherBox] of things.slice(0, i))
      if (centeredBoxesOverlap(box, otherBox, -0.01)) faults.push(`${name} covers ${other}`);
  }

  for (const message of model.messages) {
    const { accessibleName, isCited, from, lines, group } = message;
    const placed = scene.messages.find((one) => one.message === message);
    if (!placed) {
      faults.push(`${accessibleName} is not drawn`);
      continue;
    }
    for (const [name, box] of texts)
      if (centeredBoxesOverlap(getHeadBox(placed), box))
        faults.push(`${name} hides the head of ${accessibleName}`);
    const isCopy = (other) =>
      other.from === from && toPlainText([other.lines[0]]) === toPlainText([lines[0]]);
    const isLabelled = pills.some(
      (one) => one.message.group === group || (placed.isBlocked && isCopy(one.message)),
    );
    if (isCited && !isLabelled) faults.push(`${accessibleName} has no pill`);
  }
  return faults;
}
