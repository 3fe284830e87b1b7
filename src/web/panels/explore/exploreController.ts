import { createStore, type StoreApi } from 'zustand/vanilla';
import type { EventSummary } from '#engine/narration/sentences/eventSummary';
import { SAFETY_PROPERTIES } from '#engine/safety/properties/all';
import { propertyHasName } from '#engine/safety/properties/lookup';
import { isViolationCondition } from '#engine/scenario/explore/parseCondition';
import { createProofRequest, type ProofClusterSize } from '#engine/scenario/explore/proofs';
import {
  describeScope,
  describeWorkload,
  type SearchScopeSummary,
} from '#engine/scenario/explore/scope';
import { findPriorViolation, isInformativeResult } from '#engine/scenario/explore/startingPoints';
import type {
  ExploreRequest,
  Explorer,
  SearchBounds,
  SearchProgress,
  SearchResult,
  SearchTarget,
} from '#engine/scenario/explore/types';
import type { Condition } from '#engine/scenario/format/index';
import type { Snapshot } from '#engine/scenario/run';
import type { Session } from '#engine/session/session';
import type { Violation } from '#protocols/api/properties/property';
import { describeOpenedRun, getFoundBranchName } from './describeSearch';
import {
  type ExploreFormValues,
  formatGoalCondition,
  getDefaultExploreForm,
  getDefaultProofSize,
  parseExploreForm,
} from './exploreFormValues';
import { probeSearchStarts } from './probeSearchStarts';
import {
  getAlternativeStarts,
  getDefaultStart,
  getStart,
  getStartBeforeViolation,
  openProofScenario,
  type SearchStart,
} from './searchStarts';

/** The parameters of a search. */
export interface SearchQuery {
  /**
   * 'prove' searches a small separate cluster exhaustively; 'explore' searches from the current
   * run.
   */
  readonly kind: 'explore' | 'prove';
  /** A counterexample is already known and a shorter one is wanted. */
  readonly isKnown: boolean;
  /** Label of the starting point, such as "event 12". */
  readonly from: string;
  /** The goal condition as written; null when searching for a violation. */
  readonly goal: string | null;
  /** The one property that is checked; null for all of them, or for a condition. */
  readonly property: string | null;
  /** Broken rules are passed over. */
  readonly isHarmOnly: boolean;
  /** The target was reached before the starting point, so no search is run. */
  readonly priorViolation: Violation | null;
  readonly scope: SearchScopeSummary;
  readonly isPruned: boolean;
  readonly bounds: SearchBounds;
  readonly size: ProofClusterSize | null;
  readonly protocol: Snapshot['protocol'];
  /** For example, "3 servers and 2 proposals". */
  readonly covers: string;
  /** The bugs enabled at the start. */
  readonly broken: readonly string[];
}

/** A found run that has been opened as a branch. */
export interface OpenedRun {
  readonly branch: number;
  /** The event index at which it starts. */
  readonly depth: number;
  /** A summary of each event. */
  readonly steps: readonly EventSummary[];
}

/** A more promising place to search, offered when the requested search was uninformative. */
export type AlternativeSearch =
  | { readonly kind: 'start'; readonly start: SearchStart }
  /** Before the violation that had already happened at the start. */
  | {
      readonly kind: 'beforeBreak';
      readonly property: string;
      readonly start: SearchStart;
      readonly bounds: SearchBounds;
    };

export interface ExploreState {
  readonly choices: ExploreFormValues;
  readonly size: ProofClusterSize;
  /** The invalid form field, if any. */
  readonly formError: { readonly field: string; readonly reason: string } | null;
  readonly status: 'idle' | 'searching' | 'found' | 'failed';
  /** The query of the current or latest search. */
  readonly question: SearchQuery | null;
  readonly progress: SearchProgress | null;
  readonly finding: SearchResult | null;
  /** Why the latest search crashed. */
  readonly failure: string | null;
  readonly shown: OpenedRun | null;
  /** Null until one is found, and if the search was informative. */
  readonly alternative: AlternativeSearch | null;
}

export interface ExploreController {
  readonly store: StoreApi<ExploreState>;
  choose(change: Partial<ExploreFormValues>): void;
  chooseSize(change: Partial<ProofClusterSize>): void;
  explore(): void;
  /** Searches for the shortest counterexample to a property that is currently violated. */
  findShortest(property: string): void;
  prove(): void;
  stop(): void;
  /** Opens the found run as a branch. For a proof, it replaces the current run. */
  openFound(): void;
  searchAlternative(): void;
  /** Repeats the latest search from its start, this time past broken rules. */
  searchForHarm(): void;
}

interface SearchOptions extends Pick<SearchQuery, 'goal' | 'isKnown'> {
  readonly shortest: boolean;
  readonly prune: Condition | null;
}

interface Search {
  readonly request: ExploreRequest;
  /** Null when searching a different cluster from the current one. */
  readonly start: SearchStart | null;
}

const HARM: SearchTarget = { kind: 'violation', harmOnly: true };

/** Manages the search form, progress and result. Searching does not change the current run. */
export function createExploreController(session: Session, explorer: Explorer): ExploreController {
  const { cluster } = session.store.getState().scenario;
  const EMPTY_RESULT = {
    ...{ question: null, progress: null, finding: null },
    ...{ failure: null, shown: null, alternative: null },
  };
  const store = createStore<ExploreState>(() => ({
    choices: getDefaultExploreForm(cluster),
    size: getDefaultProofSize(cluster.protocol),
    formError: null,
    status: 'idle',
    ...EMPTY_RESULT,
  }));
  let currentSearch: Search | null = null;
  let opening = false;

  session.store.subscribe(({ scenario }, before) => {
    if (scenario === before.scenario || opening) return;
    reset();
    if (scenario.cluster.protocol === before.scenario.cluster.protocol) return;
    store.setState({
      choices: getDefaultExploreForm(scenario.cluster),
      size: getDefaultProofSize(scenario.cluster.protocol),
    });
  });

  /** Discards results that belong to a run that is no longer open. */
  function reset(): void {
    const wasSearching = store.getState().status === 'searching';
    currentSearch = null;
    if (wasSearching) explorer.stop();
    store.setState({ status: 'idle', formError: null, ...EMPTY_RESULT });
  }

  function explore(): void {
    const { choices } = store.getState();
    const { scenario } = session.store.getState();
    const read = parseExploreForm(choices, scenario.cluster);
    if ('reason' in read) {
      store.setState({ formError: read });
      return;
    }
    const { bounds, goal, prune } = read;
    const start = getStart(session, choices.from ?? getDefaultStart(session.store.getState()));
    searchFrom(start, bounds, aimOf(goal), {
      shortest: choices.shortest,
      prune,
      goal: goal && formatGoalCondition(choices.goal),
      isKnown: false,
    });
  }

  function findShortest(property: string): void {
    const found = getStartBeforeViolation(session, property);
    if (found) searchShortest(property, found.start, found.bounds);
  }

  function searchShortest(property: string, start: SearchStart, bounds: SearchBounds): void {
    const aim: SearchTarget = { kind: 'violation', property };
    const how = { shortest: true, prune: null, goal: null, isKnown: true };
    searchFrom(start, bounds, aim, how);
  }

  function searchFrom(
    start: SearchStart,
    bounds: SearchBounds,
    aim: SearchTarget,
    { shortest, prune, ...asked }: SearchOptions,
  ): void {
    const { scenario } = session.store.getState();
    const { snapshot } = start;
    const request = { scenario, snapshot, bounds, aim, ...(prune && { prune }), shortest };
    search(
      { request, start },
      {
        kind: 'explore',
        ...asked,
        isPruned: prune !== null,
        size: null,
        ...about(start.label, request),
      },
    );
  }

  function prove(): void {
    const { size } = store.getState();
    const { snapshot } = session.store.getState();
    const request = createProofRequest(size, snapshot.world.broken ?? []);
    search(
      { request, start: null },
      {
        kind: 'prove',
        goal: null,
        isKnown: false,
        isPruned: false,
        size,
        ...about('the beginning of a new cluster', request),
      },
    );
  }

  function search(mine: Search, question: SearchQuery): void {
    currentSearch = mine;
    if (question.priorViolation) {
      reportPriorViolation(question, question.priorViolation);
      return;
    }
    store.setState({ ...EMPTY_RESULT, status: 'searching', formError: null, question });
    const cursor = getCursorKey(session);
    const isCurrent = () => currentSearch === mine;
    explorer.explore(mine.request, {
      progress: (progress) => isCurrent() && store.setState({ progress }),
      found(finding) {
        if (!isCurrent()) return;
        store.setState({ status: 'found', progress: finding, finding });
        // Do not jump to the result if the user has moved the cursor meanwhile.
        if (finding.run && mine.start && getCursorKey(session) === cursor) openFound();
        if (!isInformativeResult(finding)) findAlternative(mine, question);
      },
      failed: (failure) => isCurrent() && store.setState({ status: 'failed', failure }),
    });
  }

  function reportPriorViolation(question: SearchQuery, { property }: Violation): void {
    if (store.getState().status === 'searching') explorer.stop();
    const before = question.kind === 'explore' ? getStartBeforeViolation(session, property) : null;
    const elsewhere: AlternativeSearch | null = before && {
      kind: 'beforeBreak',
      property,
      ...before,
    };
    store.setState({
      ...EMPTY_RESULT,
      status: 'found',
      formError: null,
      question,
      alternative: elsewhere,
    });
  }

  function findAlternative(mine: Search, { broken }: SearchQuery): void {
    const offer = (start: SearchStart | null) =>
      store.setState({ alternative: start && { kind: 'start', start } });
    const starts = mine.start ? getAlternativeStarts(session, broken) : [];
    probeSearchStarts(explorer, mine.request, starts, () => currentSearch === mine, offer);
  }

  function searchAlternative(): void {
    const { alternative, question } = store.getState();
    if (!alternative || !question || !currentSearch) return;
    if (alternative.kind === 'beforeBreak') {
      searchShortest(alternative.property, alternative.start, alternative.bounds);
      return;
    }
    const { start } = alternative;
    const request = { ...currentSearch.request, snapshot: start.snapshot };
    search({ request, start }, { ...question, ...about(start.label, request) });
  }

  function searchForHarm(): void {
    const { question, choices } = store.getState();
    if (!question || !currentSearch) return;
    const { request, start } = currentSearch;
    if (!start) {
      const harm = { ...request, aim: HARM };
      search({ request: harm, start }, { ...question, ...about(question.from, harm) });
      return;
    }
    // The bounds of a search for a shorter run end at the broken rule, so the form's are used.
    const read = parseExploreForm({ ...choices, aim: 'violation' }, request.scenario.cluster);
    if ('reason' in read) {
      store.setState({ formError: read });
      return;
    }
    const options = { shortest: choices.shortest, prune: read.prune, goal: null, isKnown: false };
    searchFrom(start, read.bounds, HARM, options);
  }

  function openFound(): void {
    const { finding, question, shown } = store.getState();
    if (!finding?.run || !question || !currentSearch) return;
    if (shown) {
      session.branches.show(shown.branch);
      session.playback.seek(shown.depth);
      return;
    }
    opening = true;
    const { place, leadUp } =
      currentSearch.start ?? openProofScenario(session, currentSearch.request);
    opening = false;
    const name = getFoundBranchName(finding, question);
    const trial = { events: [...leadUp, ...finding.run], leadUp: leadUp.length, name };
    if (!session.actions.applyAsBranch(place, trial, describeOpenedRun(finding))) return;
    session.select(null);
    store.setState({ shown: shownIn(session, finding.run.length) });
  }

  return {
    store,
    choose: (change) =>
      store.setState(({ choices }) => ({ choices: { ...choices, ...change }, formError: null })),
    chooseSize: (change) => store.setState(({ size }) => ({ size: { ...size, ...change } })),
    explore,
    findShortest,
    prove,
    stop: () => explorer.stop(),
    openFound,
    searchAlternative,
    searchForHarm,
  };
}

function aimOf(goal: Condition | null): SearchTarget {
  if (goal === null) return { kind: 'violation' };
  if (!isViolationCondition(goal)) return { kind: 'goal', condition: goal };
  const { violated } = goal;
  const property = SAFETY_PROPERTIES.find((one) => propertyHasName(one, violated))?.id ?? violated;
  return { kind: 'violation', property };
}

function about(from: string, request: ExploreRequest) {
  const { bounds, snapshot, aim } = request;
  return {
    from,
    bounds,
    protocol: snapshot.protocol,
    covers: describeWorkload(snapshot),
    broken: snapshot.world.broken ?? [],
    property: (aim.kind === 'violation' && aim.property) || null,
    isHarmOnly: aim.kind === 'violation' && aim.harmOnly === true,
    priorViolation: findWorstPriorViolation(request),
    scope: describeScope(request, from),
  };
}

function findWorstPriorViolation({ snapshot, aim }: ExploreRequest): Violation | null {
  if (aim.kind !== 'violation') return null;
  const harm = findPriorViolation({ snapshot, aim: { ...aim, harmOnly: true } });
  return harm ?? findPriorViolation({ snapshot, aim }) ?? null;
}

function shownIn(session: Session, count: number): OpenedRun {
  const { branches, eventIndex } = session.store.getState();
  const branch = branches.find(({ isCurrent }) => isCurrent)?.id ?? 0;
  const steps = Array.from({ length: count }, (_, i) => eventIndex + i + 1).flatMap(
    (at) => session.record.summaryAt(at) ?? [],
  );
  return { branch, depth: eventIndex, steps };
}

function getCursorKey(session: Session): string {
  const { branches, eventIndex } = session.store.getState();
  return `${branches.find(({ isCurrent }) => isCurrent)?.id}/${eventIndex}`;
}
