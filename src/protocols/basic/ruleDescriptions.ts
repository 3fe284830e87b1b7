import type { Json } from '../../lib/json';
import { compareBallots, formatBallot } from '../../paxos/ballot';
import { type PhraseOrString, say, toPhrase } from '../../paxos/phrase';
import {
  ballotText,
  formatCountOfServers,
  formatMajority,
  formatPossessive,
  formatShortValue,
  formatTally,
  type RuleDescription,
  readBallot,
  readNumber,
  readVote,
  serverText,
  valueText,
} from '../../paxos/ruleText';
import type { Vote } from '../../paxos/vote';
import type { RuleFacts } from '../../sim/actor';

/**
 * All English descriptions of basic Paxos rules. They keep these terms distinct: promised and
 * accepted (by an acceptor), chosen (a global fact) and decided (known to one server).
 */

/** The rule ids this protocol passes to `explain`. */
export type BasicRuleId =
  | 'acceptor.promise'
  | 'acceptor.accept'
  | 'acceptor.rejectPrepare'
  | 'acceptor.rejectAccept'
  | 'proposer.start'
  | 'proposer.retry'
  | 'proposer.countPromise'
  | 'proposer.adoptHighest'
  | 'proposer.proposeOwn'
  | 'proposer.countVote'
  | 'proposer.decide'
  | 'proposer.noteRejection'
  | 'proposer.loseRound'
  | 'proposer.ignoreReply'
  | 'proposer.keepDriving'
  | 'proposer.stop'
  | 'proposer.tellAgain'
  | 'proposer.noteAnswer'
  | 'learner.learn'
  | 'learner.hearAgain'
  | 'library.startForgotten'
  | 'library.startDecided'
  | 'library.ignoreForgotten'
  | 'library.done'
  | 'library.hearDone'
  | 'library.hearAllDone'
  | 'library.forget';

export const BASIC_RULE_DESCRIPTIONS: Readonly<Record<BasicRuleId, RuleDescription>> = {
  'acceptor.promise': { title: 'Promise', sentence: describePromise },
  'acceptor.accept': { title: 'Accept', sentence: describeAccept },
  'acceptor.rejectPrepare': {
    title: 'Reject the prepare',
    sentence: (because, me) => {
      const [refused, held] = [ballotText(because.ballot), ballotText(because.promised)];
      if (refused === held && !hasVotedAt(because))
        return say`${me} rejects prepare ${refused}: it has promised that very ballot already.`;
      return say`${me} rejects prepare ${refused}: ${describeRejectionReason(because)}.`;
    },
  },
  'acceptor.rejectAccept': {
    title: 'Reject the accept',
    sentence: (because, me) =>
      say`${me} rejects accept ${ballotText(because.ballot)}: ${describeRejectionReason(because)}.`,
  },

  'proposer.start': {
    title: 'Start a round',
    sentence: ({ ballot: mine, own, seen, seq }, me) => {
      const above = readBallot(seen)
        ? say`, above ${ballotText(seen)}, the highest ballot it remembers`
        : '';
      return say`${me} wants ${valueText(own)} in instance ${readNumber(seq)}: it asks everyone to promise ${ballotText(mine)}${above}.`;
    },
  },
  'proposer.retry': {
    title: 'Try again',
    sentence: ({ ballot: mine, previous, seen }, me) => {
      if (ballotText(seen) !== ballotText(previous)) {
        return say`${me} tries again with ${ballotText(mine)}, above ${ballotText(seen)}, the highest ballot it remembers.`;
      }
      return say`${me} tries again with ${ballotText(mine)}: too few answers to ${ballotText(previous)} came in time.`;
    },
  },
  'proposer.countPromise': {
    title: 'Count a promise',
    sentence: (because, me) =>
      say`${me} counts ${formatPossessive(because.from, me)} promise of ${ballotText(because.ballot)}: ${formatTally(because)}.`,
  },
  'proposer.proposeOwn': {
    title: 'Ask for its own value',
    sentence: (because, me) =>
      say`${me} has promises from ${formatMajority(because)}; none reports a vote, so it may ask for its own value, ${valueText(because.value)}.`,
  },
  'proposer.adoptHighest': { title: 'Adopt the highest vote', sentence: describeAdoption },
  'proposer.countVote': {
    title: 'Count an acceptance',
    sentence: (because, me) => {
      const who =
        serverText(because.from) === me ? 'it accepted' : say`${serverText(because.from)} accepted`;
      return say`${me} counts that ${who} at ${ballotText(because.ballot)}: ${formatTally(because)}.`;
    },
  },
  'proposer.decide': {
    title: 'Decide',
    sentence: (because, me) =>
      say`${me} now knows that ${formatMajority(because)}, accepted ${valueText(because.value)} at ${ballotText(because.ballot)}: it decides so and tells everyone.`,
  },
  'proposer.noteRejection': {
    title: 'Note a rejection',
    sentence: ({ from, ballot: mine, promised }, me) => {
      const why = say`${serverText(from) === me ? 'it' : serverText(from)} promised ${ballotText(promised)}`;
      return say`${me} counts ${formatPossessive(from, me)} rejection of ${ballotText(mine)} (${why}): the others can still be a majority.`;
    },
  },
  'proposer.loseRound': {
    title: 'Lose the round',
    sentence: (because, me) =>
      say`${me} gives up ${ballotText(because.ballot)}: ${formatCountOfServers(because)} rejected it, too many for a majority. It will try again later.`,
  },
  'proposer.ignoreReply': {
    title: 'Ignore a late answer',
    sentence: (because, me) =>
      say`${me} ignores ${formatPossessive(because.from, me)} ${answer(because)}: ${whyIgnored(because)}.`,
  },
  'proposer.keepDriving': {
    title: 'Already proposing',
    sentence: ({ ballot: mine, own, value }, me) =>
      say`${me} is already at work for ${valueText(own)} with ${ballotText(mine)}: a second Start, with ${valueText(value)}, changes nothing.`,
  },
  'proposer.stop': {
    title: 'Stop proposing',
    sentence: ({ ballot: mine, own }, me) =>
      say`${me} stops asking for ${valueText(own)} with ${ballotText(mine)}: it knows the decision now.`,
  },
  'proposer.tellAgain': {
    title: 'Tell the decision again',
    sentence: ({ value, silent }, me) =>
      say`${me} has no answer from ${names(silent)}: it tells again that ${valueText(value)} is decided.`,
  },
  'proposer.noteAnswer': {
    title: 'Note who knows',
    sentence: ({ from, silent }, me) => {
      const missing = Array.isArray(silent) ? silent.length : 0;
      const rest = missing
        ? say`${names(silent)} ${missing > 1 ? 'have' : 'has'} yet to answer`
        : 'everyone does, and it need not tell again';
      return say`${me} hears that ${serverText(from)} knows the decision: ${rest}.`;
    },
  },

  'learner.learn': {
    title: 'Learn the decision',
    sentence: ({ from, ballot: chosenAt, value }, me) => {
      if (serverText(from) === me)
        return say`${me} writes down the decision: ${valueText(value)}, at ${ballotText(chosenAt)}.`;
      return say`${me} learns from ${serverText(from)} that a majority accepted ${valueText(value)} at ${ballotText(chosenAt)}: now ${me} has decided too.`;
    },
  },
  'learner.hearAgain': {
    title: 'Hear the decision again',
    sentence: ({ from, value }, me) => {
      const who = serverText(from) === me ? 'itself' : serverText(from);
      return say`${me} hears the decision again, from ${who}: it knows ${valueText(value)} already.`;
    },
  },

  'library.startForgotten': {
    title: 'Start of a forgotten instance',
    sentence: ({ seq, value, min }, me) =>
      say`${me} ignores Start(${readNumber(seq)}, ${valueText(value)}): it has forgotten everything below instance ${readNumber(min)}.`,
  },
  'library.startDecided': {
    title: 'Start of a decided instance',
    sentence: ({ seq, value, known }, me) =>
      say`${me} sends nothing for Start(${readNumber(seq)}, ${valueText(value)}): it knows the decision there, ${valueText(known)}.`,
  },
  'library.ignoreForgotten': {
    title: 'Message about a forgotten instance',
    // Requests are rejected; a decision is at most acknowledged.
    sentence: ({ kind, answer, from, seq, min }, me) => {
      const ignored = answer === 'ack' ? 'only acknowledges' : 'ignores';
      const does = kind === 'prepare' || kind === 'accept' ? 'turns down' : ignored;
      return say`${me} ${does} ${toPhrase(valueText(kind))} from ${serverText(from)} for instance ${readNumber(seq)}: it has forgotten everything below ${readNumber(min)}.`;
    },
  },
  'library.done': {
    title: 'Done',
    sentence: ({ seq, before }, me) => {
      if (readNumber(seq) > readNumber(before))
        return say`${me} is done with every instance up to ${readNumber(seq)}.`;
      return say`${me} is done up to ${readNumber(seq)}, which changes nothing: it was done up to ${readNumber(before)} already.`;
    },
  },
  'library.hearDone': {
    title: 'Hear another’s Done',
    sentence: ({ from, seq, min }, me) =>
      say`${me} hears that ${serverText(from)} is done with every instance up to ${readNumber(seq)}; Min at ${me} is ${readNumber(min)}.`,
  },
  'library.hearAllDone': {
    title: 'Hear what everybody is done with',
    sentence: ({ from, seq, min }, me) =>
      say`${me} hears from ${serverText(from)} that everyone is done with every instance up to ${readNumber(seq)}; Min at ${me} is ${readNumber(min)}.`,
  },
  'library.forget': {
    title: 'Forget',
    sentence: ({ before, min }, me) => {
      const [first, last] = [readNumber(before), readNumber(min) - 1];
      const which = first === last ? say`instance ${last}` : say`instances ${first} to ${last}`;
      return say`${me} forgets ${which}: every server is done with ${first === last ? 'it' : 'them'}.`;
    },
  },
};

// ---- descriptions with several cases ----

function describePromise(
  { ballot: asked, promised, vote: voted, forgot }: RuleFacts,
  me: string,
): PhraseOrString {
  const held = readBallot(promised);
  const why = held
    ? say`: it is above ${formatBallot(held)}, its promise until now`
    : forgot === true
      ? ': it has forgotten what it promised before'
      : ': it had promised nothing before';
  const reported = readVote(voted);
  if (!reported) return say`${me} promises ${ballotText(asked)}${why}.`;
  const last = say`${formatShortValue(reported.value)} at ${formatBallot(reported.ballot)}`;
  return say`${me} promises ${ballotText(asked)}${why}, and reports its vote: it accepted ${last}.`;
}

function describeAccept(because: RuleFacts, me: string): PhraseOrString {
  const { ballot: asked, value, promised, vote: voted, forgot } = because;
  const [mine, held, earlier] = [readBallot(asked), readBallot(promised), readVote(voted)];
  const what = say`${me} accepts ${valueText(value)} at ${formatBallot(mine)}`;
  if (earlier && compareBallots(earlier.ballot, mine) === 0)
    return say`${what} once more: nothing changes.`;
  const instead = earlier ? insteadOf(earlier, value) : '';
  if (!held) {
    const why = forgot === true ? 'has forgotten what it promised' : 'has promised nothing at all';
    return say`${what}${instead} without having promised it: it ${why}.`;
  }
  if (compareBallots(held, mine) === 0)
    return say`${what}${instead}: it has promised nothing higher.`;
  return say`${what}${instead} without having promised it: its promise, ${formatBallot(held)}, is lower.`;
}

/** Whether the promise was last raised by a vote: n_a = n_p. */
function hasVotedAt({ promised, vote: voted }: RuleFacts): boolean {
  return (
    ballotText(readVote(voted)?.ballot) === ballotText(promised) && readBallot(promised) !== null
  );
}

function describeRejectionReason(because: RuleFacts): string {
  const held = ballotText(because.promised);
  return hasVotedAt(because)
    ? `it voted at ${held}, and a vote is also a promise`
    : `it already promised ${held}, which is higher`;
}

/** "S2, S3 and S5"; empty for no servers. */
function names(servers: Json | undefined): string {
  const all = Array.isArray(servers) ? servers.map(serverText) : [];
  const [first = '', ...others] = all;
  const last = others.pop();
  return last === undefined ? first : `${[first, ...others].join(', ')} and ${last}`;
}

function insteadOf(earlier: Vote, value: Json | undefined): string {
  const before = formatBallot(earlier.ballot);
  if (earlier.value === value) return `, as it did at ${before}`;
  return `, in place of ${formatShortValue(earlier.value)} at ${before}`;
}

function describeAdoption(because: RuleFacts, me: string): PhraseOrString {
  const highest = readVote(because.highest);
  const [value, own] = [valueText(because.value), valueText(because.own)];
  const found = highest ? say`${value} at ${formatBallot(highest.ballot)}` : value;
  const must =
    value === own
      ? say`so it must ask for ${value}, as it wants anyway`
      : say`so it must ask for ${value}, not its own ${own}`;
  return say`${me} has promises from ${formatMajority(because)}; their highest vote is ${found}, ${must}.`;
}

function answer({ reply, ballot: answered }: RuleFacts): string {
  const labels: Record<string, string> = {
    promise: `promise of ${ballotText(answered)}`,
    accepted: `acceptance at ${ballotText(answered)}`,
    reject: `rejection of ${ballotText(answered)}`,
  };
  return labels[valueText(reply)] ?? `answer to ${ballotText(answered)}`;
}

function whyIgnored({
  from,
  ballot: answered,
  present,
  phase,
  reply,
  behind,
}: RuleFacts): PhraseOrString {
  if (!readBallot(present)) return 'it is not proposing';
  if (ballotText(answered) !== ballotText(present))
    return say`it comes late, the ballot is ${ballotText(present)} now`;
  if (phase === 'decided') return say`it knows the decision already`;
  if (phase === 'outvoted') return 'it has given that ballot up';
  if (phase === 'accepting' && reply === 'promise') return 'it already has its majority';
  if (readBallot(behind) && ballotText(behind) === ballotText(present))
    return 'it is not for a higher ballot';
  if (phase === 'preparing' || phase === 'accepting')
    return say`${serverText(from)} has answered that ballot already`;
  return 'it needs no more answers of this kind';
}
