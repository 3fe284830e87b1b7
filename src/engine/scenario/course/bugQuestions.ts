/**
 * Maps a bug id to the clause that completes the question "What if …?". It covers the bugs that the
 * course demonstrates or links to.
 */
const CONDITIONS: Readonly<Record<string, string>> = {
  'accept-keeps-np': 'accepting did not raise the promise',
  'amnesia-np': 'the promise were not saved to disk',
  'amnesia-vote': 'the vote were not saved to disk',
  'answers-kept-for-ever': 'every reply were cached forever',
  'any-vote-is-decided': 'a follower trusted its vote from an older ballot',
  'append-twice': 'every request were treated as new',
  'apply-below-min-only': 'only instances below Min were applied',
  'apply-over-holes': 'holes were skipped',
  'ballot-reused': 'a restarted proposer reused its ballots',
  'clear-at-majority': 'a majority were enough to clear',
  'count-rejections': 'a rejection counted as a yes',
  'count-replies': 'duplicate replies counted twice',
  'decided-is-mine': 'a server assumed that its operation won',
  'decides-alone': 'each server decided alone',
  'done-before-applied': 'Done were called before applying',
  'filter-on-arrival-only': 'duplicates were filtered only on arrival',
  'forget-at-own-Done': 'a server forgot what it alone is done with',
  'gives-up': 'the proposer gave up after one round',
  'hides-vote': 'an acceptor lied about its vote',
  'holes-left-open': 'a new leader left holes open',
  'holes-never-filled': 'holes were never filled',
  'ignore-P1B': 'a new leader ignored reported values',
  'keep-own-value': 'the proposer kept its own value',
  'late-rejections': 'a reply did not say yes or no',
  'lease-never-ends': 'a server’s permission to answer reads never expired',
  'local-read': 'a server answered a Get from its own store',
  'lower-ballot-accepted': 'an acceptor accepted any ballot',
  'lowest-ballot-wins': 'the lowest ballot won',
  'majority-of-replies': 'only the servers that reply counted',
  'merge-without-ballots': 'logs were merged without comparing ballots',
  'min-over-answers': 'garbage collection ignored silent servers',
  'min-without-plus-one': 'Min were off by one',
  'most-votes-wins': 'the most frequent value won',
  'no-back-off': 'proposers never waited longer to retry',
  'no-clear-bound': 'cleared slots looked like holes',
  'no-promise-check': 'an acceptor ignored its promise',
  'no-retransmission': 'accepts were never resent',
  'no-scout-for-new-acceptors': 'a leader sent no scout to new acceptors',
  'no-window': 'a new configuration took effect at once',
  'noted-when-proposing': 'an operation were marked done when proposed',
  'old-votes-count': 'votes in an older ballot counted',
  'one-promise-for-all': 'one promise covered all instances',
  'own-counter-only': 'the proposer ignored the ballot in a rejection',
  'P1A-not-resent': 'prepares were never resent',
  'real-filler': 'a real operation filled the hole',
  'reply-before-prefix': 'a server replied before applying earlier instances',
  'same-ballots': 'servers shared their ballots',
  'same-value-is-chosen': 'votes added up across ballots',
  'serial-instances': 'instances ran one at a time',
  'skip-phase-1': 'the proposer skipped phase 1',
  'slot-in-not-moved': 'new commands overwrote recovered slots',
  'small-quorum': 'a quorum were less than a majority',
  'stale-promise': 'a promise for an older ballot counted',
};

/**
 * Returns a "What if …?" question that names the bug. The course shows this instead of the bug's
 * title, which could be mistaken for a rule of Paxos.
 */
export const getBugQuestion = (id: string, title: string): string =>
  CONDITIONS[id] ? `What if ${CONDITIONS[id]}?` : `What if we tried “${title}”?`;
