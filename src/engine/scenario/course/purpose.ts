import type { SlideText } from './types.ts';

export const GOAL: readonly SlideText[] = [
  {
    heading: 'The goal',
    figure: 'replicas',
    text: 'One server is not enough: it can crash. So **replicas** apply the same commands in the same order, as a **replicated state machine**.',
    notes:
      'S3 has crashed, and the booking survives on S1 and S2. The order matters: with the last two commands swapped, Joe would find the seat taken and it would end up free.\n\nCommands must also be deterministic (Paxos Made Simple, section 3).',
  },
  {
    heading: 'One decision',
    figure: 'last-seat',
    values: ['Ann'],
    text: 'Start with one decision: who gets the last seat on a flight? **Ann** asks S1 for it, and every replica must decide the same.',
    notes:
      'If the replicas can agree on one command, they can repeat that for each of the next. Lesson 5 goes from one decision to a sequence of commands.\n\nAsk the class for the simplest way to keep the copies the same.',
  },
];

export const IN_USE: SlideText = {
  heading: 'Paxos in use',
  text: `Leslie **Lamport** published Paxos in 1998. Real systems use consensus to agree on each command of a replicated state machine.

- **Chubby**, Google’s lock service, uses Paxos.
- **Spanner**, Google’s database, uses Paxos.
- **etcd**, which stores the state of Kubernetes, uses Raft, a close relative that lesson 14 compares with Paxos.`,
  notes:
    'The paper is The Part-Time Parliament. Lamport’s Paxos Made Simple (2001) is shorter and easier. These systems keep a stable leader, as in lesson 9.',
};
