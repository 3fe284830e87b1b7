import type { BugDescriptions } from '../../shared/bug';

export const MULTI_KV_BUG_DESCRIPTIONS: BugDescriptions = {
  'local-read': {
    summary:
      'A server answers a get from what it has applied so far. Every get must go through the log, because this server may have missed earlier writes.',
    hint: 'Cut S3 off, write with S1 and S2, and read from S3.',
  },
  'answers-early': {
    summary:
      'The leader replies as soon as it has proposed a command. It must wait until the command is chosen and applied, because until it is chosen, it can be lost with the leader.',
    hint: 'Kill the leader right after its reply.',
  },
  'append-twice': {
    summary:
      'The service applies every command in the log and treats every request as new. It must remember each clerk’s last command, because a clerk retransmits when a reply is lost.',
    hint: 'Drop the reply to an append, and let three heartbeats garbage-collect its slot before the clerk retransmits.',
  },
  'filter-on-arrival-only': {
    summary:
      'The service applies every command in the log. It must skip those it has already applied, because two leaders may have put the same command in two slots.',
    hint: 'Let two leaders propose the same append in different slots, and let a third one finish both.',
  },
  'drops-instead-of-re-answering': {
    summary:
      'The leader drops a request that it has already applied. It must resend the reply, because the clerk retransmits when the first reply is lost.',
    hint: 'Drop the reply to a call, and wait for the clerk to retransmit.',
  },
};
