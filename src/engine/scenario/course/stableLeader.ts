import type { CoursePart, SlideText } from './types.ts';

const ALGORITHM: SlideText = {
  heading: 'Multi-Paxos, in this design',
  text: `## Leader
1. Run phase 1 once, for all slots. Step down on seeing a higher ballot.
2. In each unfinished slot, propose the reported vote with the highest ballot, or else a no-op (next lesson).
3. Put each new command in the next slot. Once a majority accepts, decide and tell the others. Resend prepares, accepts and decisions until they arrive.

## Every server
1. Promise if \`ballot ≥ promised\`. A promise covers all slots, and reports all votes.
2. Accept if \`ballot = promised\`. In both phases, write to disk before replying. (The servers of DSLabs never restart, so they need no disk.)
3. On “decided ≤ n”, decide only votes from that leader’s ballot. An older vote may have lost (next lesson).`,
  notes: [
    'In lesson 4, promising needed > and accepting needed ≥. Here promising needs ≥, so a resent prepare is answered again. Accepting needs =, so only a prepare raises the promise. Both changes are safe.',
    'Promising again is safe because a ballot has one owner, so the repeated promise goes to the same server.',
    'In lesson 4, an accept also raised the promise. Neither kind of acceptor votes below its promise, and refusing a higher ballot is no worse than losing the message.',
    'The argument of lesson 3 holds for each slot. It never needs an acceptor to vote, only that it keeps its promise and reports its last vote.',
    'A server trusts only votes in the leader’s ballot because an older vote may be for another value. Lesson 10 explains the leader’s second rule.',
  ].join('\n\n'),
};

const LAB_NAMES: SlideText = {
  heading: 'The same ideas in the words of DSLabs',
  text: [
    '- Prepare is **P1A**, and the reply to it is **P1B**.',
    '- Accept is **P2A**, and the reply to it is **P2B**.',
    '- An instance is a **slot**, numbered from 1. An operation is a **command**.',
    '- In the starter code, a slot is **CHOSEN** once the server has decided it. A value can be chosen before any server knows.',
  ].join('\n'),
  notes:
    'In DSLabs you define the messages yourself, and these are their usual names. The course keeps saying chosen for a majority of votes in one ballot, and decided for what one server knows.\n\nThe CS 505 slides use all four names.',
};

const PMMC_AND_DSLABS: SlideText = {
  heading: 'DSLabs simplifies PMMC',
  text: `Both use the same ballots, majorities and two phases. For DSLabs, the rest of this lesson is optional.

## PMMC
- Each role is a process.
- Scouts and commanders are threads.
- A replica picks the slot.
- A preempted leader retries, or pings.
- The acceptors can be replaced.

## DSLabs
- Each server has all three roles.
- One thread keeps their tallies.
- The leader picks the slot.
- A preempted leader follows the winner.
- The servers never change.`,
  notes:
    'A scout or a commander is only a ballot and a set of replies, so a few fields can replace it. Heartbeats take the place of pings. Next: replacing an acceptor, which only PMMC does.\n\nAll replies then reach one handler, which must match them to requests as in lesson 11. Classes for scouts and commanders would enlarge the state space of the search tests.',
};

export const STABLE_LEADER: CoursePart = {
  title: 'A stable leader',
  lab: 'CS 505, DSLabs',
  playlist: 'stable-leader-3',
  lessons: [
    {
      title: 'A stable leader skips phase 1',
      summary: 'Why does Multi-Paxos elect a leader, and what happens when the leader fails?',
      scenarios: [
        'course/09-cost',
        'course/09-leader',
        'course/09-stable-leader-clients',
        'course/09-two-leaders',
        'course/09-missed-prepare',
        'course/09-stable-leader-exercise',
      ],
      formerly: [
        [
          'course/09-stable-leader',
          'course/09-stable-leader-election',
          'course/09-stable-leader-heartbeats',
          'course/09-stable-leader-clients',
          'course/09-stable-leader-split-brain',
          'course/09-stable-leader-step-down',
          'course/09-stable-leader-exercise',
        ],
        {
          scenarios: [
            'course/09-cost',
            'course/09-leader',
            'course/09-stable-leader-clients',
            'course/09-two-leaders',
            'course/09-stable-leader-exercise',
          ],
          textAfter: { 'course/09-stable-leader-exercise': LAB_NAMES },
        },
      ],
      textAfter: {
        'course/09-missed-prepare': ALGORITHM,
        'course/09-stable-leader-exercise': LAB_NAMES,
      },
      sections: [
        { title: 'Skipping phase 1', slide: 2 },
        { title: 'Elections', slide: 6 },
        { title: 'Clients', slide: 10 },
        { title: 'Two leaders', slide: 12 },
        { title: 'The algorithm', slide: 15 },
        { title: 'Exercise', slide: 17 },
        { title: 'The words of DSLabs', slide: 18 },
      ],
      recap: [
        'A leader runs phase 1 once for all slots, so a command takes one round trip and proposers stop competing.',
        'A slot is a position in the log. A ballot is one server’s attempt to lead, and covers many slots.',
        'Followers drop client requests, and start an election when the heartbeats stop.',
        'Two servers may both believe that they lead. That is safe, because majorities overlap and acceptors reject lower ballots.',
      ],
      related: [
        'dslabs/d10-message-count',
        'multi/duel-wait',
        'multi/split-leader',
        'bugs/no-retransmission',
        'bugs/P1A-not-resent',
        'bugs/multi-local-read',
        'pmmc/lease',
        'bugs/lease-never-ends',
      ],
    },
    {
      title: 'Takeover with holes',
      summary: 'What must a new leader do with the slots that the old one left unfinished?',
      scenarios: [
        'course/10-takeover',
        'course/10-takeover-no-op',
        'course/10-takeover-other-majority',
        'course/10-takeover-exercise',
      ],
      sections: [
        { title: 'Starting afresh', slide: 2 },
        { title: 'A hole in the log', slide: 6 },
        { title: 'An old vote returns', slide: 11 },
        { title: 'Another majority', slide: 15 },
        { title: 'Exercise', slide: 17 },
      ],
      recap: [
        'A promise reports the accepted value of every slot.',
        'In each slot, the new leader proposes the reported value with the highest ballot, because it may be chosen.',
        'It proposes a no-op in each gap, because a hole blocks all later slots from being applied.',
        'A command that loses its slot gets a new one when the client retries.',
      ],
      related: [
        'multi/hole-slides',
        'bugs/any-vote-is-decided',
        'bugs/holes-left-open',
        'bugs/merge-without-ballots',
        'bugs/slot-in-not-moved',
      ],
    },
    {
      title: 'Late rejections',
      summary: 'What must a reply contain, if it may arrive long after its request?',
      scenarios: [
        'course/11-short-replies',
        'course/11-replies-name-requests',
        'course/11-late-rejections-exercise',
      ],
      formerly: [
        [
          'course/11-late-rejections',
          'course/11-late-rejections-fix',
          'course/11-late-rejections-exercise',
        ],
      ],
      sections: [
        { title: 'Short replies', slide: 2 },
        { title: 'Leading again', slide: 6 },
        { title: 'The fix', slide: 11 },
        { title: 'Exercise', slide: 16 },
      ],
      recap: [
        'A server can lead twice, while messages from its first ballot are still in flight.',
        'A rejection of such a message can carry the leader’s current ballot, so that ballot alone does not prove a vote.',
        'A reply must name the ballot and slot that it answers. Count it only if it accepts the current request.',
      ],
      related: ['bugs/late-rejections', 'bugs/old-votes-count', 'bugs/multi-stale-promise'],
    },
    {
      title: 'Garbage collection with a leader',
      summary: 'When may a slot be deleted, and how do the servers find out?',
      scenarios: [
        'course/12-clearing-too-early',
        'course/12-leader-garbage-collection-three',
        'course/12-leader-garbage-collection-five',
        'course/12-leader-garbage-collection-exercise',
      ],
      formerly: [
        [
          'course/12-leader-garbage-collection',
          'course/12-leader-garbage-collection-three',
          'course/12-leader-garbage-collection-five',
          'course/12-leader-garbage-collection-exercise',
        ],
      ],
      sections: [
        { title: 'Clearing by majority', slide: 2 },
        { title: 'Using heartbeats', slide: 6 },
        { title: 'Five servers', slide: 12 },
        { title: 'Exercise', slide: 15 },
      ],
      recap: [
        'In DSLabs, a slot may be cleared only when every server has applied it. A majority is not enough.',
        'Heartbeat replies carry each follower’s last applied slot, and heartbeats carry the lowest one back.',
        'The same numbers tell the leader which decisions a follower is missing.',
        'One silent server stops garbage collection, but not progress.',
      ],
      related: [
        'multi/exchanging-logs',
        'bugs/any-vote-is-decided',
        'bugs/min-over-answers',
        'bugs/no-clear-bound',
        'dslabs/d11-garbage',
      ],
    },
    {
      title: 'PMMC and reconfiguration',
      summary: 'How does Paxos Made Moderately Complex differ from DSLabs, and what is WINDOW for?',
      scenarios: [
        'course/13-scouts-and-commanders',
        'course/13-waiting-leader',
        'course/13-replacing-an-acceptor',
        'course/13-two-values-exercise',
        'course/13-two-majorities',
        'course/13-window-of-two',
      ],
      formerly: [
        [
          'course/13-pmmc',
          'course/13-pmmc-preemption',
          'course/13-pmmc-lab',
          'course/13-pmmc-no-window',
          'course/13-pmmc-window',
          'course/13-pmmc-exercise',
        ],
        [
          'course/13-roles',
          'course/13-two-leaders',
          'course/13-pmmc-lab',
          'course/13-reconfiguration',
          'course/13-reconfiguration-window',
          'course/13-pmmc-exercise',
        ],
        [
          'course/13-roles',
          'course/13-two-leaders',
          'course/13-pmmc-lab',
          'course/13-change-at-once',
          'course/13-change-after-window',
          'course/13-pmmc-exercise',
        ],
      ],
      textAfter: { 'course/13-waiting-leader': PMMC_AND_DSLABS },
      sections: [
        { title: 'The three roles', slide: 2 },
        { title: 'Two leaders', slide: 7 },
        { title: 'PMMC and DSLabs', slide: 11 },
        { title: 'Optional: new acceptors', slide: 12 },
        { title: 'Exercise', slide: 15 },
        { title: 'The window', slide: 16 },
      ],
      recap: [
        'PMMC has separate replicas, leaders and acceptors. Scouts run phase 1, and commanders run phase 2.',
        'DSLabs folds them into one server, which avoids most duels by starting an election only when heartbeats stop.',
        'A replica proposes at most WINDOW slots ahead, and a reconfiguration takes effect WINDOW slots later. So everyone uses the same acceptors for each slot.',
        'DSLabs never reconfigures, so it needs no WINDOW.',
      ],
      related: [
        'pmmc/same-slot',
        'pmmc/duel-pings',
        'pmmc/lease',
        'bugs/no-scout-for-new-acceptors',
      ],
    },
  ],
};
