import type { BugDescriptions } from '../../shared/bug';

export const BASIC_KV_BUG_DESCRIPTIONS: BugDescriptions = {
  'local-read': {
    summary:
      'A server answers a get from its own map immediately. A correct server puts gets in the log too, because its map may be missing writes that have already completed.',
    hint: 'Cut one server off, change a value on the other side, and read it from the isolated server.',
  },
  'decided-is-mine': {
    summary:
      'A server treats whatever is decided in its instance as its own operation, and replies. A correct server compares them, and proposes again if another operation won, because its own has then not taken effect.',
    hint: 'Send requests to two servers at the same time.',
  },
  'append-twice': {
    summary:
      'A server applies every request and every log entry that it sees. A correct server remembers each clerk’s last operation and applies none twice, because a clerk retransmits when a reply is lost.',
    hint: 'Drop the reply to an append, so that the clerk retransmits.',
  },
  'filter-on-arrival-only': {
    summary:
      'A server checks for duplicates when a request arrives, but not when it applies the log. A correct server checks again when applying, because the first entry may not have been applied on arrival.',
    hint: 'Let the clerk’s retry reach a server that has not applied the first attempt yet.',
  },
  'noted-when-proposing': {
    summary:
      'A server records an operation as done when it proposes it, and answers the next retry with OK. A correct server records it only when it is applied, because a proposal may never be chosen.',
    hint: 'Cut off a server together with its clerk, and let the clerk retry.',
  },
  'apply-over-holes': {
    summary:
      'A server applies a decided instance without knowing the decision of an earlier one. A correct server waits, because a value may be chosen there, and all servers must apply the same operations in the same order.',
    hint: 'Hold the accepts of instance 0 and get instance 1 decided.',
  },
  'reply-before-prefix': {
    summary:
      'A server replies as soon as the operation is decided. A correct server first applies everything before it, because a later request could otherwise fill an earlier instance and take effect first.',
    hint: 'Leave instance 0 open on one server, get a reply for instance 1, and let another server get 0 decided.',
  },
  'done-before-applied': {
    summary:
      'A server calls Done for every instance it has heard of. A correct server calls it only for what it has applied, because the others could otherwise discard a decision that it still needs.',
    hint: 'Keep one decision from a server while the others continue.',
  },
  'real-filler': {
    summary:
      'A server fills a hole with an operation that it has also proposed elsewhere, and applies both. A correct server fills it with a no-op and applies each operation once, because a repeated append changes the value again.',
    hint: 'Kill a server during instance 0, and append through another one.',
  },
  'answers-kept-for-ever': {
    summary:
      'A server caches the reply to every request it has applied. A correct server keeps only each clerk’s latest reply, because a clerk never asks for an older one again, and the cache would grow without bound.',
    hint: 'Put a large value and get it repeatedly.',
  },
  'apply-below-min-only': {
    summary:
      'A server applies an instance only after Min has passed it. A correct server applies decided instances in order at once, because Min waits for Done, which waits for applying.',
    hint: 'Send any request.',
  },
  'holes-never-filled': {
    summary:
      'A server waits forever for an instance that has no proposer. A correct server proposes a no-op there after a timeout, because nothing after a hole can be applied.',
    hint: 'Kill a server between its prepares and its accepts, and send a request to another one.',
  },
  'eager-filler': {
    summary:
      'A server immediately proposes a no-op in every open instance. A correct server waits for a timeout first, because the no-op may displace an operation in flight. Safe, but it wastes instances.',
    hint: 'Delay the accepts of an operation.',
  },
};
