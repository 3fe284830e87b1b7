import type { BugDescriptions } from '../../../paxos/bug';

export const BASIC_KV_BUG_DESCRIPTIONS: BugDescriptions = {
  'local-read': {
    summary:
      'A server answers a get from its own map at once; the right one sends gets through the log as well, for its map may be old.',
    hint: 'Cut one server off, change a value on the other side, and read it here.',
  },
  'decided-is-mine': {
    summary:
      'A server takes whatever is decided in its instance for its own operation and answers; the right one compares, and proposes again when another one won.',
    hint: 'Call two servers at the same moment.',
  },
  'append-twice': {
    summary:
      'A server carries out every request and every log entry it sees; the right one knows the last operation of each clerk and does none twice.',
    hint: 'Lose the reply to an append, so that the clerk asks again.',
  },
  'filter-on-arrival-only': {
    summary:
      'A server looks for duplicates when a request arrives and not when it applies the log; the right one looks again when applying, for the first entry may not be applied yet.',
    hint: 'Let the clerk’s second try reach a server that has not applied the first one yet.',
  },
  'noted-when-proposing': {
    summary:
      'A server notes an operation as done when it proposes it, and answers the next try with OK; the right one notes it when it is applied.',
    hint: 'Cut a server off together with its clerk, and let the clerk try twice.',
  },
  'apply-over-holes': {
    summary:
      'A server applies a decided instance although it does not know what is decided in an earlier one; the right one waits, for something may be chosen there.',
    hint: 'Hold the accepts of instance 0 and have instance 1 decided.',
  },
  'reply-before-prefix': {
    summary:
      'A server answers as soon as the operation is decided; the right one waits until everything before it in the log is decided and applied.',
    hint: 'Leave instance 0 open on one server, get an answer for instance 1, and have 0 decided by another.',
  },
  'done-before-applied': {
    summary:
      'A server calls Done for every instance it has heard of; the right one calls it only for what it has applied, for the rest is forgotten for ever.',
    hint: 'Keep one decision from a server while the others go on.',
  },
  'real-filler': {
    summary:
      'A server fills a hole with an operation it has proposed elsewhere, and applies both; the right filler is a no-op, and applying counts each operation once.',
    hint: 'Let a server die in instance 0, and append through another one.',
  },
  'answers-kept-for-ever': {
    summary:
      'A server keeps the answer to every request it ever applied; the right one keeps the last answer of each clerk, whose next call acknowledges it.',
    hint: 'Put a large value and get it again and again.',
  },
  'apply-below-min-only': {
    summary:
      'A server applies an instance once Min has passed it, which waits for Done, which waits for applying; the right one applies what is decided, in order.',
    hint: 'Call anything.',
  },
  'holes-never-filled': {
    summary:
      'A server waits for ever for an instance that nobody drives; the right one proposes a no-op there in the end.',
    hint: 'Let a server die between its prepares and its accepts, and call another one.',
  },
  'eager-filler': {
    summary:
      'A server proposes a no-op for every instance it sees open, and takes the place of operations in flight; the right one is patient first. Safe, but it wastes instances.',
    hint: 'Make an operation’s accepts slow.',
  },
};
