import { range } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { getSlotFacts } from '#protocols/api/historyVariables';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { says, startsWith } from '#testing/captions.testkit';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { createFaults, createPicker } from '#testing/engine/randomFaults.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import {
  buildFocusedTimeline,
  ROUND_OPTIONS,
} from '../../../web/diagrams/timeline/model/focusedTimeline.ts';
import { submitClerkCall } from '../../../web/panels/key-value/clerkCalls.ts';
import { findLogOffer } from '../../../web/panels/log/logOffers.ts';
import { getShownPicture } from '../state/lookBack.ts';
import { getSubject } from '../views/subject.ts';

/** Requests of two clients, some of which overlap, with drops and an outage. */
function generateRun(protocol, seed) {
  const pick = createPicker(protocol, seed);
  const run = openRun({ protocol, peers: 3, clerks: 2 });
  const faults = createFaults(() => run.state().snapshot.world, run.act, pick);
  for (const round of range(7)) {
    run.call(0, 'put', `x${round}`);
    if (pick([true, false, false])) run.call(1, 'put', `y${round}`);
    run.step(pick([1, 3, 6]));
    if (pick([true, false, false])) faults.drop();
    if (round === 2) faults.crash();
    if (round === 5) faults.repair();
    run.goByPhase();
  }
  return run;
}

function describeScreen(run) {
  const { eventIndex, length, undoable, getCurrentSlot, player } = run.state();
  return {
    eventIndex,
    length,
    undoable,
    currentSlot: getCurrentSlot(),
    player,
    caption: run.caption(),
    picture: getShownPicture(run.state(), false),
  };
}

describe.each(PROTOCOL_NAMES)('in %s', (protocol) => {
  for (const seed of sampleCases(range(6)))
    test(`a click on any slot shows one event everywhere, and loses nothing (seed ${seed})`, {
      tags: protocol === 'basic' && seed === 0 ? [] : ['slow'],
    }, () => {
      const run = generateRun(protocol, seed);
      const { visits, choosePicture } = run.session;
      choosePicture('instances');
      const left = describeScreen(run);
      const decisions = run.state().trace.slotEvents.filter(({ isFirst }) => isFirst);
      expect(decisions.length).toBeGreaterThan(6);
      for (const { slot, eventIndex: decidedAt } of decisions) {
        visits.goToMessages(slot);
        const state = run.state();
        const { eventIndex, snapshot, trace, lookBack, getCurrentSlot } = state;
        expect(eventIndex).toBeGreaterThanOrEqual(decidedAt);
        expect(
          trace.requests.filter(
            (one) => one.eventIndex > decidedAt && one.eventIndex <= eventIndex,
          ),
        ).toEqual([]);
        expect(lookBack.round).toEqual({ slot, lastStep: eventIndex });
        expect([getCurrentSlot(), getShownPicture(state, false)]).toEqual([slot, 'messages']);
        expect(run.caption()).toMatch(
          startsWith(/[^.]* /, says.wasChosen({ place: new RegExp(`\\w+ ${slot}`) }), ','),
        );
        const { server } = getSlotFacts(snapshot.facts, slot).chosen[0].ballot;
        expect(getSubject(state)).toMatchObject({
          server,
          seq: slot,
          lastEvent: eventIndex,
        });
        const { arrows } = buildFocusedTimeline(run.source(), { ...ROUND_OPTIONS, openSlot: slot });
        expect(
          arrows.map(({ category }) => category),
          `slot ${slot}`,
        ).toContain('accept');
      }
      visits.goBack();
      expect(describeScreen(run)).toEqual(left);
    });
});

function visitFirstOfThree() {
  const run = openRun({ protocol: 'basic', peers: 3 });
  for (const value of 'xyz') {
    run.call(0, 'put', value);
    run.goByPhase();
  }
  run.session.visits.goToSlot(0);
  return run;
}

test('a request during a visit follows the latest one, also after a step', () => {
  const { session, state } = visitFirstOfThree();
  session.playback.previousPhase();
  submitClerkCall(session, {
    first: null,
    only: false,
    autoplay: true,
    clerk: 101,
    op: 'get',
    key: 'a',
    value: '',
  });
  expect(state().trace.requests).toHaveLength(4);
  expect(state().visitOrigin).toBeNull();
});

test('an empty cell leads forward during a visit, and proposes again after a what-if', () => {
  const { state, act } = visitFirstOfThree();
  expect([1, 3].map((slot) => findLogOffer(state(), 1, slot, false))).toEqual(['visit', 'propose']);
  act({ type: 'crash', node: 3, storage: 'kept' });
  expect(state().visitOrigin).toBeNull();
  expect(findLogOffer(state(), 1, 1, false)).toBe('propose');
});

test('an open slot is drawn without seeking', () => {
  const { session, state, call, step } = visitFirstOfThree();
  session.visits.goBack();
  call();
  step(3);
  const { eventIndex } = state();
  session.visits.goToSlot(3);
  expect(state()).toMatchObject({
    eventIndex,
    visitOrigin: null,
    lookBack: { round: { slot: 3 } },
  });
});

test('a visit halts a busy cluster, which goes on after it', () => {
  const { session, state, frames } = visitFirstOfThree();
  session.visits.goBack();
  session.playback.setKeepSending(true);
  frames(5);
  session.visits.goToSlot(1);
  const { eventIndex } = state();
  frames(5);
  expect(state()).toMatchObject({ eventIndex, playing: false });
  expect(state().getCurrentSlot()).toBe(1);
  session.visits.goBack();
  expect(state()).toMatchObject({ playing: true, keepsSending: true });
});
