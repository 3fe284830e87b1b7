import { createStore, type StoreApi } from 'zustand/vanilla';
import { PROPERTIES } from '../../check/properties/all';
import { goesBy } from '../../check/properties/known';
import type { Violation } from '../../check/properties/property';
import { isViolation } from '../../scenarios/explore/condition';
import type {
  Aim,
  Bounds,
  ExploreRequest,
  Explorer,
  Finding,
  Progress,
} from '../../scenarios/explore/contract';
import { type ProofSize, proofOf } from '../../scenarios/explore/proofs';
import { describeScope, describeWorkload, type Scope } from '../../scenarios/explore/scope';
import { isTelling, priorViolation } from '../../scenarios/explore/starts';
import type { Condition } from '../../scenarios/format';
import type { Moment } from '../../scenarios/run';
import type { Account } from '../reading/accounts';
import type { Session } from '../session/session';
import {
  type ExploreChoices,
  firstChoices,
  firstSize,
  goalText,
  readChoices,
} from './exploreChoices';
import {
  openProof,
  type Start,
  startAtBeginning,
  startBeforeBreak,
  startHere,
  startsElsewhere,
} from './exploreStarts';
import { nameOfFound, openedWords } from './exploreWords';
import { findTellingStart } from './tellingStart';

/** What a search was asked. */
export interface Question {
  /** Whether all that can happen in a small cluster is to be seen, or what can happen in the run that is shown. */
  readonly kind: 'explore' | 'prove';
  /** A way to it is known, and a shorter one is wanted. */
  readonly isKnown: boolean;
  /** Where it starts: "event 12". */
  readonly from: string;
  /** The condition that is searched for, as it was written; null when a violation is. */
  readonly goal: string | null;
  /** The one property that is checked; null for all of them, or for a condition. */
  readonly property: string | null;
  /** What it looks for has happened before its start, so no search is run. */
  readonly priorViolation: Violation | null;
  readonly scope: Scope;
  readonly isPruned: boolean;
  readonly bounds: Bounds;
  readonly size: ProofSize | null;
  readonly protocol: Moment['protocol'];
  /** Who is there, and what they were asked for: "3 servers and 2 proposals". */
  readonly covers: string;
  /** The wrong rules in force where it starts. */
  readonly broken: readonly string[];
}

/** A run that was found, as it is shown. */
export interface ShownRun {
  readonly branch: number;
  /** The depth it starts from. */
  readonly depth: number;
  /** What happens. */
  readonly steps: readonly Account[];
}

/** Where a search says something, when the one that was asked for says nothing. */
export type Elsewhere =
  | { readonly kind: 'start'; readonly start: Start }
  /** Before the violation that had already happened at the start. */
  | {
      readonly kind: 'beforeBreak';
      readonly property: string;
      readonly start: Start;
      readonly bounds: Bounds;
    }
  /** The story of a rule that is wrong, which ends with what it breaks. */
  | { readonly kind: 'story'; readonly rule: string };

/** The stories that came with the page. */
export interface Stories {
  /** Whether one shows how this rule breaks something. */
  tells(protocol: Moment['protocol'], rule: string): boolean;
  open(protocol: Moment['protocol'], rule: string): Promise<void>;
}

export interface ExploringState {
  readonly choices: ExploreChoices;
  readonly size: ProofSize;
  /** What of the choices cannot be understood. */
  readonly refused: { readonly field: string; readonly reason: string } | null;
  readonly status: 'idle' | 'searching' | 'found' | 'failed';
  /** Of the present or the latest search. */
  readonly question: Question | null;
  readonly progress: Progress | null;
  readonly finding: Finding | null;
  /** Why the latest search broke down. */
  readonly failure: string | null;
  readonly shown: ShownRun | null;
  /** Null while none is known, and where the search says something itself. */
  readonly elsewhere: Elsewhere | null;
}

export interface Exploring {
  readonly store: StoreApi<ExploringState>;
  choose(change: Partial<ExploreChoices>): void;
  chooseSize(change: Partial<ProofSize>): void;
  explore(): void;
  /** Looks for the shortest way to the break of a property that is broken at this moment. */
  findShortest(property: string): void;
  prove(): void;
  stop(): void;
  /** Shows the run that was found: as a branch; of a proof, in the place of the present run. */
  openFound(): void;
  /** Searches there instead. */
  searchElsewhere(): Promise<void>;
}

interface How extends Pick<Question, 'goal' | 'isKnown'> {
  readonly shortest: boolean;
  readonly prune: Condition | null;
}

interface Search {
  readonly request: ExploreRequest;
  /** Null for another cluster than the one that is shown. */
  readonly start: Start | null;
}

/** Searches from the page: what to search for, how far it is, and what it found. The run that is shown is only looked at. */
export function createExploring(session: Session, explorer: Explorer, stories: Stories): Exploring {
  const { cluster } = session.store.getState().scenario;
  const NOTHING = {
    ...{ question: null, progress: null, finding: null },
    ...{ failure: null, shown: null, elsewhere: null },
  };
  const store = createStore<ExploringState>(() => ({
    choices: firstChoices(cluster),
    size: firstSize(cluster.protocol),
    refused: null,
    status: 'idle',
    ...NOTHING,
  }));
  let present: Search | null = null;
  let opening = false;

  session.store.subscribe(({ scenario }, before) => {
    if (scenario === before.scenario || opening) return;
    forget();
    if (scenario.cluster.protocol === before.scenario.cluster.protocol) return;
    store.setState({
      choices: firstChoices(scenario.cluster),
      size: firstSize(scenario.cluster.protocol),
    });
  });

  /** What was found belongs to a run that is no longer there. */
  function forget(): void {
    const wasSearching = store.getState().status === 'searching';
    present = null;
    if (wasSearching) explorer.stop();
    store.setState({ status: 'idle', refused: null, ...NOTHING });
  }

  function explore(): void {
    const { choices } = store.getState();
    const { scenario } = session.store.getState();
    const read = readChoices(choices, scenario.cluster);
    if ('reason' in read) {
      store.setState({ refused: read });
      return;
    }
    const { bounds, goal, prune } = read;
    const start = choices.from === 'here' ? startHere(session) : startAtBeginning(session);
    searchFrom(start, bounds, aimOf(goal), {
      shortest: choices.shortest,
      prune,
      goal: goal && goalText(choices.goal),
      isKnown: false,
    });
  }

  function findShortest(property: string): void {
    const found = startBeforeBreak(session, property);
    if (found) searchShortest(property, found.start, found.bounds);
  }

  function searchShortest(property: string, start: Start, bounds: Bounds): void {
    const aim: Aim = { kind: 'violation', property };
    const how = { shortest: true, prune: null, goal: null, isKnown: true };
    searchFrom(start, bounds, aim, how);
  }

  function searchFrom(
    start: Start,
    bounds: Bounds,
    aim: Aim,
    { shortest, prune, ...asked }: How,
  ): void {
    const { scenario } = session.store.getState();
    const { moment } = start;
    const request = { scenario, moment, bounds, aim, ...(prune && { prune }), shortest };
    search(
      { request, start },
      {
        kind: 'explore',
        ...asked,
        isPruned: prune !== null,
        size: null,
        ...about(start.words, request),
      },
    );
  }

  function prove(): void {
    const { size } = store.getState();
    const { moment } = session.store.getState();
    const request = proofOf(size, moment.world.broken ?? []);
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

  function search(mine: Search, question: Question): void {
    present = mine;
    if (question.priorViolation) {
      reportPriorViolation(question, question.priorViolation);
      return;
    }
    store.setState({ ...NOTHING, status: 'searching', refused: null, question });
    const cursor = cursorOf(session);
    const isMine = () => present === mine;
    explorer.explore(mine.request, {
      progress: (progress) => isMine() && store.setState({ progress }),
      found(finding) {
        if (!isMine()) return;
        store.setState({ status: 'found', progress: finding, finding });
        // Whoever has gone on meanwhile is not torn away.
        if (finding.run && mine.start && cursorOf(session) === cursor) openFound();
        if (!isTelling(finding)) lookElsewhere(mine, question);
      },
      failed: (failure) => isMine() && store.setState({ status: 'failed', failure }),
    });
  }

  function reportPriorViolation(question: Question, { property }: Violation): void {
    if (store.getState().status === 'searching') explorer.stop();
    const before = question.kind === 'explore' ? startBeforeBreak(session, property) : null;
    const elsewhere: Elsewhere | null = before && { kind: 'beforeBreak', property, ...before };
    store.setState({ ...NOTHING, status: 'found', refused: null, question, elsewhere });
  }

  function lookElsewhere(mine: Search, { protocol, broken }: Question): void {
    const rule = broken.find((one) => stories.tells(protocol, one));
    const offer = (start: Start | null) => {
      const story: Elsewhere | null = rule === undefined ? null : { kind: 'story', rule };
      store.setState({ elsewhere: start ? { kind: 'start', start } : story });
    };
    const starts = mine.start ? startsElsewhere(session, broken) : [];
    findTellingStart(explorer, mine.request, starts, () => present === mine, offer);
  }

  async function searchElsewhere(): Promise<void> {
    const { elsewhere, question } = store.getState();
    if (!elsewhere || !question || !present) return;
    if (elsewhere.kind === 'beforeBreak') {
      searchShortest(elsewhere.property, elsewhere.start, elsewhere.bounds);
      return;
    }
    if (elsewhere.kind === 'start') {
      const { start } = elsewhere;
      const request = { ...present.request, moment: start.moment };
      search({ request, start }, { ...question, ...about(start.words, request) });
      return;
    }
    await stories.open(question.protocol, elsewhere.rule);
    session.playback.goToEnd(() => {
      const [broken] = session.store.getState().moment.violations;
      if (broken) findShortest(broken.property);
    });
  }

  function openFound(): void {
    const { finding, question, shown } = store.getState();
    if (!finding?.run || !question || !present) return;
    if (shown) {
      session.branches.show(shown.branch);
      session.playback.seek(shown.depth);
      return;
    }
    opening = true;
    const { place, leadUp } = present.start ?? openProof(session, present.request);
    opening = false;
    const name = nameOfFound(finding, question);
    const trial = { events: [...leadUp, ...finding.run], leadUp: leadUp.length, name };
    if (!session.acts.tryOut(place, trial, openedWords(finding))) return;
    store.setState({ shown: shownIn(session, finding.run.length) });
  }

  return {
    store,
    choose: (change) =>
      store.setState(({ choices }) => ({ choices: { ...choices, ...change }, refused: null })),
    chooseSize: (change) => store.setState(({ size }) => ({ size: { ...size, ...change } })),
    explore,
    findShortest,
    prove,
    stop: () => explorer.stop(),
    openFound,
    searchElsewhere,
  };
}

function aimOf(goal: Condition | null): Aim {
  if (goal === null) return { kind: 'violation' };
  if (!isViolation(goal)) return { kind: 'goal', condition: goal };
  const { violated } = goal;
  const property = PROPERTIES.find((one) => goesBy(one, violated))?.id ?? violated;
  return { kind: 'violation', property };
}

function about(from: string, request: ExploreRequest) {
  const { bounds, moment, aim } = request;
  return {
    from,
    bounds,
    protocol: moment.protocol,
    covers: describeWorkload(moment),
    broken: moment.world.broken ?? [],
    property: (aim.kind === 'violation' && aim.property) || null,
    priorViolation: priorViolation(request) ?? null,
    scope: describeScope(request, from),
  };
}

function shownIn(session: Session, count: number): ShownRun {
  const { branches, depth } = session.store.getState();
  const branch = branches.find(({ shown }) => shown)?.id ?? 0;
  const steps = Array.from({ length: count }, (_, i) => depth + i + 1).flatMap(
    (at) => session.record.accountAt(at) ?? [],
  );
  return { branch, depth, steps };
}

/** Where the cursor stands, as a text to compare. */
function cursorOf(session: Session): string {
  const { branches, depth } = session.store.getState();
  return `${branches.find(({ shown }) => shown)?.id}/${depth}`;
}
