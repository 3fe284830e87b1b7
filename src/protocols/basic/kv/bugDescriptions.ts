import type { BugDescriptions } from '../../shared/bug.ts';

export const BASIC_KV_BUG_DESCRIPTIONS: BugDescriptions = {
  'local-read':
    'A server answers a get from its own map immediately. A correct server puts gets in the log too, because its map may be missing writes that have already completed.',
  'decided-is-mine':
    'A server treats whatever is decided in its instance as its own operation, and replies. A correct server compares them, and proposes again if another operation won, because its own has then not taken effect.',
  'append-twice':
    'A server applies every request and every log entry that it sees. A correct server remembers each clerk’s last operation and applies none twice, because a clerk retransmits when a reply is lost.',
  'filter-on-arrival-only':
    'A server checks for duplicates when a request arrives, but not when it applies the log. A correct server checks again when applying, because the first entry may not have been applied on arrival.',
  'noted-when-proposing':
    'A server records an operation as done when it proposes it, and answers the next retry with OK. A correct server records it only when it is applied, because a proposal may never be chosen.',
  'apply-over-holes':
    'A server applies a decided instance without knowing the decision of an earlier one. A correct server waits, because a value may be chosen there, and all servers must apply the same operations in the same order.',
  'reply-before-prefix':
    'A server replies as soon as the operation is decided. A correct server first applies everything before it, because a later request could otherwise fill an earlier instance and take effect first.',
  'done-before-applied':
    'A server calls Done for every instance it has heard of. A correct server calls it only for what it has applied, because the others could otherwise discard a decision that it still needs.',
  'real-filler':
    'A server fills a hole with an operation that it has also proposed elsewhere, and applies both. A correct server fills it with a no-op and applies each operation once, because a repeated append changes the value again.',
  'answers-kept-for-ever':
    'A server caches the reply to every request it has applied. A correct server keeps only each clerk’s latest reply, because a clerk never asks for an older one again, and the cache would grow without bound.',
  'apply-below-min-only':
    'A server applies an instance only after Min has passed it. A correct server applies decided instances in order at once, because Min waits for Done, which waits for applying.',
  'holes-never-filled':
    'A server waits forever for an instance that has no proposer. A correct server proposes a no-op there after a timeout, because nothing after a hole can be applied.',
  'eager-filler':
    'A server immediately proposes a no-op in every open instance. A correct server waits for a timeout first, because the no-op may displace an operation in flight. Safe, but it wastes instances.',
};
