import { msToMicros } from '../../../sim/time';
import type { Scenario } from '../../format';
import { createRun } from '../../run';
import { MAX_RUN_EVENTS, runGeneratorToEnd } from '../replay';
import { type Recording, recordAsScenario } from './recordAsScenario';
import type { RecordedCaption } from './scriptWriter';

/** Shown from the last snapshot at or before its time. */
export interface TimedCaption {
  /** Milliseconds of virtual time. */
  readonly at: number;
  readonly text: string;
}

/** Returns a scenario with the same events and these captions added. */
export function withNarration(scenario: Scenario, notes: readonly TimedCaption[]): Recording {
  const run = createRun(scenario, true);
  const waiting = [...notes].sort((a, b) => a.at - b.at);
  const narration: RecordedCaption[] = [];
  let snapshot = run.initial;
  let length = 0;
  for (; length < MAX_RUN_EVENTS && !run.isFinished(snapshot); length++) {
    const event = run.next(snapshot);
    if (!event) break;
    while (waiting[0] && msToMicros(waiting[0].at) < event.at)
      narration.push({ eventIndex: length, text: (waiting.shift() as TimedCaption).text });
    snapshot = run.step(snapshot, event).state;
  }
  narration.push(...waiting.map(({ text }) => ({ eventIndex: length, text })));
  return runGeneratorToEnd(
    recordAsScenario(run, { deviations: [], length }, { title: scenario.title, narration }),
  );
}
