import type { BugDescriptions } from '../../shared/bug.ts';

export const BASIC_BUG_DESCRIPTIONS: BugDescriptions = {
  'no-promise-check':
    'An acceptor accepts every proposal. A correct acceptor rejects a ballot below its promise, because the higher ballot’s proposer picks its value without knowing of this vote.',
  'accept-keeps-np':
    'An acceptor stores the value but leaves its promise (n_p) unchanged. A correct acceptor raises the promise to that ballot, because an older accept could otherwise overwrite a chosen value.',
  'one-register':
    'An acceptor keeps a single ballot, so it reports its vote with the ballot of its promise. A correct acceptor reports the ballot in which it accepted, because an old vote could otherwise outrank the chosen value.',
  'hides-vote':
    'An acceptor keeps its vote, but its promises report none. A correct acceptor reports its vote with every promise, because that is how the next proposer learns of a value that may be chosen.',
  'promise-needed-to-accept':
    'An acceptor accepts only the exact ballot it promised. A correct acceptor also accepts a higher one, because a missed prepare would otherwise cost a vote. Safe, but slower.',
  'amnesia-np':
    'An acceptor loses its promise (n_p) when it restarts. A correct acceptor writes it to disk before it replies, because the proposer relies on it to reject every lower ballot.',
  'amnesia-vote':
    'An acceptor loses its vote when it restarts. A correct acceptor writes it to disk before it replies, because it may be the only one to tell the next proposer of a chosen value.',
  'keep-own-value':
    'A proposer proposes its own value regardless of what the promises report. A correct proposer adopts the reported value with the highest ballot, because that value may already be chosen.',
  'lowest-ballot-wins':
    'A proposer adopts the reported value with the lowest ballot. A correct proposer adopts the one with the highest, because if any value is already chosen, it is that one.',
  'first-reply-wins':
    'A proposer adopts the first value that a promise reports. A correct proposer adopts the one with the highest ballot in a majority of promises, because if any value is already chosen, it is that one.',
  'most-votes-wins':
    'A proposer adopts the value that most promises report. A correct proposer adopts the one with the highest ballot, because a chosen value may appear in only one of the promises.',
  'invented-value':
    'A proposer that is free to pick a value proposes “nil”, which was never passed to Start. A correct proposer proposes the value it was started with, because the servers must agree on a value that somebody asked for.',
  'small-quorum':
    'A proposer needs one server less than a majority in both phases: two of five, or one of three. A correct proposer needs more than half, because only then do any two quorums share a server.',
  'small-vote-quorum':
    'A proposer decides with one acceptance less than a majority. A correct proposer needs more than half, because a later majority could otherwise miss all its votes. With an even number of servers this does no harm: half of them meet every majority.',
  'skip-phase-1':
    'A proposer sends accept without collecting promises from other servers. A correct proposer first asks a majority, because it could otherwise overwrite a value that is already chosen.',
  'decides-alone':
    'A server decides its own value at once and tells the others. A correct server first needs promises and acceptances from a majority, because another server may be proposing a different value.',
  'majority-of-replies':
    'A proposer assumes that silent servers are dead and needs only a majority of the replies. A correct proposer needs a majority of all servers, because the silent ones may be alive and voting for another value.',
  'count-rejections':
    'A proposer counts every reply, including rejections. A correct proposer counts only promises and acceptances, because a server that rejects may help a higher ballot choose another value.',
  'count-replies':
    'A proposer counts messages, so a server counts twice if the network duplicates its reply. A correct proposer counts distinct servers, because fewer than a majority may share no server with another proposer’s quorum.',
  'same-value-is-chosen':
    'A proposer also counts acceptances of its value from earlier ballots. A correct proposer counts only its current ballot, because a ballot in between may hold another value, which a later proposer would adopt.',
  'stale-promise':
    'A proposer counts a promise for its earlier ballot. A correct proposer counts only replies to its current ballot, because the acceptor may have accepted another value since it replied.',
  'stale-vote':
    'A proposer counts an acceptance of its earlier ballot. A correct proposer counts only replies to its current ballot, because the acceptor may have accepted another value since it replied.',
  'same-ballots':
    'Ballots are plain round numbers (shown as 1.S1, 2.S1, … for all servers), and an equal ballot is promised again. In Paxos each ballot belongs to one server, because two proposers could otherwise get two values chosen in it.',
  'ballot-reused':
    'A proposer ignores the promise on its own disk, so after a restart it reuses its old ballots. A correct proposer picks a higher ballot, because old replies could otherwise give one ballot a second value.',
  'own-counter-only':
    'A proposer increments its own last ballot regardless of what the rejections report. A correct proposer jumps above the highest promise it has seen, because any lower ballot is rejected again. Safe, but it wastes rounds.',
  'asks-twice':
    'A proposer sends every accept twice, in case one is lost. A correct proposer sends each request once per round, because the next round makes up for a loss and a copy only adds traffic.',
  'no-back-off':
    'A proposer always retries after the same short timeout. A correct proposer uses a random backoff that grows with each round, so that duels end. Safe, but it may never decide.',
  'retry-only-when-refused':
    'A proposer starts a new round only when rejections rule out a majority. A correct proposer also retries after a timeout, because silent servers may be dead.',
  'gives-up':
    'A proposer gives up when its round fails. A correct proposer keeps retrying until the instance is decided, because nobody else may ever propose there.',
  'self-by-network':
    'A server sends its replies and accepts to itself over the network, so a deaf server never receives them. A correct server calls its own acceptor and learner directly, because a network fault must not cost it its own vote.',
  'one-promise-for-all':
    'An acceptor applies a promise in one instance to every other instance that it has a record of. A correct acceptor keeps a separate promise for each, because a prepare in one instance would otherwise preempt the rounds in others.',
  'new-ballot-reopens':
    'A server that receives a prepare forgets the decision for that instance. A correct server keeps it, because its application may already have acted on it.',
  'max-from-own-starts':
    'Max is the highest instance that this server has started. A correct server also counts instances that it has heard of from others, because the application relies on Max to see how far the log reaches.',
  'forget-at-own-Done':
    'A server discards its records as soon as its own application calls Done. A correct server waits for every server’s Done, because one that missed the decision could otherwise get another value chosen.',
  'min-over-heard':
    'Min follows the lowest Done among the servers that have reported one. A correct server treats a silent server as done with nothing, because that server may still need the others’ records to catch up.',
  'done-starts-at-0':
    'The table of Done values starts at 0, so instance 0 is forgotten before it exists. A correct server starts it at “none”, because a Done of 0 says that a server no longer needs instance 0.',
  'min-without-plus-one':
    'Min is the lowest Done, so one extra instance always stays in memory. The correct Min is the lowest Done plus one, because every server has finished with that instance too.',
  'done-not-monotone':
    'The most recent Done value wins, so Min can decrease. A correct server keeps the highest, because an instance that has been discarded cannot be brought back.',
  'old-messages-resurrect':
    'A message about a forgotten instance creates a new record for it. A correct handler first compares the instance with Min, because a new record has none of the old promises and votes.',
  'max-from-live-records':
    'Max is the highest record in memory, so it drops when records are forgotten. A correct server remembers the highest instance it has ever seen, because the application would otherwise take a used instance for a free one.',
  'serial-instances':
    'A proposer waits until all lower instances are decided. In Paxos, instances may be decided in any order, because one without a proposer would otherwise block all later ones.',
  'done-only-in-decided':
    'A server sends its Done only in the decided messages of its own proposals, so a server that never proposes never reports it. A correct server piggybacks it on every message, including replies, because Min cannot advance without every server’s Done.',
};
