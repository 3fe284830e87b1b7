import { DEFAULT_STATES } from '../../check/explorer/limits';
import type { ClusterEvent } from '../../cluster/world';
import { textOf } from '../../protocol/saying';
import type { Bounds, ExploreRequest, Finding } from '../explore/contract';
import { counterexample } from '../explore/counterexample';
import { startExploration } from '../explore/exploration';
import { describeCaveats, describeScope, notReproducible } from '../explore/scope';
import {
  beforeViolation,
  isOfSearch,
  isTelling,
  otherStarts,
  priorViolation,
  SMALL,
} from '../explore/starts';
import type { Scenario } from '../format';
import { fileOfScenario } from '../format/encode';
import { createRun, type Moment } from '../run';
import { record } from '../share/record/record';
import { doAll } from '../share/replay';
import { type Numbers, runCommand } from './command';
import { readScenarioFile } from './scenarioFile';

/** Unless it is told otherwise: what never arrives is as good as lost, so losses are no steps of their own. */
const DEFAULTS = { seconds: 60, timeouts: 2 } as const satisfies Bounds;
/** Events of a script before the search; an endless one is cut off. */
const MOST_EVENTS = 1_000_000;
const SLICE_MS = 200;

interface Line {
  readonly file: string;
  readonly verdict: 'exhausted' | 'bounded' | 'violation' | 'invalid';
  readonly message?: string;
  readonly states?: number;
  readonly transitions?: number;
  readonly depth?: number;
  readonly seconds?: number;
  readonly boundedBy?: string;
  readonly asIfRight?: true;
  readonly from?: number;
  readonly tryFrom?: number;
  /** The bounds that go with `tryFrom`, where they differ. */
  readonly tryBounds?: Bounds;
  readonly bounds?: Bounds;
  /** The event of the script that already violates safety; no search was run. */
  readonly violatedAt?: number;
  readonly scope?: {
    readonly start: string;
    readonly bounds: string;
    readonly assumptions: readonly string[];
  };
  readonly caveats?: readonly string[];
  readonly violated?: string;
  readonly counterexample?: Record<string, unknown>;
}

interface Played {
  readonly moment: Moment;
  readonly events: readonly ClusterEvent[];
}

/** The script to its end, or to where it broke something; at most so many events of it. */
function played(scenario: Scenario, most = MOST_EVENTS): Played {
  const run = createRun(scenario);
  const events: ClusterEvent[] = [];
  let moment = run.initial;
  while (events.length < most && !run.isThrough(moment)) {
    const event = run.next(moment);
    if (event === null || moment.violations.length > 0) break;
    moment = run.step(moment, event).state;
    events.push(event);
  }
  return { moment, events };
}

/** Plays the script, then explores every order of what can happen from there. */
function explore(file: string, { from, ...given }: Numbers): Line {
  const bounds: Bounds = { ...DEFAULTS, ...given };
  const scenario = readScenarioFile(file);
  if (typeof scenario === 'string') return { file, verdict: 'invalid', message: scenario };
  const { moment, events } = played(scenario, from);
  const { failure } = moment.cue;
  if (failure) {
    const message = `the script fails at step ${failure.step}: ${failure.message}`;
    return { file, verdict: 'invalid', message };
  }
  const request: ExploreRequest = {
    ...{ scenario, moment, bounds },
    ...{ aim: { kind: 'violation' }, shortest: true },
  };
  const isAtEnd = createRun(scenario).isThrough(moment);
  const start = `event ${events.length}${isAtEnd ? ', the end of the script' : ' of the script'}`;
  const { assumptions, ...rest } = describeScope(request, start);
  const scope = { ...rest, assumptions: assumptions.map((it) => textOf(it)) };
  const prior = priorViolation(request);
  if (prior) {
    const before = beforeViolation((index) => events[index - 1], prior.step);
    return {
      ...{ file, verdict: 'violation', states: 1, transitions: 0, depth: 0, seconds: 0 },
      ...{ violatedAt: prior.step, tryFrom: before.from, tryBounds: before.bounds, scope },
      ...(!isOfSearch(prior.event) && { caveats: [notReproducible(prior.step)] }),
      ...{ violated: prior.property, counterexample: fileOfScenario(scenario) },
    };
  }
  const finding = searched(request);
  const better = isTelling(finding) ? undefined : betterStart(request, events.length);
  const caveats = describeCaveats(finding, bounds);
  return {
    ...{ file, ...told(finding), bounds, scope },
    ...(caveats.length > 0 && { caveats }),
    ...(from !== undefined && { from }),
    ...(better !== undefined && { tryFrom: better }),
    ...found(request, finding, isAtEnd ? null : events.length),
  };
}

/** An event of the script from which the same search would say something, with the same rules wrong. */
function betterStart(request: ExploreRequest, from: number): number | undefined {
  const { scenario, moment } = request;
  const bounds = { ...request.bounds, ...SMALL };
  return otherStarts(played(scenario).events, from).find((at) => {
    const other = played(scenario, at).moment;
    if (other.violations.length > 0) return false;
    if (String(other.world.broken) !== String(moment.world.broken)) return false;
    return isTelling(searched({ ...request, moment: other, bounds, shortest: false }));
  });
}

function searched(request: ExploreRequest): Finding {
  const exploration = startExploration(request, () => performance.now());
  while (!exploration.run({ ms: SLICE_MS }));
  return exploration.result;
}

function told(finding: Finding) {
  const { states, transitions, depth, seconds, boundedBy, asIfRight, run } = finding;
  // Who looks for violations never comes to a goal.
  const verdict = finding.verdict as Exclude<typeof finding.verdict, 'goal'>;
  return {
    ...{ verdict, states, transitions, depth, seconds: Math.round(seconds * 1000) / 1000 },
    ...(boundedBy && { boundedBy }),
    ...(asIfRight && !run && { asIfRight }),
  };
}

/** @param length the number of events played, if the search started before the end of the script */
function found(
  { scenario, moment }: ExploreRequest,
  { violated, run }: Finding,
  length: number | null,
) {
  if (violated === undefined || !run) return {};
  const end = { verb: 'expect', arg: { violated } } as const;
  const { title } = scenario;
  const leadUp =
    length === null
      ? scenario
      : doAll(record(createRun(scenario), { deviations: [], length }, { title })).scenario;
  const shown = counterexample({ ...createRun(scenario), scenario: leadUp }, moment, run, end);
  return { violated, counterexample: fileOfScenario(shown) };
}

function inWords(line: Line): string | readonly string[] {
  const { file, verdict, states, transitions, depth, seconds, scope, caveats = [] } = line;
  if (!scope) return `invalid  ${file}  ${line.message}`;
  const size = `${states} states, ${transitions} transitions, depth ${depth}, ${seconds} s`;
  const why = line.boundedBy ? `  by ${line.boundedBy}: no proof` : '';
  const violated = line.violated ? `  ${line.violated}` : '';
  return [
    `${verdict}  ${file}  ${size}${why}${saysNothing(line)}${violated}`,
    ...[...alreadyBroken(line), ...caveats].map((caveat) => `  Note: ${caveat}`),
    `  Start: ${scope.start}`,
    `  Bounds: ${scope.bounds}`,
    ...scope.assumptions.map((assumption) => `  Assumes: ${assumption}`),
    ...(line.counterexample ? [JSON.stringify(line.counterexample)] : []),
  ];
}

function alreadyBroken({ violatedAt, tryFrom, tryBounds }: Line): readonly string[] {
  if (violatedAt === undefined) return [];
  const flags = Object.entries({ from: tryFrom, ...tryBounds }).map(
    ([flag, n]) => `--${flag} ${n}`,
  );
  return [
    `Safety is already broken at event ${violatedAt}, so nothing was searched. To search from before the break: ${flags.join(' ')}`,
  ];
}

function saysNothing({ verdict, transitions, asIfRight, tryFrom }: Line): string {
  const isStill = verdict === 'exhausted' && transitions === 0;
  if (!isStill && !asIfRight) return '';
  const why = isStill ? 'nothing can happen from there' : 'what is wrong made no difference';
  return `  ${why}: no proof${tryFrom === undefined ? '' : `; try --from ${tryFrom}`}`;
}

runCommand<Line>({
  name: 'explore',
  about: 'Plays the script of each scenario, then tries every order of what can happen from there.',
  flags: {
    depth: { about: 'steps from the start' },
    states: { about: `distinct states; ${DEFAULT_STATES} unless given` },
    seconds: { about: `time for each file; ${DEFAULTS.seconds} unless given`, fractions: true },
    crashes: { about: 'crashes of any server, each of which may come back; 0 unless given' },
    losses: { about: 'messages that are lost; 0 unless given' },
    duplications: { about: 'messages that arrive twice; 0 unless given' },
    timeouts: {
      about: `timers that fire, each at any moment; ${DEFAULTS.timeouts} unless given`,
    },
    dones: { about: 'calls of Done by the applications of a library; 0 unless given' },
    rounds: { about: 'the highest round of a ballot; PMMC starts at round 0' },
    from: { about: 'start after so many events of the script; at its end unless given' },
  } satisfies Record<keyof Bounds | 'from', unknown>,
  statuses: { exhausted: 0, bounded: 0, violation: 1, invalid: 2 },
  judge: (file, numbers) => [explore(file, numbers)],
  inWords,
});
