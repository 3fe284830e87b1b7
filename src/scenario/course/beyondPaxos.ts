import type { CoursePart, SlideText } from './types';

const RAFT: SlideText = {
  heading: 'Raft takes over differently',
  text: `Both have a leader and majorities. Raft’s terms play the part of ballots.

## Multi-Paxos
- Any server can lead.
- The new leader fetches old commands from promises.
- It fills gaps with no-ops.

## Raft
- Only an up-to-date server can lead.
- The new leader already has every committed command.
- Its log has no gaps.`,
  notes:
    'Up to date means at least as up to date as each log of a majority. A Raft entry keeps its original term, so a majority holding an old entry does not yet commit it. It is committed along with a later entry of the leader’s own term (Ongaro and Ousterhout, 2014, section 5.4.2).',
};

const FLP: SlideText = {
  heading: 'FLP and timeouts',
  text: `If delays have no bound and even one server may crash, every safe, deterministic consensus algorithm has a run that never decides.

- Paxos and Raft are safe whatever the timing.
- They use timeouts to guess who has crashed. A wrong guess costs only time.
- They make progress once a majority and one leader communicate quickly enough for long enough.`,
  notes:
    'Fischer, Lynch and Paterson, 1985. The result holds even if every message is eventually delivered. It says that such a run exists, not that it is likely: random timeouts make a long one rare.',
};

const BYZANTINE: SlideText = {
  heading: 'Tolerating servers that lie',
  text: `## Paxos
- To survive *f* **crashes**: 2*f* + 1 servers, and quorums of *f* + 1.
- Two quorums may share only one server, and it could lie.
- Servers believe the leader.

## PBFT
- To survive *f* **liars**: 3*f* + 1 servers, and quorums of 2*f* + 1.
- Two quorums share at least *f* + 1 servers, so one of those is honest.
- Servers compare what the leader told them.`,
  notes:
    'For one liar, that is four servers and quorums of three. PBFT also authenticates messages. Castro and Liskov, Practical Byzantine Fault Tolerance, 1999. With unbounded delays, no algorithm can do with fewer servers.',
};

export const BEYOND_PAXOS: CoursePart = {
  title: 'Beyond Paxos',
  playlist: 'beyond-paxos',
  lessons: [
    {
      title: 'Paxos and its neighbours',
      summary: 'How does Paxos relate to two-phase commit and Raft, and where are its limits?',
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
      recap: [
        'Two-phase commit has a veto but can block. Paxos has no veto, but can keep the decision available.',
        'A Paxos leader collects the log from a majority. Raft elects a leader that already has it.',
        'By FLP, slow messages can stall Paxos forever. A Byzantine server can even break its safety.',
        'State transfer sends a snapshot to a server that lags, so the others need not keep their logs for it.',
      ],
      related: ['multi/duel-wait', 'multi/hole-slides', 'bugs/hides-vote'],
    },
  ],
};
