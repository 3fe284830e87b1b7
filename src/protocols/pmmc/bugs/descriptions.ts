import type { BugDescriptions } from '../../shared/bug';

export const PMMC_BUG_DESCRIPTIONS: BugDescriptions = {
  'no-window': {
    summary:
      'A new configuration applies from the very next slot. It must wait WINDOW slots, because other replicas have proposals in flight for those slots with the old acceptors.',
    hint: 'Let one replica propose slot 3 before it knows that slot 2 holds a reconfiguration.',
  },
  'beyond-the-window': {
    summary:
      'A replica proposes for any slot. It must stay below slot_out + WINDOW, because beyond that, a command it has not applied yet may change the acceptors.',
    hint: 'Send one replica a reconfiguration and many commands at once.',
  },
  'replica-asks-once': {
    summary:
      'A replica that is waiting for a slot never proposes there again. It must retry, or a lost decision blocks every later slot.',
    hint: 'Drop one decision to S2, and send another command.',
  },
  'no-scout-for-new-acceptors': {
    summary:
      'A leader keeps using its ballot when a slot has new acceptors. It must send them a scout first, because they may have accepted a value from another leader.',
    hint: 'Reconfigure, and let another leader get a command accepted in the first slot of the new acceptors.',
  },
  'wish-beats-accepted': {
    summary:
      'A new leader keeps its own proposal although its scout reports another command. It must propose the reported one, because that may be chosen.',
    hint: 'Give two leaders different commands for slot 1, and let the second take over once the first command is decided.',
  },
  'scout-needs-one': {
    summary:
      'A scout returns after one promise. It must wait for a majority, or it may miss a chosen value.',
    hint: 'Choose a command with S1 and S2, and let S3 take over on its own.',
  },
  'stores-every-pvalue': {
    summary:
      'An acceptor stores a proposal (a pvalue) that it rejects. It must store only what it accepts, because an old ballot could otherwise complete a majority after a new leader was told that nothing is accepted.',
    hint: 'Hold S1’s P2A until S2 leads, then deliver it.',
  },
  'lower-ballot-preempts': {
    summary:
      'A commander gives up when an acceptor has promised a lower ballot. Only a higher ballot preempts it, because an acceptor with a lower one has merely missed the P1A.',
    hint: 'Drop the P1A to S3, and then every message to S2.',
  },
  'lease-never-ends': {
    summary:
      'A replica that once held the lease serves local reads forever. It must stop when the lease expires, because another replica may then hold it and complete newer writes.',
    hint: 'Cut the lease holder off from the acceptors, write through another replica, and read from the old one.',
  },
};
