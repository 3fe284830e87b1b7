/*
 * Describes what a diagram draws as text, with one element to a line, from left to right. Only the
 * log's edge, the bands, the columns and the tokens of messages in flight have positions, rounded
 * to an em. A lost label or a jump therefore changes one line of a diff, and a small shift changes
 * none.
 */

import { rollups, sort } from 'd3-array';
import { formatAddress } from '#simulator/address';
import { toPlainText } from '../../../web/diagrams/cluster/types.ts';
import { fitCell } from '../../../web/diagrams/log/layout/fitCell.ts';
import { formatDone } from '../../../web/diagrams/log/layout/fitMinSum.ts';
import { placeStubLabel } from '../../../web/diagrams/timeline/layout/placeStubLabel.ts';
import { getPointOnRoute, placeTokens } from '../../../web/diagrams/timeline/layout/placeTokens.ts';
import { formatTimelineKey } from '../../../web/diagrams/timeline/layout/timelineKey.ts';
import { getText } from '../../../web/diagrams/timeline/types/marks.ts';
import { countMissing } from '../../../web/diagrams/timeline/types/tally.ts';

export const indent = (lines) => lines.map((line) => `  ${line}`);

const readTexts = (texts) => texts.map(({ label }) => getText([label])).join(' / ');

const formatDots = ({ size, dots }) =>
  Array.from({ length: size }, (_, i) => (dots.some(({ place }) => place === i) ? '●' : '○')).join(
    '',
  );

const at = (x) => `at ${Math.round(x)}`;

export const describeTimeline = (layout) => [
  ...(layout.columns ? describeColumns(layout.columns) : describeMessages(layout)),
  ...placeTokens(layout, null).tokens.map(describeToken),
];

function describeToken(token) {
  const { x, y } = getPointOnRoute(token, token.rest);
  const name = token.chip ? `chip ${token.chip.text}` : 'dot';
  return `${name} of ${token.journey.category} ${at(x)}, ${Math.round(y)}`;
}

function describeMessages(layout) {
  const { bands, brackets, phases, labels, arrows } = layout;
  const stubLabel = placeStubLabel(layout);
  const counts = rollups(
    arrows,
    ({ length }) => length,
    ({ arrow }) => arrow.category,
  );
  return [
    ...bands.map(describeBand),
    ...brackets.map(({ name }) => `bracket: ${getText([name])}`),
    ...phases.flatMap(describePhase),
    `arrows: ${counts.map(([category, count]) => `${count} ${category}`).join(', ')}`,
    ...sort(labels, ({ box }) => box.x).map(describeLabel),
    ...(stubLabel ? [`stub: ${stubLabel.text}`] : []),
    `key: ${formatTimelineKey(layout).replaceAll(/\s{2,}|\u2003/g, '  ')}`,
  ];
}

function describeBand({ isOpen, ground, title, result }) {
  const texts = [title, result].flatMap((text) => (text ? getText(text.rows) : []));
  return `${isOpen ? 'open' : 'closed'} band ${at(ground.x)}: ${texts.filter(Boolean).join(' / ')}`;
}

function describePhase({ phase, headingForm, hasBriefTally }) {
  const { tally } = phase;
  const finalResult = getText([hasBriefTally ? phase.briefResult : phase.result]);
  const result = tally.isInProgress ? `needs ${countMissing(tally)}` : finalResult;
  return [`heading: ${getText([phase[headingForm]])}`, `tally: ${formatDots(tally)} ${result}`];
}

function describeLabel({ request: { kind, arrow, note, wait, rows } }) {
  const lane = (note ?? wait)?.lane;
  const lanes = arrow ? [arrow.from, arrow.to] : [lane].filter((one) => one !== undefined);
  const owner = [kind === 'arrow' ? 'label' : kind, lanes.map(formatAddress).join('→')];
  return `${owner.join(' ').trim()}: ${getText(rows)}`;
}

function describeColumns({ bars, columns, folds, texts }) {
  const parts = [
    ...columns.map((placed) => ({ x: placed.x1, lines: describeColumn(placed) })),
    ...folds.map((fold) => ({
      x: fold.x1,
      lines: [`fold ${at(fold.x1)}: ${readTexts(fold.texts)}`],
    })),
  ];
  return [
    ...bars.map((bar) => `bar: ${readTexts(bar.texts)}`),
    ...sort(parts, ({ x }) => x).flatMap(({ lines }) => lines),
    ...texts.map(({ kind, label }) => `${kind}: ${getText([label])}`),
  ];
}

function describeColumn({ column, x1, texts, marks, dots }) {
  const kind = column.line?.kind === 'divider' ? 'divider' : 'column';
  const describeMark = ({ mark, lines }) =>
    `${formatAddress(mark.lane)}: ${getText(lines) || `(${mark.kind})`}`;
  return [
    `${kind} ${at(x1)}${column.isOutlined ? ', outlined' : ''}: ${readTexts(texts)}`.trimEnd(),
    ...indent(marks.map(describeMark)),
    ...indent(dots && column.tally ? [`tally: ${formatDots(column.tally)}`] : []),
  ];
}

export function describeLog(picture) {
  const { model, tracks, scale, labels, footer } = picture;
  function describeTrack(track) {
    const { chosen, slot } = track.column;
    if (track.isStrip) return `${model.getColumn(track.first).slot}–${slot}`;
    return `${chosen?.values.length ? '★' : ''}${slot}`;
  }
  const earlier = scale.start > 0 ? [`${scale.start} earlier`] : [];
  return [
    ...describeSum(picture),
    `columns: ${[...earlier, ...tracks.map(describeTrack)].join(' | ')}`,
    ...labels.head.map(({ text }) => `label: ${text}`),
    ...model.rows.flatMap((_, index) => describeRow(picture, index)),
    ...footer.texts.map((text) => `note: ${text}`),
  ];
}

function describeSum({ model: { minSum }, sumForm }) {
  if (!sumForm) return [];
  const terms = minSum.terms.map((term) => `${term.server}: ${formatDone(term)}`);
  const result = `${sumForm.owner}${minSum.minName} ${sumForm.formula} ${minSum.min}${sumForm.ending}`;
  return [`sum: ${sumForm.lead} ${terms.join(', ')} / ${result}`];
}

function describeRow({ model, cells, strips, labels, layout, values: fitted }, index) {
  const { name } = model.rows[index];
  const values = fitted[index];
  const fields = layout.fields.map(({ id, heading }) => {
    const entries = values[model.fields.findIndex((field) => field.id === id)]?.entries ?? [];
    const filled = entries.filter(({ text }) => text !== '');
    const texts = filled.map(({ key, text }) => (key === undefined ? text : `${key}=${text}`));
    return `${heading}: ${texts.join(' ') || 'empty'}`;
  });
  const columns = cells[index].map((placed, i) =>
    placed ? describeCell(placed) : describeStrip(strips[index][i]),
  );
  return [
    `${name}: ${columns.join(' | ')}`,
    ...indent([...labels.rows[index].map(({ text }) => `label: ${text}`), ...fields]),
  ];
}

/**
 * Returns the text of a log cell. A garbage-collected cell, which the page hatches, is put in
 * parentheses.
 */
function describeCell(placed) {
  const parts = fitCell(placed.cell, placed).flat();
  const text = parts.map((part) => part.text).join(' ') || '_';
  return placed.cell.kind === 'forgotten' ? `(${text})` : text;
}

const CHIP_SIGNS = {
  decided: '#',
  waiting: '=',
  accepted: 'o',
  hole: '!',
  empty: '_',
  forgotten: '/',
  'no-op': 'n',
};

const describeStrip = ({ chips, isBand }) =>
  `${isBand ? 'band ' : ''}[${chips.map(({ kind }) => CHIP_SIGNS[kind]).join('')}]`;

export function describeCluster({ model, scene }) {
  const describeServer = ({ name, status, rows }) =>
    `${name}, ${status}: ${toPlainText(rows.map(({ parts }) => parts))}`.trimEnd();
  const pills = scene.messages.filter(({ visibleLines }) => visibleLines > 0);
  const describePill = ({ message, lines, visibleLines }) => {
    const text = toPlainText((lines ?? message.lines).slice(0, visibleLines));
    return `pill ${formatAddress(message.from)}→${formatAddress(message.to)}: ${text}`;
  };
  return [
    ...model.servers.map(describeServer),
    ...scene.clients.map(({ parts }) => `client: ${toPlainText([parts])}`),
    `arrows: ${scene.messages.length}`,
    ...pills.map(describePill),
    ...scene.notes.map(({ kind, lines }) => `${kind}: ${toPlainText(lines)}`),
  ];
}
