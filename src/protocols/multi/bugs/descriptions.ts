import type { BugDescriptions } from '../../../paxos/bug';

export const MULTI_BUG_DESCRIPTIONS: BugDescriptions = {
  'late-rejections': {
    summary:
      'A leader counts every P2B that names its ballot, yes or no. It must count only a yes to its present P2A: who refuses an old P2A names the ballot it follows, too.',
    hint: 'Depose and re-elect a leader while its first P2A is in flight; then deliver that one.',
  },
  'old-votes-count': {
    summary:
      'A leader counts every yes, also one to a P2A of its earlier ballot. A vote counts only in the ballot it was given in: the voter may have voted otherwise since.',
    hint: 'Five servers: hold a P2B back until its leader leads again.',
  },
  'ignore-P1B': {
    summary:
      'A new leader asks for a no-op in every slot that it has not decided itself. It must ask for the value of the highest vote reported there: that one may be chosen.',
    hint: 'Choose a command with S1 and S2, and let S3 take over.',
  },
  'merge-without-ballots': {
    summary:
      'A new leader takes over the first vote that it finds in a slot, its own before all. It must take that of the highest ballot: only that one can be chosen.',
    hint: 'Leave S1 with a vote of its own, choose another value with S2 and S3, and let S1 lead again.',
  },
  'holes-left-open': {
    summary:
      'A new leader asks for nothing in a slot that nobody voted in, though later ones are taken. It must fill it with a no-op: nothing after a hole is ever applied.',
    hint: 'Lose the P2A of slot 1, deliver that of slot 2, and kill the leader.',
  },
  'made-up-filler': {
    summary:
      'A new leader asks for “nil” in a slot that nobody voted in, a command that no client gave. It must ask for a no-op, the one command that everybody knows to change nothing.',
    hint: 'Leave a hole below a vote, and let another server take over.',
  },
  'no-clear-bound': {
    summary:
      'A new leader looks for holes from slot 1 on. It must begin behind what is applied and cleared: what is missing there is not empty, it is done with.',
    hint: 'Let a slot be cleared, and elect a new leader.',
  },
  'slot-in-not-moved': {
    summary:
      'A new leader gives its next command the first slot that is not applied, though it has asked for a value there. It must go behind all slots that it takes over: one ballot carries one value a slot.',
    hint: 'Let a new leader take over slot 1, and ask it for a command before that is decided.',
  },
  'clear-at-majority': {
    summary:
      'A leader clears what a majority has applied. It must wait for all: who comes back later can learn a cleared slot from nobody.',
    hint: 'Cut S3 off, have S1 and S2 apply a command, and beat twice.',
  },
  'min-over-answers': {
    summary:
      'A leader clears what all servers that answered have applied. A server that has not answered counts as having applied nothing.',
    hint: 'Cut S3 off from the beginning, and beat twice.',
  },
  'announces-over-holes': {
    summary:
      'A leader announces its last decided slot as “all is decided up to here”. It must stop before the first hole: its followers take their votes up to there for decided.',
    hint: 'Decide slot 2 before slot 1, and beat.',
  },
  'no-retransmission': {
    summary:
      'A leader asks for votes only once. It must ask again until a majority has answered: when too few P2As arrive, the log would stop for ever.',
    hint: 'Lose the P2As of one slot, and wait.',
  },
  'P1A-not-resent': {
    summary:
      'A leader ignores that an acceptor does not follow its ballot yet. It must send it the P1A again: else the acceptor refuses every P2A.',
    hint: 'Lose the P1A to S3, and then S2 for good.',
  },
  'lower-ballot-accepted': {
    summary:
      'An acceptor says yes to every P2A. It must vote only in the very ballot that it follows: following a ballot is the promise to take part in no lower one.',
    hint: 'Let a second leader be elected while a P2A of the first is in flight; deliver it late.',
  },
  'stores-every-pvalue': {
    summary:
      'An acceptor refuses a P2A of another ballot, but stores it like a vote. What is stored is a vote: it must store only what it accepts.',
    hint: 'Deliver a P2A to an acceptor that follows a higher ballot already, and look at its vote.',
  },
  'vote-keeps-old-value': {
    summary:
      'An acceptor that has voted in the slot before notes the new ballot, but leaves its old value. It must store ballot and value together: a vote is for what its leader asked for.',
    hint: 'Leave S1 with a vote that no one else has, and let S3 ask for another value there.',
  },
  'new-ballot-wipes-votes': {
    summary:
      'An acceptor that adopts a higher ballot throws its votes of lower ones away. It must keep and report them: one of them may have chosen something.',
    hint: 'Choose a command with S1 and S2, and let S3 ask S2 for its promise.',
  },
  'same-ballots': {
    summary:
      'To an acceptor 1.S1 and 1.S3 are the same ballot. They must differ by their server, too: else two leaders share one ballot.',
    hint: 'Let S1 and S3 run for leader with the same round, with S2 as the second vote of both.',
  },
  'resurrect-cleared': {
    summary:
      'A server stores what a late P2A or decision says about a slot that is cleared. It must ignore it: everybody has applied that slot, and nobody remembers what was chosen there.',
    hint: 'Duplicate a P2A, let three heartbeats clear its slot, and deliver the copy.',
  },
  'amnesia-np': {
    summary:
      'After a restart an acceptor follows no ballot, though it keeps its votes. The promise must be on disk before its answer leaves: else it promises a lower ballot, too.',
    hint: 'Restart an acceptor between its promise to the new leader and a P1A of the old one that comes late.',
  },
  'amnesia-vote': {
    summary:
      'After a restart an acceptor still follows its ballot, but has forgotten how it voted. Votes must be on disk before their answers leave: the next leader must hear of them.',
    hint: 'Choose a value with the vote of one acceptor, restart that one, and elect a leader with its promise.',
  },
  'small-quorum': {
    summary:
      'A leader is content with half of the servers, rounded down: one of three. It needs more than half, for only then do any two such groups share a server.',
    hint: 'Part the servers into two groups and let both choose something in slot 1.',
  },
  'adopts-after-one-P1B': {
    summary:
      'A candidate leads as soon as one acceptor follows it, be it its own. It needs promises from a majority: else it does not hear of what was chosen.',
    hint: 'Let a value be chosen by S1 and S2, and S3 run for leader without hearing of it.',
  },
  'stale-promise': {
    summary:
      'A candidate counts a P1B for an earlier ballot of its own. A promise counts only for the very ballot it was given to: what it reports is out of date for any other.',
    hint: 'Hold a P1B back until its candidate runs again with a higher ballot.',
  },
  'old-promises-count': {
    summary:
      'A candidate that runs again still counts the promises that others gave to its last ballot. It must start from none: they promised another ballot, and have voted since.',
    hint: 'Depose a leader, choose something under the new one, and let the old one run again.',
  },
  'count-replies': {
    summary:
      'A leader counts every answer, also the second one of the same server. It must count servers: the network may deliver an answer twice.',
    hint: 'Five servers: let one vote arrive twice.',
  },
  'borrowed-ballot': {
    summary:
      'Who runs for leader takes the highest ballot it has seen, though it is another server’s. It must take a new one of its own: one ballot has one leader, and one value a slot.',
    hint: 'Let S2 run for leader while S1 leads, and ask both for a command.',
  },
  'own-counter-only': {
    summary:
      'A candidate counts up from its own last ballot. It must go above every ballot it has seen: else those who follow a higher one refuse it, again and again.',
    hint: 'Let S1 lead with a high ballot and die: how long does S2 need?',
  },
  'ballot-reused': {
    summary:
      'A restarted server has forgotten which ballots it has seen, its own among them. It must remember the highest one: a ballot that is used twice carries two values.',
    hint: 'Restart a leader and let it run again.',
  },
  'old-heartbeat': {
    summary:
      'A follower takes the heartbeat of any ballot for a sign of life. Only that of the highest ballot it has seen counts: else a deposed leader keeps everybody from replacing a dead one.',
    hint: 'Let a deposed leader beat on while the new one is dead.',
  },
  'never-steps-down': {
    summary:
      'A leader that hears of a higher ballot goes on leading, and announces what it learns from the new leader as if it had asked for that itself. It must step down: whoever voted for its own command there takes that one for decided. Clients are answered all the same, for they ask all servers.',
    hint: 'Five servers: leave S1 and S5 with a vote for A, let S3 choose B without them and tell S1, and let S1 beat.',
  },
  're-election-at-once': {
    summary:
      'A follower runs for leader at its first check without a word from the leader. It must wait for a second one: one late heartbeat would depose a leader that lives.',
    hint: 'Delay one heartbeat.',
  },
  'apply-over-holes': {
    summary:
      'A server applies a decided slot although it does not know what is decided in an earlier one. It must wait: all servers must apply the same commands in the same order.',
    hint: 'Decide slot 2 before slot 1.',
  },
  'any-vote-is-decided': {
    summary:
      'When a leader says that a slot is decided, a follower takes its own vote there for the value, whatever its ballot. Only a vote in that leader’s ballot tells: an older one may be for another value.',
    hint: 'Leave S1 with a vote of its own, choose another value without it, and let it hear the new leader’s heartbeat.',
  },
};
