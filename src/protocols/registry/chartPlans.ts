import type { ProtocolName } from '../api/settings.ts';
import { chartPlans as basic } from '../basic/inspector/chartPlans.ts';
import { chartPlans as multi } from '../multi/inspector/chartPlans.ts';
import { chartPlans as pmmc } from '../pmmc/inspector/chartPlans.ts';
import type { ChartPlan, ChartPlans } from '../shared/chartPlan.ts';

/** These are registered apart from the machines, since only a full chart needs to download them. */
const CHART_PLANS: Readonly<Record<ProtocolName, ChartPlans>> = { basic, multi, pmmc };

export function getChartPlan(protocol: ProtocolName, role: string): ChartPlan {
  const plan = CHART_PLANS[protocol][role];
  if (!plan) throw new Error(`The ${role} of ${protocol} has no chart plan`);
  return plan;
}
