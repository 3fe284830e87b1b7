import { cross, range } from 'd3-array';
import { expect, test } from 'vitest';
import { getLeaders } from '#engine/snapshot/requestOutlook';
import { describeMessage } from '#protocols/registry/presenters';
import { openRun, visitStops } from '#testing/engine/narration/clicks.testkit';
import { createPicker } from '#testing/engine/randomFaults.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import { layOutSandboxTimeline, PICTURE_BOXES } from '#testing/web/diagrams/sandboxPicture.testkit';
import { placeTokens } from '../../layout/placeTokens.ts';
import { getText } from '../../types/marks.ts';
import { getValuePart } from '../arrows/labelParts.ts';

const CLIENTS = 3;
const MAX_STEPS = 400;
const STEPS_AFTER_TAKEOVER = 14;

const listAccepts = (messages) =>
  messages.filter(({ message }) => describeMessage(message).category === 'accept');

/** The leader proposes in several slots, loses the accepts of some, and crashes. Returns the run at the takeover. */
function takeOver(protocol, peers, seed) {
  const pick = createPicker(protocol, peers, seed);
  const run = openRun({ protocol, peers, clerks: CLIENTS });
  run.session.choosePicture('messages');
  const getWorld = () => run.state().snapshot.world;
  const [old] = getLeaders(getWorld());
  const count = 2 + pick(2);
  for (const client of range(count)) {
    const call = { op: 'put', key: 'a', value: `${client}`, servers: [old] };
    run.act({ type: 'call', node: 101 + client, request: { type: 'call', call } });
    run.act({ type: 'deliver', wire: getWorld().wires.at(-1).id });
    const isLost = client < count - 1 && pick(3) > 0;
    for (const { id } of listAccepts(getWorld().wires))
      run.act({ type: isLost ? 'drop' : 'deliver', wire: id });
  }
  run.act({ type: 'crash', node: old });
  const hasProposed = () => listAccepts(getWorld().wires).length > 0;
  for (let steps = 0; steps < MAX_STEPS && !hasProposed(); steps++) run.step();
  return run;
}

/** What the labels and chips of accepts say about slots, where that is not what the messages carry. */
function findWrongSlots(source, layout) {
  const { labels, tokens } = placeTokens(layout, null);
  return labels.flatMap(({ request: { kind, arrow, rows } }) => {
    if (kind !== 'arrow' || arrow.category !== 'accept') return [];
    const carried = listAccepts(source.trace.messages)
      .filter(({ sentEventIndex }) => sentEventIndex === arrow.sent.step)
      .flatMap(({ message }) => describeMessage(message).values)
      .map(({ slot, value }) => `${getValuePart(value, source).text} in slot ${slot}`);
    const chips = tokens
      .filter(({ chip, journey }) => chip && journey.sent.step === arrow.sent.step)
      .map(({ chip }) => chip.text);
    const parts = rows.flat();
    const namesValue = parts.some((part) => part.kind === 'value');
    // A reader gives a slot to all the values since the slot before it, or else to the chips.
    let values = namesValue ? [] : chips;
    const readings = parts.flatMap((part) => {
      if (part.kind === 'value') values = [...values, part.text];
      if (!part.text.startsWith('in slot')) return [];
      const read = values.map((value) => `${value} ${part.text}`);
      values = [];
      return read;
    });
    const isPartlyPlaced = readings.length > 0 && values.length > 0;
    const isWrong = isPartlyPlaced || readings.some((one) => !carried.includes(one));
    return isWrong ? `event ${source.eventIndex}: ${getText(rows)}` : [];
  });
}

const countSlotsInLabels = ({ labels }) =>
  labels
    .filter(({ request }) => request.arrow?.category === 'accept')
    .flatMap(({ request }) => request.rows.flat())
    .filter(({ text }) => text.startsWith('in slot')).length;

test.each(cross(['multi', 'pmmc'], [3, 5]))(
  'each slot that a takeover’s caption names has a strong, labelled accept, in %s with %i servers',
  (protocol, peers) => {
    let checked = 0;
    for (const seed of range(6)) {
      const run = takeOver(protocol, peers, seed);
      run.session.playback.showPhaseCaption();
      visitStops(run, () => {
        const named = [...run.caption().matchAll(/slot (\d+)/g)].map(([, slot]) => Number(slot));
        const inFlight = listAccepts(run.state().snapshot.world.wires);
        const isCounted = /elected.* \d slots/.test(run.caption());
        const slots = isCounted ? [...new Set(inFlight.map(({ message }) => message.slot))] : named;
        if (slots.length < 2 || !/adopt/.test(run.caption())) return;
        const layout = layOutSandboxTimeline(run.session, PICTURE_BOXES['1280×720']);
        const { messages } = run.state().trace;
        const strong = layout.arrows
          .filter(({ arrow }) => arrow.category === 'accept' && arrow.focus !== 'past')
          .map(({ arrow }) => messages[arrow.id - 1].message.slot);
        const labels = placeTokens(layout, null).labels.map(({ request }) => getText(request.rows));
        expect(strong, run.caption()).toEqual(expect.arrayContaining(slots));
        for (const slot of slots) expect(labels.join(), run.caption()).toContain(`slot ${slot}`);
        checked++;
      });
    }
    expect(checked).toBeGreaterThan(0);
  },
);

test.each(sampleCases(cross(['multi', 'pmmc'], [3, 5])))(
  'a new leader’s accepts are labelled with their own slots, in %s with %i servers',
  (protocol, peers) => {
    const problems = [];
    let picturesWithSlots = 0;
    for (const seed of range(4)) {
      const run = takeOver(protocol, peers, seed);
      const box = PICTURE_BOXES[seed % 2 === 0 ? '1280×720' : '1440×900'];
      for (const _ of range(STEPS_AFTER_TAKEOVER)) {
        const layout = layOutSandboxTimeline(run.session, box);
        problems.push(...findWrongSlots(run.source(), layout));
        if (countSlotsInLabels(layout) > 0) picturesWithSlots++;
        run.step();
      }
    }
    expect(problems).toEqual([]);
    expect(picturesWithSlots).toBeGreaterThan(0);
  },
);
