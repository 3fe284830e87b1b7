import type { BugDescriptions } from '../../../paxos/bug';

export const BASIC_BUG_DESCRIPTIONS: BugDescriptions = {
  'no-promise-check': {
    summary:
      'An acceptor accepts whatever it is asked to; the right one refuses an accept(n) below the n_p it has promised.',
    hint: 'Let a second proposer pass its phase 1 while the first one’s accept is still in flight.',
  },
  'accept-keeps-np': {
    summary:
      'An acceptor stores the vote and leaves n_p as it was; the right one raises n_p to n, for a vote at n is a promise too.',
    hint: 'Let an acceptor vote without having seen the prepare, then bring it an older accept.',
  },
  'one-register': {
    summary:
      'An acceptor has a single number and reports its vote under n_p; the right one reports it under n_a, the ballot it voted in.',
    hint: 'Let an acceptor with an old vote promise once more before it is asked for its vote.',
  },
  'promise-needed-to-accept': {
    summary:
      'An acceptor accepts only the very ballot it promised; the right one accepts any n ≥ n_p, also when it missed the prepare. Safe, but slower.',
    hint: 'Lose one prepare, and then the vote of the server that got it.',
  },
  'amnesia-np': {
    summary:
      'A restarted acceptor has forgotten n_p; the right one wrote it to its disk before it answered.',
    hint: 'Restart the acceptor that two proposers share, between its promise and the older accept.',
  },
  'amnesia-vote': {
    summary:
      'A restarted acceptor has forgotten n_a and v_a; the right one wrote them to its disk before it answered.',
    hint: 'Have a value chosen by two, restart the one of them that the next proposer asks.',
  },
  'keep-own-value': {
    summary:
      'A proposer asks for its own value whatever the promises report; the right one takes over the reported vote with the highest ballot.',
    hint: 'Have a value chosen, then let another server start with a value of its own.',
  },
  'lowest-ballot-wins': {
    summary:
      'A proposer takes over the reported vote with the lowest ballot; the right one takes the highest.',
    hint: 'Leave one old vote behind, have another value chosen above it, and ask both kinds of acceptors.',
  },
  'first-reply-wins': {
    summary:
      'A proposer takes over the first vote that a promise reports; the right one waits for a majority of promises and takes the highest ballot.',
    hint: 'As with the lowest ballot: the old vote must be the first one reported.',
  },
  'most-votes-wins': {
    summary:
      'A proposer takes over the value that most promises report; the right one takes the one with the highest ballot, however few report it.',
    hint: 'Five servers: two with an old vote, and one of the majority that chose another value.',
  },
  'invented-value': {
    summary:
      'A proposer that is free to choose asks for “nil”, a value that nobody gave to Start; the right one asks for the value it was started with.',
    hint: 'Start an instance in which nobody has voted.',
  },
  'small-quorum': {
    summary:
      'A proposer is content with one server less than a majority, in both phases: two of five, one of three; the right one needs more than half.',
    hint: 'Let two proposers work with servers that have nothing in common.',
  },
  'small-vote-quorum': {
    summary:
      'A proposer decides with one vote less than a majority; the right one needs votes of more than half in phase 2 as well.',
    hint: 'Hold the accepts: the proposer’s own vote is enough for it.',
  },
  'skip-phase-1': {
    summary:
      'A proposer sends accept without asking other servers for promises; the right one first learns from a majority what may be chosen.',
    hint: 'Get a value chosen, then propose another from the server that missed it.',
  },
  'decides-alone': {
    summary:
      'A server decides its own value at once and tells the others; the right one first needs promises and votes from a majority.',
    hint: 'Propose different values at two servers before either hears from the other.',
  },
  'majority-of-replies': {
    summary:
      'A proposer takes silent servers for dead and counts a majority of the answers; the right one needs a majority of all servers.',
    hint: 'Part five servers into two and three, and start on both sides.',
  },
  'count-rejections': {
    summary:
      'A proposer counts every reply it gets, refusals too; the right one counts only promises in phase 1 and only votes in phase 2.',
    hint: 'Let a second proposer’s prepare reach an acceptor before the first one’s accept does.',
  },
  'count-replies': {
    summary:
      'A proposer counts messages, so that one server counts twice when the network repeats its reply; the right one counts different servers.',
    hint: 'Duplicate a reply. With three servers the own one counts as well, so use five.',
  },
  'same-value-is-chosen': {
    summary:
      'A proposer also counts votes for its value from earlier ballots; the right one counts only votes for its present ballot: chosen means one ballot and one value.',
    hint: 'Leave an old vote for A behind, a newer one for B, and let A be proposed once more.',
  },
  'stale-promise': {
    summary:
      'A proposer counts a promise for its earlier ballot; the right one counts only answers to its present ballot.',
    hint: 'Hold a promise, let somebody else have a value chosen, retry, and release the promise.',
  },
  'stale-vote': {
    summary:
      'A proposer counts a vote for its earlier ballot; the right one counts only answers to its present ballot.',
    hint: 'Hold an acceptance, retry, and release it once the next phase 2 has begun.',
  },
  'same-ballots': {
    summary:
      'Ballots are bare round numbers (written 1.S1, 2.S1, … for everybody) and an equal one is promised again; right ballots belong to one server, and only a higher one is promised.',
    hint: 'Start two proposers before either hears of the other.',
  },
  'ballot-reused': {
    summary:
      'A proposer does not look at n_p on its own disk, so that after a restart it uses its old ballots again; the right one goes above n_p.',
    hint: 'Duplicate promises, restart the proposer with another value, and deliver the duplicates.',
  },
  'own-counter-only': {
    summary:
      'A proposer adds one to its own last ballot whatever its refusals say; the right one jumps above the highest n_p it was told. Safe, but it wastes rounds.',
    hint: 'Let one server run through many rounds first, then start another.',
  },
  'asks-twice': {
    summary:
      'A proposer asks each server twice for its vote, to be on the safe side; the right one asks once to promise and once to accept, and begins a new round when answers are missing.',
    hint: 'Start one instance and count the accepts.',
  },
  'no-back-off': {
    summary:
      'A proposer tries again after the same short time, for ever; the right one waits longer after each round, by chance, so that duels end. Safe, but it may never decide.',
    hint: 'Make messages slower than the retry time-out, and let two servers propose.',
  },
  'retry-only-when-refused': {
    summary:
      'A proposer begins a new round only once so many refused that no majority is left; the right one also times out, for silent servers may be dead.',
    hint: 'Five servers, two of them dead: one refusal and two promises are neither.',
  },
  'gives-up': {
    summary:
      'A proposer gives up when its round fails; the right one goes on, round after round, until the instance is decided.',
    hint: 'Start in a minority, then heal the partition.',
  },
  'self-by-network': {
    summary:
      'A server answers itself, and asks itself for a vote, over the network, from which a deaf server gets nothing; the right one calls its own acceptor and learner as functions.',
    hint: 'Three servers: one dead, and the proposer deaf.',
  },
  'one-promise-for-all': {
    summary:
      'What an acceptor promises in one instance it promises in every other one that it has a record of; the right one has an n_p for each instance, and a message about one changes nothing in another.',
    hint: 'Have two instances in flight, and let somebody prepare a high ballot in one of them.',
  },
  'new-ballot-reopens': {
    summary:
      'A server that is asked to promise in an instance forgets what was decided there, as if all began anew; the right one still knows it, for a decision is final.',
    hint: 'Have a value decided, then let somebody propose there who has not heard of it.',
  },
  'max-from-own-starts': {
    summary:
      'Max is the highest instance that this server itself has started; the right one also counts those that it heard of from others.',
    hint: 'Start instance 3 at one server, and look at Max at another one.',
  },
  'forget-at-own-Done': {
    summary:
      'A server drops its records as soon as its own application is done; the right one waits until every server is, dead and silent ones too.',
    hint: 'Decide something while one server is away, call Done at the others, and let it propose there.',
  },
  'min-over-heard': {
    summary:
      'Min follows the least Done among the servers that were heard of; the right one counts a silent server as not done with anything.',
    hint: 'Keep one server away while the others say Done.',
  },
  'done-starts-at-0': {
    summary:
      'The table of Dones begins with 0, so that instance 0 is forgotten before it exists; the right one begins with -1.',
    hint: 'Start instance 0, then call Done(1) somewhere.',
  },
  'min-without-plus-one': {
    summary:
      'Min is the least Done, so that one instance too many is kept for ever; the right Min is one more than the least Done.',
    hint: 'Call Done(0) everywhere and look at Min.',
  },
  'done-not-monotone': {
    summary:
      'The last Done that is called or heard counts, so that Min can go back; the right one keeps the highest.',
    hint: 'Call Done(1) and then Done(0).',
  },
  'old-messages-resurrect': {
    summary:
      'A message about a forgotten instance makes a fresh record of it; the right handler first compares the instance with Min.',
    hint: 'Hold an accept, let everybody be done with its instance, and release it.',
  },
  'max-from-live-records': {
    summary:
      'Max is the highest record in memory, and sinks when records are forgotten; the right one remembers the highest instance ever heard of.',
    hint: 'Let everybody be done with everything, and look at Max.',
  },
  'serial-instances': {
    summary:
      'A proposer keeps silent until all lower instances are decided; right instances are independent and may be decided in any order.',
    hint: 'Start instance 7 and nothing below it.',
  },
  'done-only-in-decided': {
    summary:
      'A server tells its Done only in decided messages of its own proposals, so that one which proposes nothing never tells it; the right one writes it on every message, replies too.',
    hint: 'Let one server propose everything, and call Done everywhere.',
  },
};
