import { ALGORITHM, ASSUMPTIONS, SAFETY_ARGUMENT } from './paxosRules.ts';
import { PROOF, THREE_CASES } from './proofSlides.ts';
import { GOAL, IN_USE } from './purpose.ts';
import type { CoursePart } from './types.ts';

export const ONE_VALUE: CoursePart = {
  title: 'One value',
  playlist: 'one-value',
  lessons: [
    {
      title: 'Why consensus, and how Paxos agrees',
      summary: 'How can servers agree on one value when messages are dropped and servers crash?',
      scenarios: [
        'course/01-first-customer',
        'course/01-one-seat-sold-twice',
        'course/01-why-consensus-paxos',
        'course/01-why-consensus-exercise',
      ],
      formerly: [
        [
          'course/01-why-consensus',
          'course/01-why-consensus-paxos',
          'course/01-why-consensus-exercise',
        ],
        {
          scenarios: [
            'course/01-one-seat',
            'course/01-one-seat-sold-twice',
            'course/01-why-consensus-paxos',
            'course/01-why-consensus-exercise',
          ],
          textAfter: { 'course/01-one-seat-sold-twice': ASSUMPTIONS },
        },
      ],
      textFirst: GOAL,
      textAfter: {
        'course/01-one-seat-sold-twice': ASSUMPTIONS,
        'course/01-why-consensus-exercise': IN_USE,
      },
      sections: [
        { title: 'The goal', slide: 2 },
        { title: 'Deciding alone', slide: 4 },
        { title: 'The two phases', slide: 9 },
        { title: 'A second proposer', slide: 15 },
        { title: 'Exercise', slide: 21 },
        { title: 'Paxos in use', slide: 22 },
      ],
      recap: [
        'A replicated state machine survives crashes, but its replicas must agree before they act. That problem is consensus.',
        'A Paxos proposer collects promises from a majority in phase 1, and then collects votes in phase 2.',
        'A value is chosen once a majority has accepted it in the same ballot.',
        'Any two majorities share a server, so later proposers find the chosen value and propose it again.',
      ],
      offersBeTheNetwork: true,
      related: ['bugs/keep-own-value', 'bugs/count-rejections', 'bugs/gives-up'],
    },
    {
      title: 'Why two phases and a majority',
      summary: 'What goes wrong if a proposer skips phase 1, or waits for fewer servers?',
      scenarios: [
        'course/02-two-phases',
        'course/02-two-phases-promise',
        'course/02-two-phases-quorum',
        'course/02-two-phases-partition',
        'course/02-two-phases-majority',
        'course/02-two-phases-exercise',
      ],
      sections: [
        { title: 'Only one phase', slide: 2 },
        { title: 'The promise', slide: 6 },
        { title: 'Too small a quorum', slide: 10 },
        { title: 'Waiting for a majority', slide: 13 },
        { title: 'Exercise', slide: 17 },
      ],
      recap: [
        'Votes can split, so an acceptor must be able to vote again in a higher ballot.',
        'Phase 1 makes that safe: promises report earlier votes and block lower ballots.',
        'Quorums must overlap. Majorities always do, so the minority side of a partition has to wait.',
      ],
      offersBeTheNetwork: true,
      related: ['bugs/majority-of-replies', 'bugs/count-replies'],
    },
    {
      title: 'The highest ballot; chosen versus decided',
      summary: 'Which value must a proposer adopt, and when does a server know the outcome?',
      scenarios: [
        'course/03-highest-ballot',
        'course/03-table-of-votes',
        'course/03-unique-ballots',
        'course/03-slow-promise',
        'course/03-highest-ballot-exercise',
        'course/03-highest-ballot-exercise-2',
      ],
      formerly: [
        [
          'course/03-highest-ballot',
          'course/03-highest-ballot-rule',
          'course/03-highest-ballot-exercise',
          'course/03-highest-ballot-exercise-2',
        ],
        {
          scenarios: [
            'course/03-highest-ballot',
            'course/03-adopt-highest',
            'course/03-unique-ballots',
            'course/03-accept-raises-promise',
            'course/03-highest-ballot-exercise',
            'course/03-highest-ballot-exercise-2',
          ],
          textAfter: { 'course/03-accept-raises-promise': SAFETY_ARGUMENT },
        },
        {
          scenarios: [
            'course/03-highest-ballot',
            'course/03-table-of-votes',
            'course/03-unique-ballots',
            'course/03-accept-raises-promise',
            'course/03-highest-ballot-exercise',
            'course/03-highest-ballot-exercise-2',
          ],
          textAfter: { 'course/03-table-of-votes': PROOF },
        },
      ],
      textAfter: { 'course/03-table-of-votes': [THREE_CASES, ...PROOF] },
      sections: [
        { title: 'The oldest vote', slide: 2 },
        { title: 'The highest vote', slide: 6 },
        { title: 'Chosen or decided', slide: 11 },
        { title: 'Why it is safe', slide: 16 },
        { title: 'Unique ballots', slide: 21 },
        { title: 'A slow promise', slide: 23 },
        { title: 'Exercises', slide: 27 },
      ],
      recap: [
        'A proposer adopts the reported vote with the highest ballot. If any ballot below its own has chosen a value, that vote is for the same value.',
        'Accepted is one vote. Chosen is a majority of votes in one ballot. Decided means that a server knows.',
        'Ballots are unique, accepting raises the promise, and both promise and vote go to disk before the reply.',
        'A server that missed the decision can learn it by proposing.',
      ],
      offersBeTheNetwork: true,
      related: [
        'bugs/most-votes-wins',
        'bugs/same-value-is-chosen',
        'bugs/amnesia-np',
        'mit-paxos/t-p02-deaf',
        'mit-paxos/t-p09-old',
      ],
    },
    {
      title: 'Dueling proposers and backoff',
      summary: 'Paxos never chooses two values, but does it always choose one?',
      scenarios: [
        'course/04-dueling-proposers',
        'course/04-dueling-proposers-livelock',
        'course/04-backoff',
        'course/04-dueling-proposers-exercise',
      ],
      formerly: [
        [
          'course/04-dueling-proposers',
          'course/04-dueling-proposers-livelock',
          'course/04-dueling-proposers-backoff',
          'course/04-dueling-proposers-exercise',
        ],
      ],
      textAfter: { 'course/04-dueling-proposers-exercise': ALGORITHM },
      sections: [
        { title: 'Timeouts', slide: 2 },
        { title: 'The duel', slide: 6 },
        { title: 'Backoff', slide: 12 },
        { title: 'Exercise', slide: 16 },
        { title: 'The algorithm', slide: 17 },
      ],
      recap: [
        'A proposer that hears nothing times out, and retries with a higher ballot.',
        'Two proposers can preempt each other forever. Such a livelock breaks liveness, but never safety.',
        'Random, growing backoff gives one proposer the time to finish both phases.',
        'With unbounded delays and a crash, no deterministic consensus algorithm always finishes. Fischer, Lynch and Paterson (FLP) proved it.',
      ],
      offersBeTheNetwork: true,
      related: [
        'bugs/no-back-off',
        'bugs/stale-promise',
        'bugs/own-counter-only',
        'bugs/ballot-reused',
        'bugs/amnesia-vote',
        'mit-paxos/t-p07-rpc-count',
      ],
    },
  ],
};
