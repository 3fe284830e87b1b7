/*
 * Builds the part of the cluster diagram's model that shows majorities and the values that they
 * have chosen.
 */

import { getSlotFacts } from '#engine/safety/recordFacts';
import type { Snapshot } from '#engine/scenario/run';
import { type SlideOptions, showsChosen } from '#engine/session/lesson/slideOptions';
import type { Preferences } from '#engine/session/state/preferences';
import type { BallotVotes } from '#protocols/api/historyVariables';
import { compareBallots, isSameBallot } from '#protocols/shared/ballot';
import { majoritySize } from '#protocols/shared/quorum';
import type { Value } from '#protocols/shared/value';
import type { ServerView } from '#protocols/shared/viewModels';
import type { VocabularyName } from '#protocols/shared/vocabulary';
import { type Address, formatAddress } from '#simulator/address';
import type { ChosenModel, ClusterModel, QuorumModel, TextLine } from '../types.ts';
import { getShownValue, strong, type TextContext } from './serverModels.ts';

export interface QuorumOptions {
  readonly snapshot: Snapshot;
  readonly slot: number;
  /** The options of the lesson slide that is being shown. Absent in the sandbox. */
  readonly slide?: SlideOptions;
  readonly preferences: Pick<Preferences, 'observer'> & { readonly words: VocabularyName };
  readonly quorums?: readonly (readonly Address[])[];
  /**
   * Whether the slide is asking the user a question. A majority's label then does not say what the
   * majority did, because that could give the answer away.
   */
  readonly isQuestionOpen?: boolean;
}

/**
 * Returns what the cluster diagram shows about majorities in one slot: the quorums to outline, the
 * chosen values that no quorum's label already names, and the votes on which both are based.
 */
export function getQuorumMarks(
  { snapshot, slot, slide, preferences, quorums: pointed = [], isQuestionOpen }: QuorumOptions,
  views: readonly ServerView[],
  context: TextContext,
): Pick<ClusterModel, 'quorums' | 'chosen'> & { readonly votes: readonly BallotVotes[] } {
  const { terms, acceptors, formatValue } = context;
  const { chosen, ballots, learned } = getSlotFacts(snapshot.facts, slot);
  const hidesChosen = slide !== undefined && !showsChosen(slide, slot);
  // Of the majorities that chose one value, the first is kept.
  const unnamed = new Map(
    preferences.observer && !hidesChosen ? chosen.toReversed().map((one) => [one.value, one]) : [],
  );
  const votes: BallotVotes[] = [];

  const quorums = pointed.map((servers): QuorumModel => {
    const shared = ballots.filter((one) => servers.every((id) => one.acceptors.includes(id)));
    const vote = shared.find(({ value }) => unnamed.has(value)) ?? shared.at(-1);
    const kind = isMajority(servers, views) ? 'majority' : 'quorum';
    const names = servers.map(formatAddress).join(', ');
    const plain = [strong(`${kind}:`), strong(names)];
    const mayCount =
      !isQuestionOpen && !hidesChosen && servers.every((id) => acceptors.includes(id));
    const count = `${servers.length} of ${acceptors.length}`;
    const describe = (deed: string): TextLine => (mayCount ? [strong(count), strong(deed)] : plain);
    const members = views.filter(({ address }) => servers.includes(address));
    if (!vote || hidesChosen) {
      return {
        servers,
        namingLabel: plain,
        label: haveOnlyPromised(members, ballots) ? describe(terms.promised) : plain,
      };
    }
    // If a later majority accepted the same value, describe its promises, which passed that value
    // on.
    const repeatsValue = votes.some(
      ({ value, ballot }) => value === vote.value && compareBallots(ballot, vote.ballot) < 0,
    );
    // The card of a server that has decided no longer shows its vote, but still shows its promise.
    const showOnlyPromises = members.every(
      ({ promised, decided }) => decided !== null && isSameBallot(promised, vote.ballot),
    );
    if (repeatsValue && showOnlyPromises)
      return { servers, label: describe(terms.promised), namingLabel: plain };
    if (!votes.some(({ value }) => value === vote.value))
      votes.push({ ...vote, acceptors: servers });
    const { styleIndex } = formatValue(vote.value);
    // In the sandbox, the title says what is chosen.
    const namesChoice = slide !== undefined && kind === 'majority' && unnamed.delete(vote.value);
    if (!namesChoice)
      return { servers, styleIndex, label: describe(terms.accepted), namingLabel: plain };
    const choice = getChosenLine(vote.value, context);
    return {
      servers,
      styleIndex,
      label: [...choice, { text: count, startsLine: true }, { text: `${terms.accepted} it` }],
      namingLabel: [...choice, { text: `by ${names}`, startsLine: true }],
    };
  });

  const place = slide && context.namesSlot ? [{ text: `in ${terms.position} ${slot}` }] : [];
  function describeChoice({ value, acceptors: voters }: BallotVotes): ChosenModel {
    const holders = views
      .filter((view) => voters.includes(view.address) && getShownValue(view) === value)
      .map(({ address }) => address);
    // A PMMC leader knows of a majority before any replica has learned the value.
    const isKnown = learned.length > 0 || views.some((view) => view.hasCommanderEnded);
    return {
      label: [...getChosenLine(value, context), ...place],
      remark: isKnown ? undefined : 'but nobody knows',
      servers: holders.length > 0 ? holders : voters,
    };
  }
  return {
    quorums,
    chosen: [...unnamed.values()].map(describeChoice),
    votes: [...votes, ...unnamed.values()],
  };
}

/**
 * Whether all these servers have promised the same ballot, and none of them except the ballot's
 * proposer has voted in it yet.
 */
function haveOnlyPromised(
  members: readonly ServerView[],
  ballots: readonly BallotVotes[],
): boolean {
  const ballot = members[0]?.promised;
  if (!ballot) return false;
  const voters = ballots.flatMap((one) => (isSameBallot(one.ballot, ballot) ? one.acceptors : []));
  return members.every(
    ({ address, promised }) =>
      isSameBallot(promised, ballot) && (address === ballot.server || !voters.includes(address)),
  );
}

function isMajority(servers: readonly Address[], views: readonly ServerView[]): boolean {
  const acceptors = views.filter(({ roles }) => roles.includes('acceptor'));
  const members = acceptors.filter(({ address }) => servers.includes(address));
  return members.length >= majoritySize(acceptors.length);
}

const getChosenLine = (value: Value, { terms, formatValue }: TextContext): TextLine => [
  strong('★'),
  formatValue(value),
  strong(`is ${terms.chosen}`),
];
