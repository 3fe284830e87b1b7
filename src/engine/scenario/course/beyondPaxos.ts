import type { CoursePart, SlideText } from './types.ts';

const TWO_PHASE_COMMIT: readonly SlideText[] = [
  {
    heading: 'Two-phase commit has a veto',
    figure: 'veto',
    values: ['commit', 'abort'],
    text: '**Two-phase commit** has a veto. A coordinator, S1, asks every server for its vote. S3 says no, so all of them **abort**.',
    notes:
      'The first phase collects the votes, and the second announces the outcome. The coordinator commits only if every vote is yes: a majority is not enough.\n\nSee Gray and Lamport, Consensus on Transaction Commit, section 3.',
  },
  {
    heading: 'A yes is binding',
    figure: 'yes-votes',
    text: 'This time all vote yes. A yes is binding: each server **locks** its data against other transactions until it hears the outcome.',
    notes:
      'A server writes its yes to disk first. It may no longer give up on its own, because S1 may already have counted that yes and committed.\n\nBefore you go on, ask what S2 and S3 can do if S1 crashes now. They are a majority, and can reach each other.',
  },
  {
    heading: 'Two-phase commit blocks',
    figure: 'blocked',
    text: 'S1 crashes, and its messages are lost. Two-phase commit stays safe: S2 and S3 never guess. But they **block** until S1 returns.',
    notes:
      'To S2 and S3, this looks the same as a run in which S1 timed out and decided abort, so either guess could be wrong. Their locks hold up other transactions too.\n\nS1’s decision is on its disk, and only the messages are lost.',
  },
];

const RAFT_LOG: SlideText = {
  heading: 'A Raft log beside a Paxos log',
  figure: 'raft-log',
  text: '**Topic 2: Raft**, another consensus algorithm. It calls a ballot a **term**. A Paxos log may have a gap, but a Raft log never does.',
  notes:
    'A Raft follower refuses an entry unless it has the one before it. In the Raft log, S1 led term 1 and was cut off before it could replicate X and Y. S2 then led term 2, and committed Z.\n\nSee Ongaro and Ousterhout, 2014, section 5.3.',
};

const RAFT_ELECTION: SlideText = {
  heading: 'An election in Raft',
  figure: 'raft-election',
  values: ['W', 'X', 'Y', 'Z'],
  text: 'Now an election in Raft. S1’s log is longer, but ends in an older term, so S3 says no. Rightly so: S1 lacks the chosen **Z**.',
  notes:
    'A Raft leader fetches nothing from its voters, so S1 would overwrite Z. Every majority includes a server that holds Z, and that server refuses to elect S1.\n\nS1 asks in a new term, 3, but what counts here is the term of its last entry (section 5.4.1). Only S3 can win now, and it then replaces S1’s X and Y. Both algorithms rely on the overlap of two majorities.',
};

const SAME_HISTORY: SlideText = {
  heading: 'The same history in Raft',
  figure: 'raft-same-history',
  values: ['W', 'X', 'Y'],
  text: 'The same messages in **Raft**, which calls a ballot a **term**. S2 lacks **X**, so it refuses **Y**: a Raft log never has a gap.',
  notes:
    'A Raft follower takes an entry only if it has the one before it, so the leader has to send X again first. A majority took W from the current leader: Paxos calls it chosen, and Raft committed.\n\nSee Ongaro and Ousterhout, 2014, section 5.3.',
};

const SAME_ELECTION: SlideText = {
  heading: 'The same election in Raft',
  figure: 'raft-same-election',
  values: ['W', 'X', 'Y'],
  text: 'The same election in Raft. S2 refuses its vote, because S3’s log is behind its own. Only a server that holds **W** can win.',
  notes:
    'Every majority includes a server that holds W, and that server votes only for a log as up to date as its own. So S2 will win instead, with S3’s vote, and then send W to S3.\n\nSee section 5.4.1. Both algorithms rely on the overlap of two majorities.',
};

const SNAPSHOTS: readonly SlideText[] = [
  {
    heading: 'A snapshot replaces the log',
    figure: 'snapshot',
    text: '**Topic 4: long logs.** DSLabs keeps slots 1–3 for the crashed S3. Real systems keep only their result, a **snapshot** of the state.',
    notes:
      'Three writes to k leave one value, so the snapshot is smaller than the log. Each server takes its own, of slots that it has applied. It must include the duplicate table of lesson 7.\n\nSee Ongaro and Ousterhout, section 7.',
  },
  {
    heading: 'State transfer',
    figure: 'state-transfer',
    text: 'S3 returns and needs slot 1, which is gone. S1 sends the snapshot instead, and then the rest of the log. This is **state transfer**.',
    notes:
      'The snapshot names the last slot that it covers, so S3 knows where the log goes on. Raft calls this message InstallSnapshot. A crashed server no longer holds up garbage collection.',
  },
];

const RAFT: SlideText = {
  heading: 'Raft takes over differently',
  text: `Both have a leader and majorities. Raft’s terms play the part of ballots.

## Multi-Paxos
- Any server can lead.
- The new leader fetches old commands from promises.
- It fills gaps with no-ops.

## Raft
- Only an up-to-date server can lead: logs are compared by the term of their last entry, and then by length.
- The new leader already has every committed command.
- Its log has no gaps.`,
  notes:
    'Committed is Raft’s word for chosen, with one difference. An entry keeps its original term, so a majority that holds an entry of an older term does not yet commit it. A later entry of the leader’s own term does.\n\nSee Ongaro and Ousterhout, 2014, section 5.4.2. A Raft server refuses to vote for a candidate whose log is less up to date than its own. So Paxos repairs a leader’s log after the election, and Raft elects a leader whose log needs no repair.',
};

const FLP: SlideText = {
  heading: 'FLP and timeouts',
  text: `Fischer, Lynch and Paterson (FLP) proved a limit. If delays have no bound and even one server may crash, every safe, deterministic consensus algorithm has a run that never decides.

- Paxos and Raft are safe whatever the timing.
- They use timeouts to guess who has crashed. A wrong guess costs only time.
- They make progress once a majority and one leader communicate quickly enough for long enough.`,
  notes:
    'The result, from 1985, holds even if every message is eventually delivered. It says that such a run exists, not that it is likely: random timeouts make a long one rare.',
};

const BYZANTINE: SlideText = {
  heading: 'Tolerating servers that lie',
  text: `**PBFT**, Practical Byzantine Fault Tolerance, is a consensus algorithm that survives lies.

## Paxos
- To survive *f* **crashes**: 2*f* + 1 servers, and quorums of *f* + 1.
- Two quorums may share only one server, and it could lie.
- Servers believe the leader.

## PBFT
- To survive *f* **liars**: 3*f* + 1 servers, and quorums of 2*f* + 1.
- Two quorums share at least *f* + 1 servers, so one of those is honest.
- Servers compare what the leader told them.`,
  notes:
    'For one liar, that is four servers and quorums of three. With unbounded delays, no algorithm can do with fewer servers. PBFT also authenticates messages.\n\nSee Castro and Liskov, 1999.',
};

const BYZANTINE_QUORUMS: SlideText = {
  heading: 'Quorums that survive a liar',
  figure: 'byzantine-quorums',
  values: ['apple', 'banana'],
  text: '**PBFT** survives one liar with four servers and quorums of three. Two quorums share two servers, and the honest one votes only once.',
  notes:
    'For f liars, Practical Byzantine Fault Tolerance needs 3f + 1 servers and quorums of 2f + 1. Here the liar led S1 and S3 to different values. Banana’s quorum lacks the vote of the honest S4.\n\nPaxos needs only 2f + 1 servers for f crashes. PBFT’s servers also compare what the leader told them. With unbounded delays, no algorithm can do with fewer servers. PBFT also authenticates messages. See Castro and Liskov, 1999.',
};

export const BEYOND_PAXOS: CoursePart = {
  title: 'Beyond Paxos',
  playlist: 'beyond-paxos-2',
  lessons: [
    {
      title: 'Paxos and its neighbours',
      summary:
        'How does Paxos relate to transactions and Raft, and what about delays, long logs and lies?',
      scenarios: [
        'course/14-neighbours',
        'course/14-neighbours-commit',
        'course/14-neighbours-exercise',
        'course/14-one-history',
        'course/14-lagging-candidate',
        'course/14-slow-leader',
        'course/14-neighbours-byzantine',
      ],
      formerly: [
        {
          scenarios: [
            'course/14-neighbours',
            'course/14-neighbours-blocking',
            'course/14-neighbours-commit',
            'course/14-neighbours-raft',
            'course/14-neighbours-flp',
            'course/14-neighbours-snapshots',
            'course/14-neighbours-byzantine',
            'course/14-neighbours-exercise',
          ],
          textAfter: {
            'course/14-neighbours-raft': RAFT,
            'course/14-neighbours-flp': FLP,
            'course/14-neighbours-byzantine': BYZANTINE,
          },
        },
        {
          scenarios: [
            'course/14-neighbours',
            'course/14-neighbours-commit',
            'course/14-any-server-leads',
            'course/14-neighbours-flp',
            'course/14-neighbours-byzantine',
            'course/14-neighbours-exercise',
          ],
          textAfter: {
            'course/14-neighbours': TWO_PHASE_COMMIT,
            'course/14-neighbours-commit': RAFT_LOG,
            'course/14-any-server-leads': [RAFT_ELECTION, RAFT],
            'course/14-neighbours-flp': [FLP, ...SNAPSHOTS],
            'course/14-neighbours-byzantine': BYZANTINE,
          },
        },
      ],
      textAfter: {
        'course/14-neighbours': TWO_PHASE_COMMIT,
        'course/14-one-history': SAME_HISTORY,
        'course/14-lagging-candidate': [SAME_ELECTION, RAFT],
        'course/14-slow-leader': [FLP, ...SNAPSHOTS],
        'course/14-neighbours-byzantine': BYZANTINE_QUORUMS,
      },
      sections: [
        { title: 'Transactions', slide: 2 },
        { title: 'Exercise', slide: 9 },
        { title: 'Raft', slide: 10 },
        { title: 'Delays', slide: 16 },
        { title: 'Long logs', slide: 19 },
        { title: 'Lies', slide: 21 },
      ],
      recap: [
        'Two-phase commit has a veto and is safe, but can block. Paxos has no veto, but can keep the decision available.',
        'A Paxos leader collects the log from a majority. Raft elects one that has every chosen command.',
        'By FLP, slow messages can stall Paxos forever. A Byzantine server can even break its safety.',
        'State transfer sends a snapshot to a server that lags, so the others need not keep their logs for it.',
      ],
      related: ['multi/duel-wait', 'multi/hole-slides', 'bugs/hides-vote'],
    },
  ],
};
