import type { BugDescriptions } from '../../shared/bug.ts';

export const MULTI_BUG_DESCRIPTIONS: BugDescriptions = {
  'late-rejections':
    'A leader counts every P2B that carries its ballot, including rejections. It must count only acceptances of its current P2A, because a rejection of an old P2A also carries the acceptor’s current ballot.',
  'old-votes-count':
    'A leader also counts acceptances of its earlier ballot. An acceptance counts only for its own ballot, because the acceptor may have accepted another value since.',
  'ignore-P1B':
    'A new leader proposes a no-op in every slot that it has not decided itself. It must propose the reported value with the highest ballot, because that value may be chosen.',
  'merge-without-ballots':
    'A new leader adopts the first value that it finds for a slot, starting with its own. It must adopt the value with the highest ballot, because if any value is already chosen, it is that one.',
  'holes-left-open':
    'A new leader proposes nothing in a slot with no reported value, although later slots are in use. It must propose a no-op, because nothing after a hole can be applied.',
  'made-up-filler':
    'A new leader fills a slot that has no reported value with “nil”, which no client sent. It must propose a no-op, because any other command could do something that no client asked for.',
  'no-clear-bound':
    'A new leader looks for holes starting at slot 1. It must start after the applied and cleared slots, because they look empty but already have a chosen value.',
  'slot-in-not-moved':
    'A new leader puts its next command in the first unapplied slot, although it has already proposed a value there. It must start after all recovered slots, because a ballot has only one value per slot.',
  'clear-at-majority':
    'A leader clears what a majority has applied. It must wait for all servers, because one that returns later cannot learn a cleared slot.',
  'min-over-answers':
    'A leader clears what all responding servers have applied. It must treat a server that has not replied as having applied nothing, because that server could never learn a cleared slot.',
  'announces-over-holes':
    'A leader announces that everything up to its last decided slot is decided. It must stop before the first hole, because followers treat their accepted values up to that slot as decided.',
  'no-retransmission':
    'A leader sends each P2A only once. It must retransmit until a majority has replied, or the log stops when too few P2As arrive.',
  'P1A-not-resent':
    'A leader ignores that an acceptor has not promised its ballot yet. It must resend the P1A, or the acceptor rejects every P2A.',
  'lower-ballot-accepted':
    'An acceptor accepts every P2A. It must reject a ballot below the one that it promised, because the new leader picks its values without knowing of this vote.',
  'stores-every-pvalue':
    'An acceptor rejects a P2A of another ballot but still stores its value. It must store only what it accepts, because a stored value counts as a vote that the new leader was never told of.',
  'vote-keeps-old-value':
    'An acceptor that already has a value in the slot records the new ballot but keeps the old value. It must update ballot and value together, because a later leader would otherwise adopt the old value as the newest vote.',
  'new-ballot-wipes-votes':
    'An acceptor that promises a higher ballot discards the values it accepted in lower ones. It must keep and report them, because one of them may be chosen.',
  'same-ballots':
    'An acceptor treats 1.S1 and 1.S3 as the same ballot. It must compare the server too, or two leaders share one ballot.',
  'resurrect-cleared':
    'A server stores a late P2A or decision for a cleared slot. It must ignore it, because every server has applied that slot and none remembers what was chosen.',
  'amnesia-np':
    'After a restart, an acceptor has its accepted values but no promise. It must write the promise to disk before replying, because the new leader relies on it to reject every lower ballot.',
  'amnesia-vote':
    'After a restart, an acceptor has its promise but no accepted values. It must write them to disk before replying, so that the next leader learns of them.',
  'small-quorum':
    'A leader needs only half of the servers, rounded down: one of three. It must have more than half, because only then do any two quorums overlap.',
  'adopts-after-one-P1B':
    'A candidate becomes leader after one promise, even its own. It needs promises from a majority, or it may miss a chosen value.',
  'stale-promise':
    'A candidate counts a P1B for one of its earlier ballots. A promise counts only for its own ballot, because its report is out of date for any later one.',
  'old-promises-count':
    'A candidate in a new election still counts the promises for its previous ballot. It must start from zero, because those acceptors may have accepted other values since.',
  'count-replies':
    'A leader counts every reply, including a second one from the same server. It must count distinct servers, because the network may duplicate a reply.',
  'borrowed-ballot':
    'A candidate reuses the highest ballot it has seen, although that belongs to another server. It must pick a new ballot of its own, because a ballot has one leader and one value per slot.',
  'own-counter-only':
    'A candidate increments its own last ballot. It must go above every ballot it has seen, or acceptors that promised a higher one keep rejecting it.',
  'ballot-reused':
    'A restarted server has lost the ballots it has seen, including its own. It must remember the highest, because a reused ballot can carry two values.',
  'old-heartbeat':
    'A follower resets its timeout on a heartbeat of any ballot. Only the highest ballot it has seen may count, or a deposed leader prevents a dead one from being replaced.',
  'never-steps-down':
    'A leader that sees a higher ballot keeps leading, and announces the new leader’s decisions as its own. It must step down, or followers that accepted its command in that slot treat that command as decided. Clients still get replies, because they contact all servers.',
  're-election-at-once':
    'A follower starts an election at the first check without a message from the leader. It must wait for a second check, or one late heartbeat deposes a live leader.',
  'apply-over-holes':
    'A server applies a decided slot without knowing the decision of an earlier one. It must wait, because all servers must apply the same commands in the same order.',
  'any-vote-is-decided':
    'When the leader announces that a slot is decided, a follower uses its own accepted value regardless of the ballot. It may do so only for the leader’s ballot, because an older value may differ.',
};
