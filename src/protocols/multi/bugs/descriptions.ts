import type { BugDescriptions } from '../../shared/bug';

export const MULTI_BUG_DESCRIPTIONS: BugDescriptions = {
  'late-rejections': {
    summary:
      'A leader counts every P2B that carries its ballot, including rejections. It must count only acceptances of its current P2A, because a rejection of an old P2A also carries the acceptor’s current ballot.',
    hint: 'Depose and re-elect a leader while its first P2A is in flight, then deliver that P2A.',
  },
  'old-votes-count': {
    summary:
      'A leader also counts acceptances of its earlier ballot. An acceptance counts only for its own ballot, because the acceptor may have accepted another value since.',
    hint: 'With five servers, hold a P2B until its leader is elected again.',
  },
  'ignore-P1B': {
    summary:
      'A new leader proposes a no-op in every slot that it has not decided itself. It must propose the reported value with the highest ballot, because that value may be chosen.',
    hint: 'Choose a command with S1 and S2, and let S3 take over.',
  },
  'merge-without-ballots': {
    summary:
      'A new leader adopts the first value that it finds for a slot, starting with its own. It must adopt the value with the highest ballot, because if any value is already chosen, it is that one.',
    hint: 'Leave S1 with a value that only it accepted, choose another with S2 and S3, and let S1 lead again.',
  },
  'holes-left-open': {
    summary:
      'A new leader proposes nothing in a slot with no reported value, although later slots are in use. It must propose a no-op, because nothing after a hole can be applied.',
    hint: 'Drop the P2A of slot 1, deliver that of slot 2, and kill the leader.',
  },
  'made-up-filler': {
    summary:
      'A new leader fills a slot that has no reported value with “nil”, which no client sent. It must propose a no-op, because any other command could do something that no client asked for.',
    hint: 'Leave a hole below an accepted slot, and let another server take over.',
  },
  'no-clear-bound': {
    summary:
      'A new leader looks for holes starting at slot 1. It must start after the applied and garbage-collected slots, because they look empty but already have a chosen value.',
    hint: 'Let a slot be garbage-collected, and elect a new leader.',
  },
  'slot-in-not-moved': {
    summary:
      'A new leader puts its next command in the first unapplied slot, although it has already proposed a value there. It must start after all recovered slots, because a ballot has only one value per slot.',
    hint: 'Let a new leader recover slot 1, and send it a command before that slot is decided.',
  },
  'clear-at-majority': {
    summary:
      'A leader garbage-collects what a majority has applied. It must wait for all servers, because one that returns later cannot learn a garbage-collected slot.',
    hint: 'Cut S3 off, let S1 and S2 apply a command, and send two heartbeats.',
  },
  'min-over-answers': {
    summary:
      'A leader garbage-collects what all responding servers have applied. It must treat a server that has not replied as having applied nothing, because that server could never learn a garbage-collected slot.',
    hint: 'Cut S3 off from the start, and send two heartbeats.',
  },
  'announces-over-holes': {
    summary:
      'A leader announces that everything up to its last decided slot is decided. It must stop before the first hole, because followers treat their accepted values up to that slot as decided.',
    hint: 'Decide slot 2 before slot 1, and send a heartbeat.',
  },
  'no-retransmission': {
    summary:
      'A leader sends each P2A only once. It must retransmit until a majority has replied, or the log stops when too few P2As arrive.',
    hint: 'Drop the P2As of one slot, and wait.',
  },
  'P1A-not-resent': {
    summary:
      'A leader ignores that an acceptor has not promised its ballot yet. It must resend the P1A, or the acceptor rejects every P2A.',
    hint: 'Drop the P1A to S3, then kill S2.',
  },
  'lower-ballot-accepted': {
    summary:
      'An acceptor accepts every P2A. It must reject a ballot below the one that it promised, because the new leader picks its values without knowing of this vote.',
    hint: 'Elect a second leader while a P2A of the first is in flight, then deliver that P2A.',
  },
  'stores-every-pvalue': {
    summary:
      'An acceptor rejects a P2A of another ballot but still stores its value. It must store only what it accepts, because a stored value counts as a vote that the new leader was never told of.',
    hint: 'Deliver a P2A to an acceptor that has promised a higher ballot, and look at its log.',
  },
  'vote-keeps-old-value': {
    summary:
      'An acceptor that already has a value in the slot records the new ballot but keeps the old value. It must update ballot and value together, because a later leader would otherwise adopt the old value as the newest vote.',
    hint: 'Leave S1 with a value that only it accepted, and let S3 propose another value in that slot.',
  },
  'new-ballot-wipes-votes': {
    summary:
      'An acceptor that promises a higher ballot discards the values it accepted in lower ones. It must keep and report them, because one of them may be chosen.',
    hint: 'Choose a command with S1 and S2, and let S3 ask S2 for a promise.',
  },
  'same-ballots': {
    summary:
      'An acceptor treats 1.S1 and 1.S3 as the same ballot. It must compare the server too, or two leaders share one ballot.',
    hint: 'Let S1 and S3 start elections in the same round, and let S2 complete both majorities.',
  },
  'resurrect-cleared': {
    summary:
      'A server stores a late P2A or decision for a garbage-collected slot. It must ignore it, because every server has applied that slot and none remembers what was chosen.',
    hint: 'Duplicate a P2A, let three heartbeats garbage-collect its slot, and deliver the copy.',
  },
  'amnesia-np': {
    summary:
      'After a restart, an acceptor has its accepted values but no promise. It must write the promise to disk before replying, because the new leader relies on it to reject every lower ballot.',
    hint: 'Restart an acceptor after its promise to the new leader and before a late P1A from the old one.',
  },
  'amnesia-vote': {
    summary:
      'After a restart, an acceptor has its promise but no accepted values. It must write them to disk before replying, so that the next leader learns of them.',
    hint: 'Choose a value, restart an acceptor that accepted it, and elect a leader with that acceptor’s promise.',
  },
  'small-quorum': {
    summary:
      'A leader needs only half of the servers, rounded down: one of three. It must have more than half, because only then do any two quorums overlap.',
    hint: 'Partition the servers into two groups and let both choose something in slot 1.',
  },
  'adopts-after-one-P1B': {
    summary:
      'A candidate becomes leader after one promise, even its own. It needs promises from a majority, or it may miss a chosen value.',
    hint: 'Choose a value with S1 and S2, and let S3 start an election without having heard of it.',
  },
  'stale-promise': {
    summary:
      'A candidate counts a P1B for one of its earlier ballots. A promise counts only for its own ballot, because its report is out of date for any later one.',
    hint: 'Hold a P1B until its candidate starts another election with a higher ballot.',
  },
  'old-promises-count': {
    summary:
      'A candidate in a new election still counts the promises for its previous ballot. It must start from zero, because those acceptors may have accepted other values since.',
    hint: 'Depose a leader, choose something under the new one, and let the old one start an election.',
  },
  'count-replies': {
    summary:
      'A leader counts every reply, including a second one from the same server. It must count distinct servers, because the network may duplicate a reply.',
    hint: 'With five servers, duplicate one P2B.',
  },
  'borrowed-ballot': {
    summary:
      'A candidate reuses the highest ballot it has seen, although that belongs to another server. It must pick a new ballot of its own, because a ballot has one leader and one value per slot.',
    hint: 'Let S2 start an election while S1 leads, and send a command to both.',
  },
  'own-counter-only': {
    summary:
      'A candidate increments its own last ballot. It must go above every ballot it has seen, or acceptors that promised a higher one keep rejecting it.',
    hint: 'Let S1 lead with a high ballot, kill it, and see how long S2 needs to take over.',
  },
  'ballot-reused': {
    summary:
      'A restarted server has lost the ballots it has seen, including its own. It must remember the highest, because a reused ballot can carry two values.',
    hint: 'Restart a leader and let it start another election.',
  },
  'old-heartbeat': {
    summary:
      'A follower resets its timeout on a heartbeat of any ballot. Only the highest ballot it has seen may count, or a deposed leader prevents a dead one from being replaced.',
    hint: 'Let a deposed leader keep sending heartbeats while the new one is dead.',
  },
  'never-steps-down': {
    summary:
      'A leader that sees a higher ballot keeps leading, and announces the new leader’s decisions as its own. It must step down, or followers that accepted its command in that slot treat that command as decided. Clients still get replies, because they contact all servers.',
    hint: 'With five servers, leave A accepted on S1 and S5, let S3 choose B without them and tell S1, then let S1 send a heartbeat.',
  },
  're-election-at-once': {
    summary:
      'A follower starts an election at the first check without a message from the leader. It must wait for a second check, or one late heartbeat deposes a live leader.',
    hint: 'Delay one heartbeat.',
  },
  'apply-over-holes': {
    summary:
      'A server applies a decided slot without knowing the decision of an earlier one. It must wait, because all servers must apply the same commands in the same order.',
    hint: 'Decide slot 2 before slot 1.',
  },
  'any-vote-is-decided': {
    summary:
      'When the leader announces that a slot is decided, a follower uses its own accepted value regardless of the ballot. It may do so only for the leader’s ballot, because an older value may differ.',
    hint: 'Leave S1 with a value that only it accepted, choose another without S1, and deliver the new leader’s heartbeat to it.',
  },
};
