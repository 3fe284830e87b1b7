import type { BugDescriptions } from '../../../paxos/bug';

export const PMMC_BUG_DESCRIPTIONS: BugDescriptions = {
  'no-window': {
    summary:
      'A new configuration decides from the very next slot on. It must wait for WINDOW slots: other replicas have proposals in flight there, and ask the old acceptors.',
    hint: 'Let one replica propose slot 3 before it knows that slot 2 holds a reconfiguration.',
  },
  'beyond-the-window': {
    summary:
      'A replica proposes for any slot. It must stay below slot_out + WINDOW: beyond that a command which it has not applied yet may change who decides.',
    hint: 'Ask one replica for a reconfiguration and for many commands at once.',
  },
  'replica-asks-once': {
    summary:
      'A replica that waits for a slot never proposes there again. It must: if the decision was lost on its way, nothing after that slot is ever applied.',
    hint: 'Lose one decision to S2, and ask for another command.',
  },
  'no-scout-for-new-acceptors': {
    summary:
      'A leader goes on with its ballot when a slot has new acceptors. It must send a scout to them first: they may have accepted something for another leader.',
    hint: 'Reconfigure, and let another leader get a command accepted in the first slot of the new acceptors.',
  },
  'wish-beats-accepted': {
    summary:
      'A new leader asks for its own proposal where its scout reports another command. It must ask for the reported one: that may be chosen.',
    hint: 'Give two leaders different commands for slot 1, and let the second one take over when the first is decided.',
  },
  'scout-needs-one': {
    summary:
      'A scout returns after one promise. It must wait for a majority: else it does not hear of what was chosen.',
    hint: 'Choose a command with S1 and S2, and let S3 take over on its own.',
  },
  'stores-every-pvalue': {
    summary:
      'An acceptor stores a pvalue that it refuses. Then an old ballot can still complete a majority, after a new leader was told that there is nothing.',
    hint: 'Hold the P2A of S1 back until S2 leads, and then let it arrive.',
  },
  'lower-ballot-preempts': {
    summary:
      'A commander gives up when an acceptor follows a lower ballot. Only a higher one preempts it: who follows a lower one has missed the P1A.',
    hint: 'Lose the P1A to S3, and then everything to S2.',
  },
  'lease-never-ends': {
    summary:
      'A replica that once held the lease reads from its own database for ever. It must stop when the lease is over: another replica may hold it by then, and has answered newer writes.',
    hint: 'Cut the holder off from the acceptors, write through another replica, and read from the old one.',
  },
};
