import { range } from 'd3-array';
import { expect, test } from 'vitest';
import { findEvidenceProblems } from '#testing/claims/evidence.testkit';
import { PROTOCOLS } from '#testing/engine/faultyRuns.testkit';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { createFaults, createPicker } from '#testing/engine/randomFaults.testkit';
import { scaleCount } from '#testing/lib/scale.testkit';
import { findUnlabelled, layOutCaptioned, SCREENS } from '#testing/web/diagrams/citations.testkit';
import { findColumnProblems } from '#testing/web/diagrams/citedColumns.testkit';
import { resolveCaption } from './caption.ts';

function actRandomly(run, pick, value) {
  const getWorld = () => run.state().snapshot.world;
  const faults = createFaults(getWorld, run.act, pick);
  if (pick(2) === 0) run.call(pick(getWorld().clerks.length), pick(['put', 'put', 'get']), value);
  else if (getWorld().held.length > 0) faults.releaseMessages();
  else if (faults.isBroken()) pick([faults.repair, faults.repair, faults.toggleServer])();
  else
    pick([
      faults.crash,
      faults.cutOff,
      faults.drop,
      () => faults.disturbMessages(['hold', null]),
    ])();
  run.session.playback.showPhaseCaption();
}

function findProblems(run, caption) {
  const hidden = Object.entries(SCREENS).flatMap(([name, screen]) =>
    findUnlabelled(layOutCaptioned(run, screen), caption.evidence).map((one) => `${name}: ${one}`),
  );
  return [...findEvidenceProblems(caption, run.state()), ...hidden, ...findColumnProblems(run)];
}

test.each(PROTOCOLS)(
  'in %s, each stop cites what it tells, and that is drawn and labelled',
  (protocol) => {
    const seeds = range(scaleCount(18));
    const problems = [];
    let citedCount = 0;
    for (const seed of seeds) {
      const pick = createPicker(protocol, seed);
      const run = openRun({ protocol, clerks: 3 - (seed % 3), peers: seed % 4 === 3 ? 5 : 3 });
      for (const action of range(10)) {
        actRandomly(run, pick, `x${action}`);
        let presses = pick([pick(5), 25]);
        do {
          const caption = resolveCaption(run.state());
          const about = `seed ${seed}, event ${run.state().eventIndex}: ${caption.text}`;
          problems.push(...findProblems(run, caption).map((one) => `${about} ${one}`));
          citedCount += caption.evidence.citations.length;
        } while (presses-- > 0 && run.goByPhase(1).length > 0);
      }
    }
    expect(problems).toEqual([]);
    expect(citedCount).toBeGreaterThan(10 * seeds.length);
  },
);
