import { DEFAULT_MAX_STATES } from '#engine/safety/explorer/limits';
import { createCounterexampleScenario } from '#engine/scenario/explore/counterexample';
import { startExploration } from '#engine/scenario/explore/exploration';
import {
  describeCaveats,
  describeScope,
  describeUnsearchableEvent,
} from '#engine/scenario/explore/scope';
import {
  findOtherStartingPoints,
  findPriorViolation,
  findStartBeforeViolation,
  isInformativeResult,
  PROBE_BOUNDS,
} from '#engine/scenario/explore/startingPoints';
import type { ExploreRequest, SearchBounds, SearchResult } from '#engine/scenario/explore/types';
import { scenarioToJson } from '#engine/scenario/format/encode';
import type { Scenario } from '#engine/scenario/format/index';
import { createRun, type Snapshot } from '#engine/scenario/run';
import { recordAsScenario } from '#engine/scenario/sharing/record/recordAsScenario';
import { MAX_RUN_EVENTS, runGeneratorToEnd } from '#engine/scenario/sharing/replay';
import type { ClusterEvent } from '#protocols/api/world';
import { renderPhrase } from '#protocols/shared/phrase';
import { hasTrait } from '#simulator/eventTraits';
import { type FlagValues, runCommand } from './command.ts';
import { readScenarioFile } from './readScenarioFile.ts';

/**
 * The default bounds of a search. They allow no message losses, because a message that the search
 * never delivers is already equivalent to a lost one.
 */
const DEFAULTS = { seconds: 60, timeouts: 2 } as const satisfies SearchBounds;
/** The time for which the search runs in one call of `exploration.run`, in milliseconds. */
const SLICE_MS = 200;

interface ResultLine {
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
  /**
   * The search bounds to suggest together with `tryFrom`, the suggested value of `--from`. They are
   * set if the scenario's own script violates safety, and are derived from the events that led to
   * that violation.
   */
  readonly tryBounds?: SearchBounds;
  readonly bounds?: SearchBounds;
  /**
   * The number of the event at which the scenario's own script already violates safety. If it is
   * set, no search was run.
   */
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

interface PlayedScript {
  readonly snapshot: Snapshot;
  readonly events: readonly ClusterEvent[];
}

/** Plays the script until it ends, violates a property or reaches `max` events. */
function playScript(scenario: Scenario, max = MAX_RUN_EVENTS): PlayedScript {
  const run = createRun(scenario);
  const events: ClusterEvent[] = [];
  let snapshot = run.initial;
  while (events.length < max && !run.isFinished(snapshot)) {
    const event = run.next(snapshot);
    if (event === null || snapshot.violations.length > 0) break;
    snapshot = run.step(snapshot, event).state;
    events.push(event);
  }
  return { snapshot, events };
}

/** Plays the script, then explores every interleaving from there. */
function explore(file: string, { from, ...given }: FlagValues): ResultLine {
  const bounds: SearchBounds = { ...DEFAULTS, ...given };
  const scenario = readScenarioFile(file);
  if (typeof scenario === 'string') return { file, verdict: 'invalid', message: scenario };
  const { snapshot, events } = playScript(scenario, from);
  const { failure } = snapshot.cue;
  if (failure) {
    const message = `the script fails at step ${failure.step}: ${failure.message}`;
    return { file, verdict: 'invalid', message };
  }
  const request: ExploreRequest = {
    ...{ scenario, snapshot, bounds },
    ...{ aim: { kind: 'violation' }, shortest: true },
  };
  const isAtEnd = createRun(scenario).isFinished(snapshot);
  const start = `event ${events.length}${isAtEnd ? ', the end of the script' : ' of the script'}`;
  const { assumptions, ...rest } = describeScope(request, start);
  const scope = { ...rest, assumptions: assumptions.map((it) => renderPhrase(it)) };
  const prior = findPriorViolation(request);
  if (prior) {
    const before = findStartBeforeViolation((index) => events[index - 1], prior.step);
    return {
      ...{ file, verdict: 'violation', states: 1, transitions: 0, depth: 0, seconds: 0 },
      ...{ violatedAt: prior.step, tryFrom: before.from, tryBounds: before.bounds, scope },
      ...(!hasTrait(prior.event, 'searchable') && {
        caveats: [describeUnsearchableEvent(prior.step)],
      }),
      ...{ violated: prior.property, counterexample: scenarioToJson(scenario) },
    };
  }
  const finding = runSearch(request);
  const better = isInformativeResult(finding) ? undefined : findBetterStart(request, events.length);
  const caveats = describeCaveats(finding, bounds);
  return {
    ...{ file, ...summarize(finding), bounds, scope },
    ...(caveats.length > 0 && { caveats }),
    ...(from !== undefined && { from }),
    ...(better !== undefined && { tryFrom: better }),
    ...getCounterexampleFields(request, finding, isAtEnd ? null : events.length),
  };
}

/**
 * Returns a better value for `--from`, the number of the script's events that are played before the
 * search starts. It is called after a search that proved nothing, for example because it never
 * triggered a bug. It looks for another starting point, with the same bugs enabled, from which a
 * short search gives an informative result.
 */
function findBetterStart(request: ExploreRequest, from: number): number | undefined {
  const { scenario, snapshot } = request;
  const bounds = { ...request.bounds, ...PROBE_BOUNDS };
  return findOtherStartingPoints(playScript(scenario).events, from).find((at) => {
    const other = playScript(scenario, at).snapshot;
    if (other.violations.length > 0) return false;
    if (String(other.world.broken) !== String(snapshot.world.broken)) return false;
    return isInformativeResult(runSearch({ ...request, snapshot: other, bounds, shortest: false }));
  });
}

function runSearch(request: ExploreRequest): SearchResult {
  const exploration = startExploration(request, () => performance.now());
  while (!exploration.run({ ms: SLICE_MS }));
  return exploration.result;
}

function summarize(finding: SearchResult) {
  const { states, transitions, depth, seconds, boundedBy, asIfRight, run } = finding;
  // A search for violations never ends with the verdict "goal".
  const verdict = finding.verdict as Exclude<typeof finding.verdict, 'goal'>;
  return {
    ...{ verdict, states, transitions, depth, seconds: Math.round(seconds * 1000) / 1000 },
    ...(boundedBy && { boundedBy }),
    ...(asIfRight && !run && { asIfRight }),
  };
}

/**
 * Returns the `violated` and `counterexample` fields of the result, or no fields if the search
 * found no violation. The counterexample is a scenario that replays the violation.
 * @param length the number of events that were played before the search, or null if the search
 *   started at the end of the script
 */
function getCounterexampleFields(
  { scenario, snapshot }: ExploreRequest,
  { violated, run }: SearchResult,
  length: number | null,
) {
  if (violated === undefined || !run) return {};
  const end = { verb: 'expect', arg: { violated } } as const;
  const { title } = scenario;
  const leadUp =
    length === null
      ? scenario
      : runGeneratorToEnd(
          recordAsScenario(createRun(scenario), { deviations: [], length }, { title }),
        ).scenario;
  const shown = createCounterexampleScenario(
    { ...createRun(scenario), scenario: leadUp },
    snapshot,
    run,
    end,
  );
  return { violated, counterexample: scenarioToJson(shown) };
}

function formatLine(line: ResultLine): string | readonly string[] {
  const { file, verdict, states, transitions, depth, seconds, scope, caveats = [] } = line;
  if (!scope) return `invalid  ${file}  ${line.message}`;
  const size = `${states} states, ${transitions} transitions, depth ${depth}, ${seconds} s`;
  const why = line.boundedBy ? `  by ${line.boundedBy}: no proof` : '';
  const violated = line.violated ? `  ${line.violated}` : '';
  return [
    `${verdict}  ${file}  ${size}${why}${formatInconclusiveNote(line)}${violated}`,
    ...[...alreadyBroken(line), ...caveats].map((caveat) => `  Note: ${caveat}`),
    `  Start: ${scope.start}`,
    `  Bounds: ${scope.bounds}`,
    ...scope.assumptions.map((assumption) => `  Assumes: ${assumption}`),
    ...(line.counterexample ? [JSON.stringify(line.counterexample)] : []),
  ];
}

function alreadyBroken({ violatedAt, tryFrom, tryBounds }: ResultLine): readonly string[] {
  if (violatedAt === undefined) return [];
  const flags = Object.entries({ from: tryFrom, ...tryBounds }).map(
    ([flag, n]) => `--${flag} ${n}`,
  );
  return [
    `Safety is already broken at event ${violatedAt}, so nothing was searched. To search from before the break: ${flags.join(' ')}`,
  ];
}

function formatInconclusiveNote({ verdict, transitions, asIfRight, tryFrom }: ResultLine): string {
  const isStill = verdict === 'exhausted' && transitions === 0;
  if (!isStill && !asIfRight) return '';
  const untriggered =
    verdict === 'bounded'
      ? 'the search stopped before it triggered the bug'
      : 'the bug made no difference';
  const why = isStill ? 'nothing can happen from there' : untriggered;
  return `  ${why}: no proof${tryFrom === undefined ? '' : `; try --from ${tryFrom}`}`;
}

runCommand<ResultLine>({
  name: 'explore',
  about:
    'Plays the script of each scenario, then explores every possible order of events from there.',
  flags: {
    depth: { about: 'steps from the start' },
    states: { about: `distinct states; ${DEFAULT_MAX_STATES} by default` },
    seconds: { about: `time limit per file; ${DEFAULTS.seconds} by default`, fractions: true },
    crashes: { about: 'crashes of any server, each of which may restart; 0 by default' },
    losses: { about: 'messages that are lost; 0 by default' },
    duplications: { about: 'messages that arrive twice; 0 by default' },
    timeouts: {
      about: `timers that fire, each at any time; ${DEFAULTS.timeouts} by default`,
    },
    dones: { about: 'calls of Done by the applications of a library; 0 by default' },
    rounds: { about: 'the highest round of a ballot; PMMC starts at round 0' },
    from: { about: 'start after this many events of the script; by default at its end' },
  } satisfies Record<keyof SearchBounds | 'from', unknown>,
  statuses: { exhausted: 0, bounded: 0, violation: 1, invalid: 2 },
  checkFile: (file, numbers) => [explore(file, numbers)],
  formatLine,
});
