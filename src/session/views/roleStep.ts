import { sort } from 'd3-array';
import { getPresenter } from '../../cluster/presenters';
import { getPseudocode } from '../../cluster/pseudocode';
import type { PseudocodeLine, RolePseudocode } from '../../paxos/pseudocode';
import {
  getExecutedLines,
  getLineInEdition,
  getLinesWithBugs,
  isLineInUse,
  showsAllBugs,
} from '../../paxos/pseudocode';
import type { ClusterSettings } from '../../protocol-api/settings';
import type { BranchRecords } from '../../run/history/branchRecords';
import {
  getFiredRules,
  getRoleInstance,
  getRuleRole,
  getScopeExplanations,
} from '../../run/history/branchRecords';
import type { Explanation } from '../../sim/actor';
import { findRoleEvent, listEffects } from './actingRoles';
import type { LineFacts, LineValue } from './lineValues';
import { getLineValue } from './lineValues';
import type { Subject } from './subject';
export interface StepLine extends PseudocodeLine {
  /** Its position in the role's code. */
  readonly index: number;
  readonly hasRun: boolean;
  readonly value: LineValue | null;
}

/** One role's pseudo-code, with what it did in one event. */
export interface RoleStep {
  /** The subject's event or, if the role did not run in that, its latest before. Null if there is none. */
  readonly eventIndex: number | null;
  readonly isEarlier: boolean;
  /** The role has handled a message from another role of its own server. */
  readonly isLocal: boolean;
  readonly lines: readonly StepLine[];
  readonly legend: string | undefined;
  /** The server's other roles that ran in the subject's event. */
  readonly otherRoles: readonly string[];
  /** An enabled bug changes no line, so the code is not quite what the server runs. */
  readonly hidesBug: boolean;
}

/** The roles that the servers of a run can have. */
export function getRoleCode(cluster: ClusterSettings): readonly RolePseudocode[] {
  const { hasRole } = getPresenter(cluster.protocol);
  return getPseudocode(cluster.protocol).filter(({ role }) => hasRole(role, cluster));
}

export function getRoleStep(
  subject: Subject,
  role: string,
  records: BranchRecords,
  settings: ClusterSettings,
): RoleStep | null {
  const { server, seq, describedEvent, lastEvent, isPinned } = subject;
  const allCode = getPseudocode(settings.protocol);
  const code = allCode.find((one) => one.role === role);
  if (!code) return null;
  // While the run plays, a caption may describe an event that is still to come.
  const isReached = describedEvent !== null && (describedEvent <= lastEvent || isPinned);
  const subjectEvent = isReached ? describedEvent : lastEvent;
  const scope = { server, seq: getRoleInstance(settings.protocol, seq) };
  const ranAt = findRoleEvent(scope, code, subjectEvent, records);
  const isEarlier = ranAt !== subjectEvent;
  // How Min stands now says more than the last time that a Done rose.
  const showsMin = code.lines.some(({ shows }) => shows === 'min');
  const eventIndex = isEarlier && showsMin ? null : ranAt;
  const after = records.snapshotAt(eventIndex ?? subjectEvent);
  if (!after) return null;

  const outcome = eventIndex === null ? undefined : records.recordAt(eventIndex);
  const fired = getScopeExplanations(scope, outcome).filter(
    ({ rule }) => getRuleRole(rule) === role,
  );
  const effects = listEffects(outcome);
  const listRuns = (line: PseudocodeLine): readonly Explanation[] =>
    fired.filter(({ rule }) => getExecutedLines([line], [rule], effects).has(line));
  const bugs = after.world.broken ?? [];
  const hidesBug = !showsAllBugs(allCode, bugs);
  const used = code.lines
    .filter((line) => isLineInUse(line, settings) || listRuns(line).length > 0)
    .map((line) => getLineInEdition(line, settings.edition));

  const lines = getLinesWithBugs(used, bugs).map((line, index): StepLine => {
    const runs = listRuns(line);
    // A line can run for several slots in one event.
    const shown = runs.findLast(({ because }) => because.slot === seq) ?? runs.at(-1);
    const context = {
      server,
      after,
      settings,
      hasOnlyOperands: hidesBug || line.isChanged === true,
    };
    const value = line.shows
      ? getLineValue(line.shows, shown?.because as LineFacts | undefined, context)
      : null;
    return { ...line, index, hasRun: runs.length > 0, value };
  });
  const acted = new Set(getFiredRules(scope, subjectEvent, records).map(getRuleRole));
  return {
    eventIndex,
    isEarlier,
    isLocal: fired[0]?.because.from === server && outcome?.ended?.wire.from !== server,
    lines,
    legend: code.legend,
    otherRoles: [...acted].filter((other) => other !== role),
    hidesBug,
  };
}

/**
 * The handlers that ran, as whole as `maxLines` allows. Details give way first, and then the lines
 * furthest from those that ran. A line that ran always stays, and so do those that enclose it.
 */
export function foldLines(lines: readonly StepLine[], maxLines: number): readonly StepLine[] {
  const needed = lines.filter(({ hasRun, value }) => hasRun || value);
  if (needed.length === 0 || lines.length <= maxLines) return lines;

  function withAncestors(line: StepLine): readonly StepLine[] {
    const parent = lines.findLast(
      ({ index, indent }) => index < line.index && indent < line.indent,
    );
    return parent ? [...withAncestors(parent), line] : [line];
  }
  const kept = new Set(needed.flatMap(withAncestors));
  const handlers = lines.filter((line) => withAncestors(line).some((one) => kept.has(one)));
  const getDistance = ({ index }: StepLine): number =>
    Math.min(...needed.map((one) => Math.abs(one.index - index)));
  for (const line of sort(handlers, ({ topic }) => topic === 'detail', getDistance)) {
    const added = withAncestors(line).filter((one) => !kept.has(one));
    if (kept.size + added.length > maxLines) break;
    for (const one of added) kept.add(one);
  }
  return lines.filter((line) => kept.has(line));
}
