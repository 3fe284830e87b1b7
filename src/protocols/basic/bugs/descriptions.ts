import type { BugDescriptions } from '../../shared/bug';

export const BASIC_BUG_DESCRIPTIONS: BugDescriptions = {
  'no-promise-check': {
    summary:
      'An acceptor accepts every proposal. A correct acceptor rejects a ballot below its promise, because the higher ballot’s proposer picks its value without knowing of this vote.',
    hint: 'Let a second proposer finish phase 1 while the first one’s accept is still in flight.',
  },
  'accept-keeps-np': {
    summary:
      'An acceptor stores the value but leaves its promise (n_p) unchanged. A correct acceptor raises the promise to that ballot, because an older accept could otherwise overwrite a chosen value.',
    hint: 'Let an acceptor accept without having seen the prepare, then deliver an older accept to it.',
  },
  'one-register': {
    summary:
      'An acceptor keeps a single ballot, so it reports its vote with the ballot of its promise. A correct acceptor reports the ballot in which it accepted, because an old vote could otherwise outrank the chosen value.',
    hint: 'Let an acceptor with an old accepted value make another promise before a proposer asks for that value.',
  },
  'hides-vote': {
    summary:
      'An acceptor keeps its vote, but its promises report none. A correct acceptor reports its vote with every promise, because that is how the next proposer learns of a value that may be chosen.',
    hint: 'Get a value chosen by two servers, then let the third propose another.',
  },
  'promise-needed-to-accept': {
    summary:
      'An acceptor accepts only the exact ballot it promised. A correct acceptor also accepts a higher one, because a missed prepare would otherwise cost a vote. Safe, but slower.',
    hint: 'Drop one prepare, then drop the acceptance from the server that received the other.',
  },
  'amnesia-np': {
    summary:
      'An acceptor loses its promise (n_p) when it restarts. A correct acceptor writes it to disk before it replies, because the proposer relies on it to reject every lower ballot.',
    hint: 'Restart the acceptor that two proposers share, after its promise and before the older accept arrives.',
  },
  'amnesia-vote': {
    summary:
      'An acceptor loses its vote when it restarts. A correct acceptor writes it to disk before it replies, because it may be the only one to tell the next proposer of a chosen value.',
    hint: 'Get a value chosen by two servers, then restart the one that the next proposer contacts.',
  },
  'keep-own-value': {
    summary:
      'A proposer proposes its own value regardless of what the promises report. A correct proposer adopts the reported value with the highest ballot, because that value may already be chosen.',
    hint: 'Get a value chosen, then let another server propose a different one.',
  },
  'lowest-ballot-wins': {
    summary:
      'A proposer adopts the reported value with the lowest ballot. A correct proposer adopts the one with the highest, because if any value is already chosen, it is that one.',
    hint: 'Leave an old accepted value on one server, get another value chosen at a higher ballot, and let a proposer hear both.',
  },
  'first-reply-wins': {
    summary:
      'A proposer adopts the first value that a promise reports. A correct proposer adopts the one with the highest ballot in a majority of promises, because if any value is already chosen, it is that one.',
    hint: 'Leave an old accepted value on one server, get another value chosen, and let the old one be reported first.',
  },
  'most-votes-wins': {
    summary:
      'A proposer adopts the value that most promises report. A correct proposer adopts the one with the highest ballot, because a chosen value may appear in only one of the promises.',
    hint: 'With five servers, collect promises from two that accepted an old value and one from the majority that chose another.',
  },
  'invented-value': {
    summary:
      'A proposer that is free to pick a value proposes “nil”, which was never passed to Start. A correct proposer proposes the value it was started with, because the servers must agree on a value that somebody asked for.',
    hint: 'Start an instance in which nothing has been accepted.',
  },
  'small-quorum': {
    summary:
      'A proposer needs one server less than a majority in both phases: two of five, or one of three. A correct proposer needs more than half, because only then do any two quorums share a server.',
    hint: 'Let two proposers work with disjoint sets of servers.',
  },
  'small-vote-quorum': {
    summary:
      'A proposer decides with one acceptance less than a majority. A correct proposer needs more than half, because a later majority could otherwise miss all its votes. With an even number of servers this does no harm: half of them meet every majority.',
    hint: 'Hold the accepts: the proposer decides with only its own acceptance.',
  },
  'skip-phase-1': {
    summary:
      'A proposer sends accept without collecting promises from other servers. A correct proposer first asks a majority, because it could otherwise overwrite a value that is already chosen.',
    hint: 'Get a value chosen, then propose another from the server that missed it.',
  },
  'decides-alone': {
    summary:
      'A server decides its own value at once and tells the others. A correct server first needs promises and acceptances from a majority, because another server may be proposing a different value.',
    hint: 'Propose different values at two servers before either hears from the other.',
  },
  'majority-of-replies': {
    summary:
      'A proposer assumes that silent servers are dead and needs only a majority of the replies. A correct proposer needs a majority of all servers, because the silent ones may be alive and voting for another value.',
    hint: 'Partition five servers into two and three, and propose on both sides.',
  },
  'count-rejections': {
    summary:
      'A proposer counts every reply, including rejections. A correct proposer counts only promises and acceptances, because a server that rejects may help a higher ballot choose another value.',
    hint: 'Let a second proposer’s prepare reach an acceptor before the first one’s accept does.',
  },
  'count-replies': {
    summary:
      'A proposer counts messages, so a server counts twice if the network duplicates its reply. A correct proposer counts distinct servers, because fewer than a majority may share no server with another proposer’s quorum.',
    hint: 'Duplicate a reply. Use five servers, because with three, one reply already completes a majority.',
  },
  'same-value-is-chosen': {
    summary:
      'A proposer also counts acceptances of its value from earlier ballots. A correct proposer counts only its current ballot, because a ballot in between may hold another value, which a later proposer would adopt.',
    hint: 'Leave A accepted at an old ballot and B at a newer one, then get A proposed again.',
  },
  'stale-promise': {
    summary:
      'A proposer counts a promise for its earlier ballot. A correct proposer counts only replies to its current ballot, because the acceptor may have accepted another value since it replied.',
    hint: 'Hold a promise, let another server get a value chosen, retry, and release the promise.',
  },
  'stale-vote': {
    summary:
      'A proposer counts an acceptance of its earlier ballot. A correct proposer counts only replies to its current ballot, because the acceptor may have accepted another value since it replied.',
    hint: 'Hold an acceptance, retry, and release it once the next phase 2 has begun.',
  },
  'same-ballots': {
    summary:
      'Ballots are plain round numbers (shown as 1.S1, 2.S1, … for all servers), and an equal ballot is promised again. In Paxos each ballot belongs to one server, because two proposers could otherwise get two values chosen in it.',
    hint: 'Start two proposers before either hears from the other.',
  },
  'ballot-reused': {
    summary:
      'A proposer ignores the promise on its own disk, so after a restart it reuses its old ballots. A correct proposer picks a higher ballot, because old replies could otherwise give one ballot a second value.',
    hint: 'Duplicate the promises, restart the proposer with another value, and deliver the duplicates.',
  },
  'own-counter-only': {
    summary:
      'A proposer increments its own last ballot regardless of what the rejections report. A correct proposer jumps above the highest promise it has seen, because any lower ballot is rejected again. Safe, but it wastes rounds.',
    hint: 'Let one server go through many rounds first, then start another.',
  },
  'asks-twice': {
    summary:
      'A proposer sends every accept twice, in case one is lost. A correct proposer sends each request once per round, because the next round makes up for a loss and a copy only adds traffic.',
    hint: 'Start one instance and count the accepts.',
  },
  'no-back-off': {
    summary:
      'A proposer always retries after the same short timeout. A correct proposer uses a random backoff that grows with each round, so that duels end. Safe, but it may never decide.',
    hint: 'Make messages slower than the retry timeout, and let two servers propose.',
  },
  'retry-only-when-refused': {
    summary:
      'A proposer starts a new round only when rejections rule out a majority. A correct proposer also retries after a timeout, because silent servers may be dead.',
    hint: 'Kill two of five servers, and let one of the others reject: the round neither succeeds nor fails.',
  },
  'gives-up': {
    summary:
      'A proposer gives up when its round fails. A correct proposer keeps retrying until the instance is decided, because nobody else may ever propose there.',
    hint: 'Propose in a minority, then heal the partition.',
  },
  'self-by-network': {
    summary:
      'A server sends its replies and accepts to itself over the network, so a deaf server never receives them. A correct server calls its own acceptor and learner directly, because a network fault must not cost it its own vote.',
    hint: 'With three servers, kill one and make the proposer deaf.',
  },
  'one-promise-for-all': {
    summary:
      'An acceptor applies a promise in one instance to every other instance that it has a record of. A correct acceptor keeps a separate promise for each, because a prepare in one instance would otherwise preempt the rounds in others.',
    hint: 'Have two instances in progress, and let another server prepare a high ballot in one of them.',
  },
  'new-ballot-reopens': {
    summary:
      'A server that receives a prepare forgets the decision for that instance. A correct server keeps it, because its application may already have acted on it.',
    hint: 'Get a value decided, then propose in that instance from a server that missed it.',
  },
  'max-from-own-starts': {
    summary:
      'Max is the highest instance that this server has started. A correct server also counts instances that it has heard of from others, because the application relies on Max to see how far the log reaches.',
    hint: 'Start instance 3 at one server, and look at Max at another.',
  },
  'forget-at-own-Done': {
    summary:
      'A server discards its records as soon as its own application calls Done. A correct server waits for every server’s Done, because one that missed the decision could otherwise get another value chosen.',
    hint: 'Decide a value while one server is cut off, call Done at the others, and let that server propose in the same instance.',
  },
  'min-over-heard': {
    summary:
      'Min follows the lowest Done among the servers that have reported one. A correct server treats a silent server as done with nothing, because that server may still need the others’ records to catch up.',
    hint: 'Cut one server off while the others call Done.',
  },
  'done-starts-at-0': {
    summary:
      'The table of Done values starts at 0, so instance 0 is garbage-collected before it exists. A correct server starts it at “none”, because a Done of 0 says that a server no longer needs instance 0.',
    hint: 'Start instance 0, then call Done(1) at any server.',
  },
  'min-without-plus-one': {
    summary:
      'Min is the lowest Done, so one extra instance always stays in memory. The correct Min is the lowest Done plus one, because every server has finished with that instance too.',
    hint: 'Call Done(0) on all servers and look at Min.',
  },
  'done-not-monotone': {
    summary:
      'The most recent Done value wins, so Min can decrease. A correct server keeps the highest, because an instance that has been discarded cannot be brought back.',
    hint: 'Call Done(1) and then Done(0).',
  },
  'old-messages-resurrect': {
    summary:
      'A message about a garbage-collected instance creates a new record for it. A correct handler first compares the instance with Min, because a new record has none of the old promises and votes.',
    hint: 'Hold an accept, call Done for its instance on all servers, and release it.',
  },
  'max-from-live-records': {
    summary:
      'Max is the highest record in memory, so it drops when records are garbage-collected. A correct server remembers the highest instance it has ever seen, because the application would otherwise take a used instance for a free one.',
    hint: 'Call Done for every instance on all servers, and look at Max.',
  },
  'serial-instances': {
    summary:
      'A proposer waits until all lower instances are decided. In Paxos, instances may be decided in any order, because one without a proposer would otherwise block all later ones.',
    hint: 'Start instance 7 and nothing below it.',
  },
  'done-only-in-decided': {
    summary:
      'A server sends its Done only in the decided messages of its own proposals, so a server that never proposes never reports it. A correct server piggybacks it on every message, including replies, because Min cannot advance without every server’s Done.',
    hint: 'Let one server propose everything, and call Done on all servers.',
  },
};
