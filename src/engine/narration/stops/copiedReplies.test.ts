import { cross } from 'd3-array';
import { expect, test } from 'vitest';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { anyOf, asText, says, startsWith } from '#testing/captions.testkit';
import { findEvidenceProblems } from '#testing/claims/evidence.testkit';
import { findFalseMilestoneSentences } from '#testing/claims/milestones.testkit';
import { observeRun } from '#testing/claims/outcome.testkit';
import { describeFalseClaim } from '#testing/claims/verdicts.testkit';
import { openRun, visitStops } from '#testing/engine/narration/clicks.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import { findUnlabelled, layOutCaptioned } from '#testing/web/diagrams/citations.testkit';
import { resolveCaption } from '../../session/views/caption.ts';

function openNetwork(options, duplicate) {
  const run = openRun(options);
  run.act({ type: 'weather', weather: { ...run.state().snapshot.world.weather, duplicate } });
  return run;
}

const findFalseClauses = (run, sentence) =>
  findFalseMilestoneSentences(sentence, run.state().captionTopic, observeRun(run));

test('the stop that ends a phase says that a copied reply counts once', () => {
  const run = openNetwork({}, 1);
  run.call();
  const captions = run.goByPhase().map(({ caption }) => caption);
  expect(captions.filter((caption) => caption.includes('counts once'))).toEqual([
    asText(
      says.majorityPromised(),
      ', so ',
      says.acceptSent({ server: 'S1', value: 'a=x' }),
      ', and S2’s copied promise counts once.',
    ),
    asText(
      says.learnsChosen({ server: 'S1', value: 'a=x' }),
      ', and S2’s copied vote counts once.',
    ),
  ]);
});

test.each([
  ['no copy has been made', 0, 2, 'S2’s copied promise counts once'],
  ['the reply came after the majority', 1, 3, 'S3’s copied promise counts once'],
  ['no vote has arrived yet', 1, 3, 'S2’s copied vote counts once'],
])('the claim is found to be false if %s', (_reason, duplicate, presses, claim) => {
  const run = openNetwork({}, duplicate);
  run.call();
  run.goByPhase(presses);
  expect(run.caption()).toMatch(startsWith(says.majorityPromised()));
  expect(findFalseClauses(run, `${claim}.`)).toEqual([describeFalseClaim(claim)]);
});

test.each(sampleCases(cross(PROTOCOL_NAMES, [3, 5])))(
  'in %s with %i servers, each phase tells of a copied reply, and shows it',
  { tags: ['slow'] },
  (protocol, peers) => {
    const run = openNetwork({ protocol, peers }, 1);
    let phaseCount = 0;
    for (const op of ['put', 'get', 'append']) {
      run.call(0, op);
      visitStops(run, () => {
        const caption = resolveCaption(run.state());
        const endsPhase = anyOf(
          says.acceptSent({ value: /.+/ }),
          says.learnsChosen({ value: /.+/ }),
        ).test(caption.text);
        expect(caption.text.endsWith('counts once.'), caption.text).toBe(endsPhase);
        if (!endsPhase) return;
        phaseCount++;
        expect(findFalseClauses(run, caption.text)).toEqual([]);
        expect(findEvidenceProblems(caption, run.state())).toEqual([]);
        expect(findUnlabelled(layOutCaptioned(run), caption.evidence)).toEqual([]);
      });
    }
    expect(phaseCount).toBeGreaterThanOrEqual(3);
  },
);
