/* Computes everything that the sandbox computes for a step in each of its views, without React. */

import type { Branch } from '#engine/history/branch';
import { getCaption } from '#engine/session/views/caption';
import { layoutNodes } from '../../../web/diagrams/cluster/layout/layoutNodes.ts';
import { layoutScene } from '../../../web/diagrams/cluster/layout/layoutScene.ts';
import {
  buildSandboxCluster,
  getClusterSource,
} from '../../../web/diagrams/cluster/model/sandboxCluster.ts';
import { createTestSession } from '../../engine/session/session.testkit.ts';
import {
  layOutSandboxLog,
  layOutSandboxTimeline,
  PICTURE_BOXES,
} from './sandboxPicture.testkit.ts';

const BOX = PICTURE_BOXES['1440×900'];

/** Returns a new session that has opened the branch's run at its last event. */
export async function openBranch({ run, runPath, length }: Branch) {
  const { session } = createTestSession(run.scenario);
  await session.openRunPath(run.scenario, null, runPath(), length, null);
  return session;
}

export function layOutCluster({ store }) {
  const model = buildSandboxCluster(getClusterSource(store.getState(), true));
  const { servers, clients, cardLines, groups } = model;
  const homes = clients.map(({ home = 0 }) => home);
  const nodes = { servers: servers.length, clients: clients.length, homes, cardLines, groups };
  const layout = layoutNodes({ width: 50, height: 36 }, { ...nodes, hasTitle: true }, 'compact');
  return layoutScene(model, layout, 'compact');
}

/** Computes the sandbox's caption, and the layouts of the selected diagram and the log. */
export function drawSandbox(session): void {
  const state = session.store.getState();
  getCaption(state);
  if (state.picture === 'cluster') layOutCluster(session);
  else layOutSandboxTimeline(session, BOX);
  layOutSandboxLog(session, BOX);
}
