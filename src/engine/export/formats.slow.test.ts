import { describe, expect, test } from 'vitest';
import { parseHistory } from '#coursework/lab-checker/histories/parseHistory';
import { toLinearizabilityHistory } from '#protocols/api/clerkCalls';
import { describeByRuleIds, getByteSize, recordRun } from '#testing/engine/export/runs.testkit';
import { LESSON_IDS, loadBundled } from '#testing/engine/scenario/catalogue.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import { EXPORT_FORMATS } from './formats.ts';
import { digestItfStates } from './itf/digest.testkit.ts';
import { snapshotToItfState } from './itf/projection.ts';
import { parseItf } from './itf/read.ts';
import { writeItf } from './itf/write.ts';
import { digestHistory } from './jepsen/digest.testkit.ts';
import { writeJepsenJson } from './jepsen/write.ts';
import { getFinalSnapshot } from './recordedRun.ts';
import { WRITERS } from './writers.ts';

test('no two formats share an id, a title or an extension', () => {
  for (const key of ['id', 'title', 'extension'] as const)
    expect(new Set(EXPORT_FORMATS.map((format) => format[key])).size).toBe(EXPORT_FORMATS.length);
});

// The library's bug lessons would repeat what the course's bugs cover.
describe.each(sampleCases(LESSON_IDS.filter((id) => !id.startsWith('bugs/'))))('%s', (id) => {
  test('is written in every format', () => {
    const run = recordRun(loadBundled(id));
    expect(run.steps.length).toBeGreaterThan(0);
    for (const { id, needsClerks } of EXPORT_FORMATS) {
      const write = WRITERS[id];
      if (needsClerks && run.scenario.cluster.clerks === 0) continue;
      const exported = write(run, describeByRuleIds);
      expect(exported.told).toBeGreaterThan(0);
      expect(getByteSize(exported)).toBeLessThanOrEqual(5 * 1024 * 1024);
    }
  });

  test('round-trips', () => {
    const run = recordRun(loadBundled(id));
    const { text, told } = writeItf(run);
    const states = [run.initial, ...run.steps.map(({ after }) => after)].slice(0, told + 1);
    const itf = parseItf(text);
    expect(itf.ok && digestItfStates(itf.trace.states)).toBe(
      digestItfStates(states.map(snapshotToItfState)),
    );
    const { calls } = getFinalSnapshot(run).facts;
    const history = parseHistory(writeJepsenJson(run).text);
    // The clerk C1 is written as process 0, which is read as P0.
    const written = toLinearizabilityHistory(calls).map((call) => ({
      ...call,
      client: `P${Number(call.client.slice(1)) - 1}`,
    }));
    // A history without calls is not reported as valid.
    expect(history.ok && digestHistory(history.operations)).toBe(
      calls.length > 0 && digestHistory(written),
    );
  });
});
