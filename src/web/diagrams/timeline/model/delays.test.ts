import { describe, expect, test } from 'vitest';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { asText, says } from '#testing/captions.testkit';
import { findFalseSentences, observeRun } from '#testing/claims/outcome.testkit';
import { listClicks, openClickedRun, openRun } from '#testing/engine/narration/clicks.testkit';
import { start } from '#testing/engine/scenario/cluster.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import { placeTokens } from '../layout/placeTokens.ts';

describe.each(PROTOCOL_NAMES)('any message of a Put in %s', (protocol) => {
  test('looks held two requests later, and is drawn and told after its release', {
    tags: ['slow'],
  }, () => {
    const drops = listClicks(protocol, 3).filter(({ event }) => event.type === 'drop');
    for (const click of sampleCases(drops)) {
      const { wire } = click.event;
      const run = openClickedRun({ ...click, event: { type: 'hold', wire } });
      run.rest();
      for (const value of ['y', 'z']) {
        run.call(0, 'put', value);
        run.rest();
      }
      const { from, to, message } = run.state().trace.messages[wire - 1];
      const about = `${message.kind} from ${from} to ${to}`;
      const held = placeTokens(run.layout('messages'), null).tokens.filter(
        ({ chip }) => chip?.text === 'held',
      );
      expect
        .soft(
          held.map(({ journey }) => journey.id),
          about,
        )
        .toEqual([wire]);

      run.act({ type: 'release', wire });
      run.rest();
      expect
        .soft(
          run.layout().arrows.map(({ arrow }) => arrow.id),
          about,
        )
        .toContain(wire);
      const slot = message.seq ?? message.slot;
      const place = slot === undefined ? '' : ` in \\w+ ${slot}`;
      expect.soft(run.caption(), about).toMatch(new RegExp(`^[SC]${to % 100} .*${place}`));
      expect.soft(findFalseSentences(run.caption(), observeRun(run)), about).toEqual([]);
    }
  });
});

const listInFlight = (run, kind) =>
  run.state().snapshot.world.wires.filter(({ message }) => message.kind === kind);

test.each([
  ['release', 'rejected'],
  ['drop', 'lost'],
])('Instances shows the %s of an overtaken column’s accepts', (type, kind) => {
  const run = openRun({});
  run.call();
  run.goByPhase(2);
  const accepts = listInFlight(run, 'accept');
  const listMarks = () => run.model('instances').columns.columns[0].marks.slice(1);
  for (const { id } of accepts) run.act({ type: 'hold', wire: id });
  run.act(start(2, 1, 'Y'));
  run.rest();
  expect(listMarks()).toMatchObject([{ kind: 'pending' }, { kind: 'pending' }]);
  for (const { id } of accepts) run.act({ type, wire: id });
  run.rest();
  expect(listMarks()).toMatchObject([{ kind }, { kind }]);
  expect(
    run
      .caption()
      .includes(
        asText(says.lateAcceptRejected({ value: 'a=x', ballot: '1.S1' }), ' in instance 0'),
      ),
  ).toBe(type === 'release');
});
