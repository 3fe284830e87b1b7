import type { CoursePart } from './types.ts';

export const REPLICATED_STORE: CoursePart = {
  title: 'A replicated store',
  lab: 'MIT 6.824',
  playlist: 'replicated-store-3',
  lessons: [
    {
      title: 'From one value to a log',
      summary: 'How does agreeing on one value become a key/value store with many operations?',
      scenarios: [
        'course/05-replicated-log',
        'course/05-replicated-log-store',
        'course/05-replicated-log-exercise',
      ],
      sections: [
        { title: 'Many operations', slide: 2 },
        { title: 'Start and Status', slide: 6 },
        { title: 'Competing servers', slide: 10 },
        { title: 'A late decision', slide: 14 },
        { title: 'Exercise', slide: 17 },
      ],
      recap: [
        'Each operation is chosen in its own instance of Paxos. The instances, in order, are the log. A log lets agreements overlap, and slow servers catch up.',
        'An instance is a position in the log. A ballot is one attempt to fill that position.',
        'A server that loses an instance proposes its operation again in the next free one.',
        'Instances are decided in any order but applied in log order, so all stores end up the same.',
      ],
      related: [
        'bugs/decided-is-mine',
        'bugs/one-promise-for-all',
        'bugs/serial-instances',
        'mit-paxos/t-p01-basic',
        'mit-kvpaxos/t-k01-basic',
      ],
    },
    {
      title: 'Holes and no-ops',
      summary: 'What should a server do about an instance whose decision never arrives?',
      scenarios: [
        'course/06-holes',
        'course/06-holes-no-op',
        'course/06-holes-recovery',
        'course/06-holes-exercise',
      ],
      sections: [
        { title: 'Skipping a hole', slide: 2 },
        { title: 'Filling a hole', slide: 6 },
        { title: 'A later crash', slide: 14 },
        { title: 'Exercise', slide: 18 },
      ],
      recap: [
        'A hole may hide a chosen operation, so a server must neither skip it nor fill it locally.',
        'The server proposes a no-op there, and runs both phases of Paxos.',
        'If a promise reports a value, the round recovers that value. Otherwise the no-op can be chosen.',
        'A server that has fallen behind catches up in the same way.',
      ],
      related: [
        'bugs/holes-never-filled',
        'bugs/real-filler',
        'bugs/reply-before-prefix',
        'mit-paxos/t-p02-deaf',
        'mit-kvpaxos/t-k05-hole',
      ],
    },
    {
      title: 'At-most-once, and why Get goes through the log',
      summary: 'How do clients get correct results despite lost replies and servers that lag?',
      scenarios: [
        'course/07-at-most-once',
        'course/07-at-most-once-table',
        'course/07-at-most-once-twice',
        'course/07-at-most-once-stale-read',
        'course/07-at-most-once-get',
        'course/07-at-most-once-exercise',
      ],
      sections: [
        { title: 'A client retries', slide: 2 },
        { title: 'The duplicate table', slide: 5 },
        { title: 'Chosen twice', slide: 8 },
        { title: 'A stale read', slide: 10 },
        { title: 'Get in the log', slide: 13 },
        { title: 'Exercise', slide: 16 },
      ],
      recap: [
        'Clients retry, so one request can be chosen in several instances.',
        'Servers check the duplicate table when they apply, so each request takes effect at most once. With retries that is exactly once, unless the client crashes.',
        'A server cannot tell that its store is out of date, so a local read may be stale.',
        'A Get in the log needs a majority and comes after every finished write, so it is linearizable.',
      ],
      related: [
        'bugs/filter-on-arrival-only',
        'bugs/noted-when-proposing',
        'bugs/answers-kept-for-ever',
        'mit-kvpaxos/t-k03-partition',
        'mit-kvpaxos/t-k04-unreliable',
      ],
    },
    {
      title: 'Garbage collection',
      summary: 'When may a server forget an instance, and how does it find out?',
      scenarios: [
        'course/08-garbage-collection',
        'course/08-how-done-travels',
        'course/08-relay-and-crash',
        'course/08-garbage-collection-exercise',
      ],
      formerly: [
        [
          'course/08-garbage-collection',
          'course/08-garbage-collection-min',
          'course/08-garbage-collection-exercise',
        ],
        [
          'course/08-garbage-collection',
          'course/08-done-and-min',
          'course/08-crashed-server',
          'course/08-garbage-collection-exercise',
        ],
      ],
      sections: [
        { title: 'Forgetting at once', slide: 2 },
        { title: 'Done and Min', slide: 6 },
        { title: 'Relaying Done', slide: 13 },
        { title: 'A server crashes', slide: 15 },
        { title: 'Exercise', slide: 20 },
      ],
      recap: [
        'Done(seq) says that this server no longer needs the instances up to seq. Others may still need them.',
        'Min is the lowest Done of all servers, plus one. Instances below Min are forgotten.',
        'Done values are piggybacked on Paxos messages, so Min lags until those arrive.',
        'One crashed or silent server stops garbage collection for everyone.',
      ],
      related: [
        'bugs/min-without-plus-one',
        'bugs/apply-below-min-only',
        'bugs/done-before-applied',
        'mit-paxos/t-p03-forget',
        'mit-kvpaxos/t-k02-done',
      ],
      offersLibrary: true,
    },
  ],
};
