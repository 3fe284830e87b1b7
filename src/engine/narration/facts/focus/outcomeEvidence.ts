/* The evidence that several outcomes share. */

import { citeMessage, type Evidence } from '../evidence.ts';
import type { RequestRoute } from '../explainRequest.ts';
import { getCause, type RunSource } from '../recentEvents.ts';
import type { Adoption, Choice } from '../valueRoute.ts';
import type { Takeover } from './outcomeScope.ts';

export const getAnswerEvidence = ({ answer, choice }: RequestRoute): Evidence => ({
  server: answer?.from ?? null,
  slot: choice?.slot ?? null,
  citations: citeMessage(answer),
});

/** The evidence that a value was chosen: the accept that completed the majority. */
export const getChoiceEvidence = ({ ballot, slot, accepts }: Choice): Evidence => ({
  server: ballot.server,
  slot,
  citations: citeMessage(accepts.at(-1)),
});

/** The evidence that a value was adopted: the promise that reported it or, for the proposer's own vote, its accept. */
export const getAdoptionEvidence = ({ proposer, slot, promise, accepts }: Adoption): Evidence => ({
  server: proposer,
  slot,
  citations: citeMessage(promise ?? accepts.find(({ hadEffect }) => hadEffect)),
});

/** The evidence that a leader was elected: the promise that completed its majority. */
export const getTakeoverEvidence = (
  source: RunSource,
  { leader, eventIndex }: Takeover,
): Evidence => ({
  server: leader,
  slot: null,
  citations: citeMessage(getCause(source, eventIndex)),
});
