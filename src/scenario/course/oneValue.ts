import type { CoursePart } from './types';

export const ONE_VALUE: CoursePart = {
  title: 'One value',
  lessons: [
    {
      title: 'Why consensus, and how Paxos agrees',
      summary: 'How can servers agree on one value when messages are dropped and servers crash?',
      scenarios: [
        'course/01-why-consensus',
        'course/01-why-consensus-paxos',
        'course/01-why-consensus-exercise',
      ],
      recap: [
        'Replicas diverge unless they agree before they act. That problem is consensus.',
        'A Paxos proposer collects promises from a majority in phase 1, and votes in phase 2.',
        'A value is chosen once a majority has accepted it in the same ballot.',
        'Any two majorities share a server, so later proposers find the chosen value and propose it again.',
      ],
      related: ['bugs/keep-own-value', 'mit-paxos/t-p01-basic', 'mit-paxos/t-p07-rpc-count'],
    },
  ],
};
