/*
 * The words that Search finds experiments and puzzles by, besides their titles. A query may be the
 * start of a topic, so a plural also serves its singular, and "minority" would be found by "min".
 * A word that asks for a command, such as "kill", is no topic: Enter would no longer run that command.
 */

import { BE_THE_NETWORK_TITLE } from '#engine/scenario/beTheNetwork';

/** The search topics of each experiment, by its title. */
export const EXPERIMENT_TOPICS: Readonly<Record<string, string>> = {
  'Race two proposers':
    'dueling duelling competing concurrent conflicts contention preempted preemption ballots rejection rejected nack',
  'Make a hole': 'holes gaps no-ops noops log missing instances slots',
  'Block garbage collection': 'min done gc forgetting forgotten memory cleared compaction',
  'Crash the proposer': 'crashes failures fault tolerance recovery adopted adoption chosen value',
  'Crash the leader':
    'crashes failures fault tolerance recovery elections takeover failover change heartbeats timeouts',
  'Split the network':
    'partitions partitioned majority majorities quorums brain isolated availability catch-up',
  [BE_THE_NETWORK_TITLE]:
    'manually hand deliver reorder delayed messages dueling duelling livelock single-decree synod',
};

/** The search topics of each puzzle, by its scenario's id. */
export const PUZZLE_TOPICS: Readonly<Record<string, string>> = {
  'puzzles/ask-twice': 'retry retries timeouts clients lost reply at-most-once duplicates',
  'puzzles/second-ballot': 'majority quorums retry timeouts prepare promises phase 1',
  'puzzles/chosen-unknown': 'chosen decided learner majority lost votes',
  'puzzles/adopt': 'adoption highest ballot promises reported votes',
  'puzzles/pear': 'race competing proposers adoption chosen majority overlap',
  'puzzles/two-values': 'safety violation agreement adoption',
  'puzzles/break-paxos': 'safety agreement proof impossible majority quorums overlap intersection',
  'puzzles/no-op': 'holes gaps noops',
  'puzzles/logged-twice': 'duplicates duplicate table at-most-once exactly once retry',
  'puzzles/append-thrice': 'duplicates duplicate table at-most-once exactly once idempotent retry',
  'puzzles/stale-read': 'stale reads linearizability linearizable consistency',
  'puzzles/min': 'garbage collection forgetting memory',
  'puzzles/two-leaders': 'split brain elections step down multi-paxos',
  'puzzles/finish-slot': 'leader change takeover elections recovery multi-paxos',
  'puzzles/leader-no-op': 'holes gaps no-ops noops leader change takeover multi-paxos',
  'puzzles/lost-vote': 'persistence durability durable stable storage amnesia safety',
};
