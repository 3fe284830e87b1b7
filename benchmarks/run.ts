// `npm run bench -- NAME [ARGUMENT…]` runs one benchmark. Without a name, it lists them all.
import { giveUp } from '../bin/giveUp.mjs';

interface Benchmark {
  /** The arguments that follow the name. */
  readonly usage?: string;
  readonly summary: string;
  readonly needsBrowser?: true;
  /** Imports the benchmark's module, which runs it. */
  run(): Promise<unknown>;
}

const BENCHMARKS: Readonly<Record<string, Benchmark>> = {
  page: {
    usage: '[DIST]',
    summary: 'Steps, frames and seeks in the sandbox and in a lesson.',
    needsBrowser: true,
    run: () => import('./page.ts'),
  },
  compare: {
    usage: 'OTHER_DIST [OPTION…]',
    summary: 'The sandbox and the transitions of lessons, beside another build.',
    needsBrowser: true,
    run: () => import('./compare.ts'),
  },
  steps: {
    usage: '[--only PATTERN] [--samples N] [--dist DIST]',
    summary: 'Every view of unhealthy runs, at a usual length and at ten times that.',
    needsBrowser: true,
    run: () => import('./steps.ts'),
  },
  load: {
    usage: 'DIST OTHER_DIST [--samples N]',
    summary: 'The first visit to each screen on a slow phone, in two builds.',
    needsBrowser: true,
    run: () => import('./load.ts'),
  },
  slides: {
    usage: '[DIST]',
    summary: 'Saving and printing a short and a long deck of slides.',
    needsBrowser: true,
    run: () => import('./slides.ts'),
  },
  storage: {
    usage: '[DIST…]',
    summary: 'Saving an action and opening Recent runs, with 200 and 1,000 stored runs.',
    needsBrowser: true,
    run: () => import('./storage.ts'),
  },
  calls: {
    summary: 'Early and late events of a long run, and the two ways in which Multi-Paxos syncs.',
    run: () => import('./calls.ts'),
  },
  check: {
    usage: '[OTHER_DIST_COMMANDS]',
    summary: 'The time and memory that `paxoscope check` needs for large traces.',
    run: () => import('./check.ts'),
  },
  explorer: {
    summary: 'The model checker, beside a naive search.',
    run: () => import('./explorer.ts'),
  },
  safe: {
    summary: 'The time and memory of the searches behind "Is it still safe?".',
    run: () => import('./safe.ts'),
  },
  reachable: {
    summary: 'The table of votes that takes the solver of Practice longest.',
    run: () => import('./reachable.ts'),
  },
};

const LIST = [
  'usage: npm run bench -- NAME [ARGUMENT…]\n',
  ...Object.entries(BENCHMARKS).map(
    ([name, { usage, summary }]) => `  ${usage ? `${name} ${usage}` : name}\n      ${summary}`,
  ),
].join('\n');

// Removes the name, so that process.argv holds only the benchmark's own arguments.
const [name] = process.argv.splice(2, 1);
if (name === undefined) console.log(LIST);
else {
  const benchmark =
    new Map(Object.entries(BENCHMARKS)).get(name) ??
    giveUp(`${LIST}\n\nThere is no benchmark "${name}".`, 2);
  if (benchmark.needsBrowser) await import('../scripts/ensure-browser.ts');
  if (!process.exitCode) await benchmark.run();
}
