import type { BugDescriptions } from '../../../paxos/bug';

export const MULTI_KV_BUG_DESCRIPTIONS: BugDescriptions = {
  'local-read': {
    summary:
      'A server answers a get with what it has applied so far. Every get needs its place in the log: this server may not know yet what was written before.',
    hint: 'Cut S3 off, write with S1 and S2, and read from S3.',
  },
  'answers-early': {
    summary:
      'The leader answers as soon as it has proposed a command. It must wait until the command is chosen and applied: until then it may be lost with the leader.',
    hint: 'Kill the leader right after its answer.',
  },
  'append-twice': {
    summary:
      'The service applies every command that it finds in the log, and takes every request for a new one. It must remember each clerk’s last command: a clerk asks again when an answer is lost.',
    hint: 'Lose the answer to an append, and let three heartbeats clear its slot before its clerk asks again.',
  },
  'filter-on-arrival-only': {
    summary:
      'The service applies every command that it finds in the log. It must pass over what it has applied before: two leaders may have put the same command into two slots.',
    hint: 'Let two leaders propose the same append in different slots, and a third one finish both.',
  },
  'drops-instead-of-re-answering': {
    summary:
      'The leader drops a request for what is applied already. It must send the answer again: the clerk asks because the first one was lost.',
    hint: 'Lose the answer to a call, and wait for its clerk to ask again.',
  },
};
