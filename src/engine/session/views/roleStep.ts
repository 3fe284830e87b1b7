import { greatest, range } from 'd3-array';
import type { ClusterSettings } from '#protocols/api/settings';
import { getPresenter } from '#protocols/registry/presenters';
import { getPseudocode } from '#protocols/registry/pseudocode';
import type { PseudocodeLine, RolePseudocode } from '#protocols/shared/pseudocode';
import {
  getExecutedLines,
  getLineInEdition,
  getLinesWithBugs,
  getTermsWithBugs,
  isLineInUse,
  showsAllBugs,
} from '#protocols/shared/pseudocode';
import type { Explanation } from '#simulator/actor';
import type { Address } from '#simulator/address';
import type { BranchRecords } from '../../history/branchRecords.ts';
import { getRoleInstance, getRuleRole, getScopeExplanations } from '../../history/branchRecords.ts';
import { findLastRoleEvent, getListedOutcome, hasOnlyLearned } from './actingRoles.ts';
import type { LineFacts, LineValue } from './lineValues.ts';
import { getLineValue } from './lineValues.ts';
import { listBranches, listEffects } from './stepEffects.ts';
import type { Subject } from './subject.ts';
export interface StepLine extends PseudocodeLine {
  /** The line's position in the role's pseudo-code. */
  readonly index: number;
  readonly hasRun: boolean;
  readonly value: LineValue | null;
}

/** One role's pseudo-code, annotated with the lines that it ran in one event. */
export interface RoleStep {
  /**
   * The event whose lines are highlighted. It is the event being inspected or, if the role did not
   * run in it, the role's last event in the slot. It is null if there is no such event.
   */
  readonly eventIndex: number | null;
  readonly isEarlier: boolean;
  /** Whether the role handled a message from another role on the same server. */
  readonly isLocal: boolean;
  readonly lines: readonly StepLine[];
  readonly legend: string | undefined;
  readonly terms: readonly string[];
  /**
   * Whether an enabled bug does not show in the pseudo-code. The listing then differs from what the
   * server really runs, so no values are shown beside its lines.
   */
  readonly hidesBug: boolean;
}

/** Returns the pseudo-code of each role that the servers of this cluster can have. */
export function getRoleCode(cluster: ClusterSettings): readonly RolePseudocode[] {
  const { hasRole } = getPresenter(cluster.protocol);
  return getPseudocode(cluster.protocol).filter(({ role }) => hasRole(role, cluster));
}

/**
 * Returns the index of the event to inspect. That is the event that the caption describes, unless
 * playback has not reached it yet, in which case it is the latest event.
 */
function getSubjectEvent({ describedEvent, lastEvent, isPinned }: Subject): number {
  const isReached = describedEvent !== null && (describedEvent <= lastEvent || isPinned);
  return isReached ? describedEvent : lastEvent;
}

/** Returns the roles of the inspected server that ran in the inspected event. */
export function listActingRoles(
  subject: Subject,
  records: BranchRecords,
  { protocol }: ClusterSettings,
): readonly string[] {
  const scope = { server: subject.server, seq: getRoleInstance(protocol, subject.seq) };
  const outcome = getListedOutcome(records, getSubjectEvent(subject), protocol);
  return getScopeExplanations(scope, outcome).map(({ rule }) => getRuleRole(rule));
}

/**
 * Returns the server whose pseudo-code to show for a role. It is the inspected server if that has
 * played the role in the inspected slot, and otherwise the server that did so most recently.
 */
export function findRoleServer(
  subject: Subject,
  role: string,
  records: BranchRecords,
  settings: ClusterSettings,
): Address {
  const now = records.snapshotAt(subject.lastEvent);
  function findStep(server: Address): number | undefined {
    const other = { ...subject, server };
    if (role === 'proposer' && now && hasOnlyLearned(now, other)) return undefined;
    return getRoleStep(other, role, records, settings)?.eventIndex ?? undefined;
  }
  if (findStep(subject.server) !== undefined) return subject.server;
  return greatest(range(1, settings.peers + 1), findStep) ?? subject.server;
}

export function getRoleStep(
  subject: Subject,
  role: string,
  records: BranchRecords,
  settings: ClusterSettings,
): RoleStep | null {
  const { server, seq, lastEvent } = subject;
  const allCode = getPseudocode(settings.protocol);
  const code = allCode.find((one) => one.role === role);
  if (!code) return null;
  const subjectEvent = getSubjectEvent(subject);
  const scope = { server, seq: getRoleInstance(settings.protocol, seq) };
  const hasJustRun = listActingRoles(subject, records, settings).includes(role);
  const ranAt = hasJustRun ? subjectEvent : findLastRoleEvent(scope, seq, code, lastEvent, records);
  const isEarlier = !hasJustRun;
  // Min's current value is more useful than the last event in which a Done rose.
  const showsMin = code.lines.some(({ shows }) => shows === 'min');
  const eventIndex = isEarlier && showsMin ? null : ranAt;
  const after = records.snapshotAt(eventIndex ?? subjectEvent);
  if (!after) return null;

  const outcome =
    eventIndex === null ? undefined : getListedOutcome(records, eventIndex, settings.protocol);
  const fired = getScopeExplanations(scope, outcome).filter(
    ({ rule }) => getRuleRole(rule) === role,
  );
  const effects = listEffects(outcome);
  const listRuns = (line: PseudocodeLine): readonly Explanation[] =>
    fired.filter(({ rule }) => getExecutedLines([line], [rule], effects).has(line));
  const bugs = after.world.broken ?? [];
  const hidesBug = !showsAllBugs(allCode, bugs);
  const isInUse = (line: PseudocodeLine): boolean =>
    isLineInUse(line, { ...settings, timers: after.world.timerMs });
  const rulesInUse = code.lines.flatMap((line) => (isInUse(line) ? line.rules : []));
  const isOnlyLineOfRun = (line: PseudocodeLine): boolean =>
    listRuns(line).some(({ rule }) => !rulesInUse.includes(rule));
  const used = code.lines
    .filter((line) => isInUse(line) || isOnlyLineOfRun(line))
    .map((line) => getLineInEdition(line, settings.edition));

  const lines = getLinesWithBugs(used, bugs).map((line, index): StepLine => {
    const runs = listRuns(line);
    // A line can run for several slots in one event.
    const shown = runs.findLast(({ because }) => because.slot === seq) ?? runs.at(-1);
    const context = {
      server,
      after,
      settings,
      hasOnlyOperands: line.isChanged === true,
      branches: shown ? listBranches(shown) : [],
    };
    // Beside a correct line, a hidden bug's values would read as that line's result.
    const value =
      line.shows && !hidesBug
        ? getLineValue(line.shows, shown?.because as LineFacts | undefined, context)
        : null;
    return { ...line, index, hasRun: runs.length > 0, value };
  });
  return {
    eventIndex,
    isEarlier,
    isLocal: fired[0]?.because.from === server && outcome?.ended?.wire.from !== server,
    lines,
    legend: code.legend,
    terms: getTermsWithBugs(code, bugs),
    hidesBug,
  };
}
