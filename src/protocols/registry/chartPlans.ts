import type { ProtocolName } from '../api/settings.ts';
import { chartPlans as basic } from '../basic/inspector/chartPlans.ts';
import { chartPlans as multi } from '../multi/inspector/chartPlans.ts';
import { chartPlans as pmmc } from '../pmmc/inspector/chartPlans.ts';
import type { ChartPlan, ChartPlans } from '../shared/chartPlan.ts';

/**
 * The layouts of each protocol's state charts. They are registered separately from the state
 * machines, so that only a view that draws a full chart has to download them.
 */
const CHART_PLANS: Readonly<Record<ProtocolName, ChartPlans>> = { basic, multi, pmmc };

export function getChartPlan(protocol: ProtocolName, role: string): ChartPlan {
  const plan = CHART_PLANS[protocol][role];
  if (!plan) throw new Error(`The ${role} of ${protocol} has no chart plan`);
  return plan;
}
