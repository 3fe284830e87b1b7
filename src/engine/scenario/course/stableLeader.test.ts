import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { decodeScenario } from '../format/index.ts';
import { runToVerdict } from '../verdict.ts';
import { STABLE_LEADER } from './stableLeader.ts';

const slot = (peer, slot, is, value?) => ({ slot: { peer, slot, is, value } });
const asked = (peer, seq, value) => ({ asked: { peer, seq, value } });
const applied = (peer, is) => ({ executed: { peer, is } });
const firstKept = (is) => ({ min: { peer: 'S1', is } });
const sent = (kind, from, is) => ({ sent: { kind, from, is } });
const chosen = (slot) => ({ chosen: { slot } });
const all = (...conditions) => ({ all: conditions });
const not = (condition) => ({ not: condition });
const promised = (peer, ballot) => ({ promised: { peer, ballot } });
const isLost = (number) =>
  all(...['S1', 'S2'].map((peer) => ({ slot: { peer, slot: number, is: 'cleared' } })));
const AFTER_BOTH_REPLIES = {
  'It decides X': slot('S1', 1, 'chosen', 'X'),
  'It waits for a third vote': all({ leader: 'S1' }, slot('S1', 1, 'accepted', 'X')),
  'It steps down': { leader: null },
};
const hasNewAcceptors = (peer, slot) => ({
  configuration: { peer, slot, acceptors: ['S4', 'S5', 'S6'] },
});
const firstWithNewAcceptors = (slot) =>
  all(hasNewAcceptors('S2', slot), not(hasNewAcceptors('S2', slot - 1)));
/** The election took four messages. */
const afterElection = (count) => ({ sent: { is: 4 + count } });
const proposesSlot2 = (from) => ({ sent: { kind: 'propose', from, seq: 2, atLeast: 1 } });

/** For each question of a scenario, what each option predicts for the next slide. */
const PREDICTIONS = {
  '09-leader': [
    { 2: afterElection(2), 4: afterElection(4), 8: afterElection(8) },
    {
      'A prepare with ballot 1.S3': all(sent('p1a', 'S3', 2), {
        promised: { peer: 'S3', ballot: '1.S3' },
      }),
      'An accept with ballot 1.S1': sent('p1a', 'S3', 0),
      'An accept with ballot 1.S3': sent('p1a', 'S3', 0),
    },
  ],
  '09-two-leaders': [
    {
      'Yes, by resending': { chosen: { slot: 1, value: 'X' } },
      'Yes, with a higher ballot': { chosen: { slot: 1, value: 'X' } },
      No: { chosen: { slot: 1, value: 'W' } },
    },
  ],
  '10-takeover': [
    {
      Neither: all(not(chosen(1)), not(chosen(2))),
      'Only slot 2': all(not(chosen(1)), chosen(2)),
      Both: all(chosen(1), chosen(2)),
    },
  ],
  '10-takeover-no-op': [
    {
      'Command X': asked('S3', 1, 'X'),
      Nothing: slot('S3', 1, 'empty'),
      'A no-op': asked('S3', 1, null),
    },
    {
      'Decides it, but waits to apply it': all(slot('S3', 2, 'chosen', 'Y'), applied('S3', 0)),
      'Decides and applies it': applied('S3', 2),
      'Waits to decide it': slot('S3', 2, 'accepted'),
    },
    {
      'Puts it back in slot 1': slot('S1', 1, 'chosen', 'X'),
      'Puts it in slot 3': slot('S1', 3, 'chosen', 'X'),
      'Ignores it as a duplicate': slot('S1', 3, 'empty'),
    },
  ],
  '11-short-replies': [
    {
      'Accepts, answers 1.S1': slot('S3', 1, 'accepted'),
      'Rejects, answers 1.S1': all(slot('S3', 1, 'empty'), promised('S3', '1.S1')),
      'Rejects, answers 2.S1': all(slot('S3', 1, 'empty'), promised('S3', '2.S1')),
    },
    AFTER_BOTH_REPLIES,
  ],
  '11-replies-name-requests': [AFTER_BOTH_REPLIES],
  '12-clearing-too-early': [
    {
      Nothing: all(isLost(1), isLost(2), applied('S3', 0)),
      'Only Y': all(isLost(1), applied('S3', 3)),
      'W, X and Y': all(not(isLost(1)), applied('S3', 3)),
    },
  ],
  '12-leader-garbage-collection-three': [
    { None: firstKept(1), 'Slots 1 to 3': firstKept(4), 'Slots 1 to 4': firstKept(5) },
  ],
  '12-leader-garbage-collection-five': [
    { None: firstKept(1), 'Slots 1 to 3': firstKept(4), 'Slots 1 to 4': firstKept(5) },
  ],
  '13-scouts-and-commanders': [
    {
      'It is lost': not(proposesSlot2('S2')),
      'S3 moves it to slot 2': asked('S3', 2, 'Y'),
      'S2 proposes it for slot 2': proposesSlot2('S2'),
    },
    {
      'Yes: S3 wants Y too': chosen(2),
      'Yes: S4 is the active leader': chosen(2),
      'No: S4 is preempted': all(not(chosen(2)), promised('S7', '1.S3')),
    },
  ],
  '13-replacing-an-acceptor': [
    {
      'To S3–S5, as S2 did': not(hasNewAcceptors('S1', 2)),
      'To S4–S6': all(hasNewAcceptors('S1', 2), proposesSlot2('S1')),
      'Nowhere: slot 2 is taken': not(proposesSlot2('S1')),
    },
  ],
  '13-window-of-two': [
    {
      'Slot 2': firstWithNewAcceptors(2),
      'Slot 3': firstWithNewAcceptors(3),
      'Slot 4': not(hasNewAcceptors('S2', 3)),
    },
    {
      'Accepts to S3, S4 and S5': { sent: { kind: 'p2a', to: 'S3', seq: 3, atLeast: 1 } },
      'Accepts to S4, S5 and S6': { sent: { kind: 'p1a', to: 'S6', is: 0 } },
      'Prepares to S4, S5 and S6': promised('S6', '0.S2'),
    },
  ],
};

const questions = STABLE_LEADER.lessons
  .flatMap(({ scenarios }) => scenarios)
  .flatMap((id) => {
    const file = JSON.parse(readFileSync(`public/scenarios/${id}.json`, 'utf8'));
    const predictions = PREDICTIONS[id.replace('course/', '')];
    return file.script
      .filter(({ ask }) => ask)
      .map((step, i) => ({ ...step.ask, id, file, step, predictions: predictions?.[i] }));
  });

test.each(questions)('$id: only the answer to $question comes true', (question) => {
  const { file, step, options, answer, predictions } = question;
  const asking = file.script.indexOf(step);
  const nextSlide = file.script.findIndex(({ say }, i) => say && i > asking);
  function comesTrue(option) {
    const script = [...file.script.slice(0, nextSlide), { expect: predictions[option] }];
    const decoded = decodeScenario(JSON.stringify({ ...file, script }));
    if (!decoded.ok) throw new Error(`${option}: ${decoded.reason}`);
    return runToVerdict(decoded.scenario).verdict === 'pass';
  }
  expect(options.filter(comesTrue)).toEqual([options[answer]]);
});
