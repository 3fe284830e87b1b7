import { range } from 'd3-array';
import { expect, test } from 'vitest';
import { getMessageKey } from '#engine/history/whatIf';
import { getSlotFacts } from '#engine/safety/recordFacts';
import { TOUR } from '#engine/scenario/course/tour';
import { hidesCalls } from '#engine/session/lesson/slideOptions';
import { getHighestSlot, getLogCell } from '#engine/snapshot/logCells';
import { getMessageSlot } from '#engine/snapshot/messageTitles';
import { formatValue } from '#protocols/shared/ruleText';
import { asText, says } from '#testing/captions.testkit';
import { COURSE_IDS, loadBundled } from '#testing/engine/scenario/catalogue.testkit';
import { createLessonFixture } from '#testing/engine/session/lessonPlayer.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import { SLIDE_CLICKS } from '../services/clicks/clickActions.ts';
import { tryEveryDrop } from './whatIfs.testkit.ts';

function describeRow(snapshot, server, lastSlot) {
  const cells = range(lastSlot + 1).map((slot) => getLogCell(snapshot, server, slot));
  return JSON.stringify(cells.map(({ state, value, ballot }) => [state, value, ballot]));
}

/** The messages that have changed a cell since the viewer's drop. */
function listCauses({ trace, records, snapshot, eventIndex, leftAtEvent }) {
  const lastSlot = getHighestSlot(snapshot);
  return trace.messages.filter(({ to, fate, endEventIndex: end }) => {
    const hasArrived = fate === 'received' && end > leftAtEvent && end <= eventIndex;
    const describeAt = (at) => describeRow(records.snapshotAt(at), to, lastSlot);
    return (
      hasArrived && to <= snapshot.world.nodes.length && describeAt(end - 1) !== describeAt(end)
    );
  });
}

/** The what-if's copy of a message of the slide. Resends share a key, and are told apart by their order. */
function findAgain(message, slide, end) {
  const listAlike = ({ trace }) =>
    trace.messages.filter((one) => getMessageKey(one) === getMessageKey(message));
  return listAlike(end)[listAlike(slide).findIndex(({ id }) => id === message.id)];
}

function* findFalseAnswers({ message, to }, { caption, snapshot, options }) {
  const isOfRound = ['prepare', 'promise', 'accept', 'accepted', 'decided'].includes(message.kind);
  if (!isOfRound || snapshot.violations.length > 0) return;
  const slot = getMessageSlot(message);
  const { chosen, learned } = getSlotFacts(snapshot.facts, slot);
  const named = caption.match(/instance (\d+)/)?.[1] ?? slot;
  if (Number(named) !== slot) yield `another instance: ${caption}`;
  if (hidesCalls(options) && /C\d/.test(caption)) yield `a hidden client: ${caption}`;
  if (/chosen in instance/.test(caption) && !caption.includes(formatValue(chosen[0].value)))
    yield `another value: ${caption}`;
  const hasLearned = learned.some(({ server }) => server === to);
  if (/decision for/.test(caption) && hasLearned === /not learned/.test(caption))
    yield `false: ${caption}`;
}

function* findProblems({ slide, dropped, frames, actions, toast }) {
  const end = frames.at(-1);
  if (actions.length !== 1 || toast) yield 'the slide’s faults pass for the viewer’s';
  for (const lost of slide.drawn.filter(({ fate }) => fate !== 'received' && fate !== 'underWay'))
    if (findAgain(lost, slide, end)?.fate === 'received')
      yield `the ${lost.fate} ${getMessageKey(lost)} arrives`;
  yield* findFalseAnswers(dropped, end);
  const causes = end.model ? listCauses(end) : [];
  for (const { drawn, eventIndex, model } of frames) {
    const findDrawn = ({ id }) => drawn.find((one) => one.id === id);
    const picture = model?.view ?? 'cluster';
    if (findDrawn(dropped)?.fate !== 'dropped') yield `the drop is not in the ${picture}`;
    for (const cause of causes)
      if (cause.endEventIndex <= eventIndex && !findDrawn(cause))
        yield `a ${cause.message.kind} changes a cell, and is not in the ${picture}`;
  }
}

/** A what-if's records can be read only until the next one begins. */
const checkEveryDrop = (id, slide?: number) =>
  Array.from(tryEveryDrop(id, slide), (one) => ({ ...one, problems: new Set(findProblems(one)) }));

const listProblems = (whatIfs) =>
  whatIfs.flatMap(({ name, problems }) => [...problems].map((text) => `${name}: ${text}`));

test.each([
  ['why-paxos', 2, 1, 'S1 tried again with ballot 2.S1, and got a=x chosen in instance 0.'],
  // These words belong to the end of a what-if.
  ['why-paxos/ask-first', 2, 19, 'a=x was chosen in ballot 2.S1, and that stands.'],
  ['why-paxos/forgetting', 3, 24, 'S3 has learned it. Only then did its Min rise to 1.'],
  ['why-paxos/promise', 3, 7, 'a=x'],
  ['why-paxos/hole', 5, 19, 'S2 got a no-op chosen in instance 0, in ballot 2.S2.'],
  [
    'why-paxos/forgetting',
    2,
    12,
    'S1 sent the decision for instance 0 again, so S3 has learned it.',
  ],
])(
  'every drop in %s on slide %i draws what happens',
  { tags: ['slow'] },
  (id, slide, message, answer) => {
    const whatIfs = checkEveryDrop(id, slide - 1);
    expect(listProblems(whatIfs)).toEqual([]);
    const whatIf = whatIfs.find(({ dropped }) => dropped.id === message);
    const end = whatIf.frames.at(-1);
    expect(end.caption).toContain(answer);
    expect(getHighestSlot(end.snapshot)).toBe(getHighestSlot(whatIf.slide.snapshot));
  },
);

for (const id of sampleCases([...TOUR.scenarios, ...COURSE_IDS]))
  test(`every drop in ${id} draws what happens`, { tags: ['slow'] }, () => {
    expect(listProblems(checkEveryDrop(id))).toEqual([]);
  });

test('taking back the only drop returns to the slide, although its own loss was kept', () => {
  const { session, state, telling } = createLessonFixture(loadBundled(TOUR.id));
  telling.goToSlide(1);
  const { lesson, snapshot } = state();
  const click = () =>
    SLIDE_CLICKS.atPastMessage(session.record, state().trace.messages[0]).perform(session);
  click();
  telling.next();
  expect(
    state()
      .trace.messages.slice(0, 2)
      .map(({ fate }) => fate),
  ).toEqual(['dropped', 'dropped']);
  click();
  expect(state()).toMatchObject({ lesson, snapshot });
});

test.each([
  [
    'hole',
    4,
    2,
    asText(says.noOpFillsHole({ place: 'instance 0' }), '. S2 is down, but had already voted.'),
  ],
  ['one-request', 3, 1, 'A no-op is an empty value.'],
  // These words belong to the end of a what-if.
  ['ask-first', 2, 3, 'a=x was chosen in ballot 2.S1, and that stands.'],
])(
  'on the tour’s %s, slide %i, a crash of S%i is explained',
  { tags: ['slow'] },
  (id, slide, node, words) => {
    const { telling } = createLessonFixture(loadBundled(`why-paxos/${id}`));
    telling.goToSlide(slide - 1);
    telling.perform({ type: 'crash', node }, '');
    const captions = [];
    while (!telling.hasWhatIfEnded()) {
      telling.next();
      captions.push(telling.describeStop());
    }
    expect(captions.join()).toContain(words);
  },
);
