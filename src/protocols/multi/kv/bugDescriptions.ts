import type { BugDescriptions } from '../../shared/bug.ts';

export const MULTI_KV_BUG_DESCRIPTIONS: BugDescriptions = {
  'local-read':
    'A server answers a get from what it has applied so far. Every get must go through the log, because this server may have missed earlier writes.',
  'answers-early':
    'The leader replies as soon as it has proposed a command. It must wait until the command is chosen and applied, because until it is chosen, it can be lost with the leader.',
  'append-twice':
    'The service applies every command in the log and treats every request as new. It must remember each clerk’s last command, because a clerk retransmits when a reply is lost.',
  'filter-on-arrival-only':
    'The service applies every command in the log. It must skip those it has already applied, because two leaders may have put the same command in two slots.',
  'drops-instead-of-re-answering':
    'The leader drops a request that it has already applied. It must resend the reply, because the clerk retransmits when the first reply is lost.',
};
