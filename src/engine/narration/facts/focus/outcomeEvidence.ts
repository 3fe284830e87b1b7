/*
 * Helpers that return the evidence (the server, slot and messages that a caption is about) for
 * several sentences of a run's closing caption.
 */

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

/**
 * Returns what a caption refers to when it says that a value was chosen: the proposer, the slot and
 * the accept that completed the majority.
 */
export const getChoiceEvidence = ({ ballot, slot, accepts }: Choice): Evidence => ({
  server: ballot.server,
  slot,
  citations: citeMessage(accepts.at(-1)),
});

/**
 * Returns what a caption refers to when it says that a proposer adopted a value. The message is the
 * promise that reported the vote or, if the vote was the proposer's own, one of its accepts.
 */
export const getAdoptionEvidence = ({ proposer, slot, promise, accepts }: Adoption): Evidence => ({
  server: proposer,
  slot,
  citations: citeMessage(promise ?? accepts.find(({ hadEffect }) => hadEffect)),
});

/**
 * Returns what a caption refers to when it says that a leader was elected: the leader and the
 * promise that completed its majority.
 */
export const getTakeoverEvidence = (
  source: RunSource,
  { leader, eventIndex }: Takeover,
): Evidence => ({
  server: leader,
  slot: null,
  citations: citeMessage(getCause(source, eventIndex)),
});
