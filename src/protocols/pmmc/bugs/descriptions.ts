import type { BugDescriptions } from '../../shared/bug.ts';

export const PMMC_BUG_DESCRIPTIONS: BugDescriptions = {
  'no-window':
    'A new configuration applies from the very next slot. It must wait WINDOW slots, because other replicas have proposals in flight for those slots with the old acceptors.',
  'beyond-the-window':
    'A replica proposes for any slot. It must stay below slot_out + WINDOW, because beyond that, a command it has not applied yet may change the acceptors.',
  'replica-asks-once':
    'A replica that is waiting for a slot never proposes there again. It must retry, or a lost decision blocks every later slot.',
  'no-scout-for-new-acceptors':
    'A leader keeps using its ballot when a slot has new acceptors. It must send them a scout first, because they may have accepted a value from another leader.',
  'wish-beats-accepted':
    'A new leader keeps its own proposal although its scout reports another command. It must propose the reported one, because that may be chosen.',
  'scout-needs-one':
    'A scout returns after one promise. It must wait for a majority, or it may miss a chosen value.',
  'stores-every-pvalue':
    'An acceptor stores a proposal (a pvalue) that it rejects. It must store only what it accepts, because an old ballot could otherwise complete a majority after a new leader was told that nothing is accepted.',
  'lower-ballot-preempts':
    'A commander gives up when an acceptor has promised a lower ballot. Only a higher ballot preempts it, because an acceptor with a lower one has merely missed the P1A.',
  'lease-never-ends':
    'A replica that once held the lease serves local reads forever. It must stop when the lease expires, because another replica may then hold it and complete newer writes.',
};
