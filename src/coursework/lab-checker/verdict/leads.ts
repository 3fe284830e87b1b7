// This file finds log lines that violate no property, but that can explain why a test fails.

import { majoritySize } from '#protocols/shared/quorum';
import type { Address } from '#simulator/address';
import { usesOneBallotForAllSlots } from '../lineKinds.ts';
import { citeLines, formatPeerNames } from '../properties/sentenceParts.ts';
import {
  formatImportedBallot,
  getPeerName,
  type ImportedStep,
  type ImportedTrace,
  isLoggedBySender,
} from '../trace.ts';
import { DELETE_LATE } from './likelyCause.ts';
import type { CheckedRun } from './verdictText.ts';

/** A note on where to look in a log that has no violation. It never changes a verdict. */
export interface Lead {
  readonly code: 'early-forgetting' | 'unvoted-decision' | 'undecided-peer' | 'hole';
  readonly text: string;
}

export function findLeads(run: CheckedRun): readonly Lead[] {
  const { trace, reading, checkResult } = run;
  if (trace.isSearch || checkResult.violations.length > 0) return [];
  const mistakes = [findEarlyForgetting(trace), findUnvotedDecision(trace)].filter(
    (lead) => lead !== null,
  );
  // Peers also fall behind in tests that pass, so that alone is no mistake.
  if (mistakes.length > 0 || reading?.testResult !== 'failed') return mistakes;
  const stall = findUndecidedPeer(run) ?? findHole(trace);
  return stall ? [stall] : [];
}

const nameSlot = ({ protocol }: ImportedTrace, slot: number): string =>
  `${usesOneBallotForAllSlots(protocol) ? 'slot' : 'instance'} ${slot}`;

type SlotStep = ImportedStep & { readonly position: number };

const listSteps = ({ steps }: ImportedTrace, ...acts: ImportedStep['act'][]): SlotStep[] =>
  steps.filter((step): step is SlotStep => step.position !== null && acts.includes(step.act));

/** Returns the peers whose decisions, if they made any, would all be in the log. */
function listLearners(trace: ImportedTrace): readonly Address[] {
  const deciders = new Set(listSteps(trace, 'decide').map(({ peer }) => peer));
  if (deciders.size === 0) return [];
  // Where the roles are separate, or the log is partial, only a decision shows that a peer logs them.
  const hasRoles = trace.voters.acceptors.length < trace.peers;
  if (hasRoles || trace.shows === 'some') return [...deciders].sort((a, b) => a - b);
  const writers = new Set(trace.steps.map(({ peer }) => peer));
  const doAllLog = trace.shows === 'all' || trace.doAllPeersLog;
  return trace.names.map((_, i) => i + 1).filter((peer) => doAllLog || writers.has(peer));
}

/**
 * Returns a hint about the first slot that a peer garbage-collects too early. A slot may be deleted
 * only after every peer has called Done to declare it applied. A peer that has decided neither that
 * slot nor a later one cannot have done so.
 */
function findEarlyForgetting(trace: ImportedTrace): Lead | null {
  const learners = listLearners(trace);
  const steps = listSteps(trace, 'decide', 'decided', 'forget');
  const highest = new Map<Address, number>();
  function record({ act, peer, position }: SlotStep): void {
    if (act !== 'forget') highest.set(peer, Math.max(position, highest.get(peer) ?? position));
  }
  // The order between several files is unknown, so any of their decisions may have come first.
  if (trace.isMerged) for (const step of steps) record(step);
  // A log that counts from 1 has nothing in slot 0, which it may delete at once.
  const used = new Set(listSteps(trace, 'decide', 'decided').map(({ position }) => position));
  for (const step of steps) {
    record(step);
    const isBehind = (peer: Address): boolean => (highest.get(peer) ?? -1) < step.position;
    if (step.act !== 'forget' || !used.has(step.position) || !learners.some(isBehind)) continue;
    const names = formatPeerNames(trace, learners.filter(isBehind));
    return {
      code: 'early-forgetting',
      text: `${getPeerName(trace, step.peer)} forgot ${nameSlot(trace, step.position)} ${citeLines(trace, step.line)} while ${names} still needed it, having decided neither that nor a later one. ${DELETE_LATE}`,
    };
  }
  return null;
}

/** The slots that a line declares as decided. */
function listDecidedSlots(step: ImportedStep): readonly number[] {
  const marked = [...(step.entries ?? []), ...(step.votes ?? [])].filter((it) => it.isDecided);
  return [...(step.act === 'decided' ? [step] : []), ...marked].flatMap((it) => it.position ?? []);
}

/**
 * Returns a note on the first decision in a DSLabs log that has too few votes. Such a log has every
 * message, so only the leader's vote for its own proposal can be missing, and that vote is assumed.
 */
function findUnvotedDecision(trace: ImportedTrace): Lead | null {
  const { steps, voters, hasAllMessages, shows } = trace;
  const hasVoteWithoutSlot = steps.some((it) => it.act === 'accepted' && it.position === null);
  if (!hasAllMessages || shows === 'all' || hasVoteWithoutSlot) return null;
  const majority = majoritySize(voters.acceptors.filter((it) => !voters.idle?.includes(it)).length);
  const rounds = new Map<string, { leader: Address | null; voters: Set<Address | null> }>();
  const mostVotes = new Map<number, number>();
  const countVotes = (slot: number): number => mostVotes.get(slot) ?? 1;
  for (const step of steps) {
    const { act, position, ballot, from } = step;
    if (position !== null && (act === 'accept' || act === 'accepted')) {
      const key = `${position} ${ballot && formatImportedBallot(ballot)}`;
      const round = rounds.get(key) ?? { leader: null, voters: new Set() };
      rounds.set(key, round);
      if (act === 'accept') round.leader = from;
      else round.voters.add(from);
      const count = new Set([round.leader, ...round.voters]).size;
      mostVotes.set(position, Math.max(count, countVotes(position)));
    }
    const slot = listDecidedSlots(step).find((it) => countVotes(it) < majority);
    if (slot === undefined || !isLoggedBySender(step)) continue;
    return {
      code: 'unvoted-decision',
      text: `${getPeerName(trace, step.peer)} reports ${nameSlot(trace, slot)} as decided ${citeLines(trace, step.line)}, but no ballot had more than ${countVotes(slot)} of the ${majority} votes needed there, even with its leader’s own vote. Every value needs phase 2, including a no-op that fills a hole.`,
    };
  }
  return null;
}

/**
 * Returns a note on a running peer that never decided a chosen slot. A peer that has itself started
 * that slot is preferred, since a test waits for its decision.
 */
function findUndecidedPeer({ trace, checkResult }: CheckedRun): Lead | null {
  const getKey = ({ peer, position }: Pick<SlotStep, 'peer' | 'position'>) => `${peer} ${position}`;
  const finished = new Set(listSteps(trace, 'decide', 'forget').map(getKey));
  const started = new Map(listSteps(trace, 'start').map((step) => [getKey(step), step.line]));
  const isRunning = (peer: Address): boolean =>
    trace.steps.findLast((it) => it.peer === peer && (it.act === 'crash' || it.act === 'restart'))
      ?.act !== 'crash';
  const peers = listLearners(trace).filter(isRunning);
  // A log without votes shows that a slot is chosen only by its decisions.
  const missed = [...checkResult.chosen, ...listSteps(trace, 'decide')]
    .toSorted((a, b) => a.position - b.position)
    .flatMap(({ position, line }) => peers.map((peer) => ({ peer, position, line })))
    .filter((it) => !finished.has(getKey(it)));
  const first = missed.find((it) => started.has(getKey(it))) ?? missed[0];
  if (!first) return null;
  const start = started.get(getKey(first));
  const own = start === undefined ? '' : `which it started ${citeLines(trace, start)} and `;
  return {
    code: 'undecided-peer',
    text: `${getPeerName(trace, first.peer)} never decided ${nameSlot(trace, first.position)}, ${own}which was chosen ${citeLines(trace, first.line)}. If the test waits for that decision, check how a peer learns it when it is the proposer, or when it has missed a message.`,
  };
}

/**
 * Returns a note on the lowest slot that was begun but that nobody decided, if a later slot is
 * decided.
 */
function findHole(trace: ImportedTrace): Lead | null {
  const closed = new Set(listSteps(trace, 'decide', 'decided', 'forget').map((it) => it.position));
  const [hole] = listSteps(trace, 'start', 'prepare', 'promise', 'accept', 'accepted')
    .filter(({ position }) => !closed.has(position))
    .sort((a, b) => a.position - b.position);
  if (!hole || trace.shows === 'some') return null;
  const later = listSteps(trace, 'decide').find(({ position }) => position > hole.position);
  if (!later) return null;
  return {
    code: 'hole',
    text: `No peer decided ${nameSlot(trace, hole.position)}, which was begun ${citeLines(trace, hole.line)}, although ${nameSlot(trace, later.position)} was decided ${citeLines(trace, later.line)}. If the log is applied in order, check that some peer fills such a hole.`,
  };
}
