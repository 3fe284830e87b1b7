import { CLERK_ADDRESS_BASE } from '#simulator/address';
import { applied, buildCluster, buildLog } from './buildModels.ts';

const COMMANDS = [
  { text: 'book Eve', styleIndex: 2 },
  { text: 'cancel', styleIndex: 3 },
  { text: 'book Joe', styleIndex: 4 },
];

export const REPLICAS = buildLog({
  slotTerm: 'command',
  stateHeading: 'seat',
  rows: [false, false, true].map((isCrashed) => ({
    cells: COMMANDS.map(applied),
    state: 'Joe',
    isCrashed,
  })),
});

const CUSTOMER = { id: CLERK_ADDRESS_BASE + 1, name: 'Ann' };

export const LAST_SEAT = buildCluster(
  Array.from({ length: 3 }, () => ({ rows: [{ words: ['last seat: free'] }] })),
  [
    {
      from: CUSTOMER.id,
      to: 1,
      category: 'request',
      words: ['book', { text: 'Ann', styleIndex: 0 }],
    },
  ],
  [CUSTOMER],
);
