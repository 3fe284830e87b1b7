import type { Page } from 'playwright-core';

/** CPU time of the page's main thread, which does not depend on other load on the machine. */
export type CpuMs = number;

export interface PageMeter {
  cost(work: () => Promise<unknown>): Promise<CpuMs>;
  /** JavaScript heap size in bytes, after garbage collection. */
  memory(): Promise<number>;
}

export async function createPageMeter(page: Page): Promise<PageMeter> {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Performance.enable', { timeDomain: 'threadTicks' });

  async function busy(): Promise<CpuMs> {
    const { metrics } = await devtools.send('Performance.getMetrics');
    return 1000 * (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? Number.NaN);
  }

  return {
    async cost(work) {
      const before = await busy();
      await work();
      return (await busy()) - before;
    },
    async memory() {
      await devtools.send('HeapProfiler.collectGarbage');
      return (await devtools.send('Runtime.getHeapUsage')).usedSize;
    },
  };
}
