/*
 * The short runs that a lecturer steps through most often. `npm run bench -- compare` times their
 * first steps, and a test counts their layouts.
 */

import { readFileSync } from 'node:fs';
import { type Branch, createBranch } from '#engine/history/branch';
import { decodeScenario } from '#engine/scenario/format/index';
import { createRun } from '#engine/scenario/run';
import { getLeaders } from '#engine/snapshot/requestOutlook';
import type { Address } from '#simulator/address';
import {
  act,
  listServers,
  openSandbox,
  playEvents,
  playPuts,
  playWithCrashedServer,
  sendPuts,
} from './unhealthyRuns.testkit.ts';

/** The number of times that *Step* is clicked in each run. */
export const LECTURE_STEPS = 30;

/** Each function plays its run up to the moment at which the lecturer begins to step. */
export const LECTURE_RUNS: Readonly<Record<string, () => Branch>> = {
  Put() {
    const branch = openSandbox('basic');
    sendPuts(branch, 0, 3, listServers(branch));
    return branch;
  },
  contest() {
    const file = new URL('../../../public/scenarios/opening.json', import.meta.url);
    // The file asks for another view than *Messages*.
    const { playback: _, ...scenario } = JSON.parse(readFileSync(file, 'utf8'));
    const decoded = decodeScenario(JSON.stringify(scenario));
    if (!decoded.ok) throw new Error(decoded.reason);
    return createBranch(createRun(decoded.scenario));
  },
  takeover() {
    const branch = openSandbox('multi', 1, 5);
    playPuts(branch, 1, listServers(branch));
    sendPuts(branch, 0, 2, listServers(branch));
    playEvents(branch, 3);
    act(branch, { type: 'crash', node: getLeaders(branch.snapshot.world)[0] as Address });
    return branch;
  },
  'catch-up'() {
    const [branch, crashed] = playWithCrashedServer('basic', 3);
    act(branch, { type: 'restart', node: crashed });
    sendPuts(branch, 0, 1, [crashed]);
    return branch;
  },
};
