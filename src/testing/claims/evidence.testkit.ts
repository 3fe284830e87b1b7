/* Checks which messages a caption must cite as its evidence, judging from its words alone. */

import { describeMessage } from '#protocols/registry/presenters';
import { formatBallot } from '#protocols/shared/ballot';
import { formatAddress } from '#simulator/address';

/**
 * Patterns of captions, each with the message that such a caption must cite as evidence. One cited
 * message must match both the pattern's named groups and the fields beside the pattern.
 */
const WORDINGS = [
  [/(?<from>C\d) (?:sends the request|has no reply)/, { category: 'request' }],
  [/^(?<from>C\d) retried, and (?<to>S\d)/, { category: 'request', routine: 'retry' }],
  [/(?<to>C\d) gets a reply from (?<from>S\d)/, { category: 'reply' }],
  [
    /^(?<from>S\d) (?:has applied .* and replies to|replies to|answered) (?<to>C\d)/,
    { category: 'reply' },
  ],
  [/before it answered (?<to>C\d)/, { category: 'reply' }],
  [
    /^(?<from>S\d) (?:starts an election|tries again|proposes .* and sends prepare|proposes a no-op for)/,
    { category: 'prepare' },
  ],
  [/(?<from>S\d) tried again with ballot (?<ballot>\d+\.S\d)/, { category: 'prepare' }],
  [
    /(?:^|so )(?<from>S\d) (?:sends accept for|must propose|proposes .* without another)/,
    { category: 'accept' },
  ],
  [/^(?<from>S\d) (?:resends|sent) its accept/, { category: 'accept', routine: 'retry' }],
  [/^(?<to>S\d) rejects (?<category>prepare|accept) (?<ballot>\d+\.S\d)/, {}],
  [/^(?<from>S\d) (?:rejects (?:prepare|accept)|rejected)/, { category: 'reject' }],
  [/^(?<to>S\d) (?:is preempted|saw a higher ballot|learns that)/, { hasArrived: true }],
  [/so (?<to>S\d) is elected/, { category: 'promise', hasArrived: true }],
  [/^(?<to>S\d) took over as leader(?:\.|, and got)/, { category: 'promise', hasArrived: true }],
  [
    /(?:from|but) (?<from>S\d)’s promise/,
    { category: 'promise', hasVotes: true, hasArrived: true },
  ],
  [/^(?<to>S\d) (?:has )?caught up on [^.]* from (?<from>S\d)/, { hasArrived: true }],
  [
    /^A majority (?:had already )?accepted(?!.*never)|^The votes of|^Once a majority/,
    { category: 'accept', hasArrived: true },
  ],
  [/(?<from>S\d)’s copied promise/, { category: 'promise', hasArrived: true }],
  [/(?<from>S\d)’s copied vote/, { category: 'accepted', hasArrived: true }],
  [/^The promises of/, { category: 'promise', hasArrived: true }],
  [/the (?:delayed|late) (?<category>prepare|promise|accept)/, {}],
];

export function findEvidenceProblems({ text, evidence }, { trace, eventIndex }) {
  const cited = evidence.citations
    .flatMap(({ ids }) => ids)
    .map((id) => {
      const { from, to, message, fate, endEventIndex } = trace.messages[id - 1];
      const view = describeMessage(message);
      return {
        ...view,
        from: formatAddress(from),
        to: formatAddress(to),
        ballot: formatBallot(view.ballot),
        hasVotes: view.reports.length > 0,
        hasArrived: fate === 'received' && endEventIndex <= eventIndex,
      };
    });
  const problems = WORDINGS.flatMap(([wording, fields]) => {
    const match = wording.exec(text);
    const wanted = Object.entries({ ...fields, ...match?.groups });
    const isCited = cited.some((one) => wanted.every(([key, value]) => one[key] === value));
    return match && !isCited ? `cites no message with ${wanted.join(' ')}` : [];
  });
  if (evidence.citations.length > 2) problems.push('cites more than two messages');
  const [, server] = /^S(\d) (?!and|has yet|has forgotten)/.exec(text) ?? [];
  if (server && !text.includes(`S${evidence.server}`))
    problems.push(`is about S${evidence.server}`);
  const [, slot] =
    /^S\d (?:proposes|must propose|learns)[^.]*? in (?:instance|slot) (\d+)/.exec(text) ?? [];
  if (slot && Number(slot) !== evidence.slot) problems.push(`is about slot ${evidence.slot}`);
  return problems;
}
