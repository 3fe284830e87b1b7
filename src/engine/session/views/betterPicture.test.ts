import { range } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { openRun, visitStops } from '#testing/engine/narration/clicks.testkit';
import { playImprovisedRun } from '#testing/engine/narration/generatedRuns.testkit';
import { testCases } from '#testing/lib/cases.testkit';
import { getShownPicture } from '../state/lookBack.ts';

/** What the button offers from now until the run rests, without repetitions. */
function listOffers(run) {
  const offers = [];
  visitStops(run, () => offers.push(run.offer()));
  return offers.filter((offer, index) => offer !== offers[index - 1]);
}

describe.each(PROTOCOL_NAMES)('in %s', (protocol) => {
  testCases('no event changes the view of a run that was made by hand', 30, (count) => {
    for (const seed of range(count)) {
      const views = new Set();
      const note = (run) => views.add(getShownPicture(run.state(), false));
      const chosen = [null, null, 'ballots', 'instances'][seed % 4];
      let hasChosen = chosen === null;
      const run = playImprovisedRun(protocol, seed, (run) => {
        if (!hasChosen) run.session.choosePicture(chosen);
        hasChosen = true;
        note(run);
      });
      for (const eventIndex of range(run.state().length + 1)) {
        run.session.playback.seek(eventIndex);
        note(run);
      }
      expect([...views], `seed ${seed}`).toEqual([chosen ?? 'messages']);
    }
  });

  test('nothing is offered for requests that follow one another', () => {
    const run = openRun({ protocol });
    for (const value of 'xy') {
      run.call(0, 'put', value);
      expect(listOffers(run)).toEqual([null]);
    }
  });
});

test('Ballots is offered while two servers compete for the caption’s instance', () => {
  const run = openRun({ clerks: 2 });
  run.call(0);
  run.call(1, 'put', 'y');
  expect(listOffers(run).slice(0, 3)).toEqual([null, 'ballots', null]);
});

test('Slots is offered when requests overlap, until a request comes alone', () => {
  const run = openRun({ protocol: 'multi', clerks: 2 });
  run.call(0);
  run.call(1, 'put', 'y');
  expect(listOffers(run)).toEqual([null, 'instances']);
  run.call(0, 'put', 'z');
  expect(listOffers(run)).toEqual([null]);
});
