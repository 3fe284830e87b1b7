import { capitalize, type ProtocolLabels } from '../../paxos/protocolLabels';
import type { LogLegendItem } from '../../paxos/viewModels';
import { getPresenter } from '../../protocols/presenters';
import { getProtocol } from '../../session/selectors/protocolLabels';
import type { SessionState } from '../../session/state';

type Protocol = SessionState['snapshot']['protocol'];

interface LegendOptions {
  readonly clerks: boolean;
  readonly observer: boolean;
}

export function getLogLegendItems(
  protocol: Protocol,
  terms: ProtocolLabels,
  { clerks, observer }: LegendOptions,
): readonly LogLegendItem[] {
  const { hasLeader } = getProtocol(protocol);
  const { log } = getPresenter(protocol);
  const isApplied = clerks || log.getMarkers(terms).some(({ of }) => of === 'applied');
  return [
    {
      state: 'untouched',
      word: terms.untouched,
      glyph: '·',
      title: `This server holds nothing of the ${terms.position}.`,
    },
    // With a leader, a promise covers the whole log and is not shown per slot.
    ...(hasLeader ? [] : [getPromisedItem(terms)]),
    {
      state: 'accepted',
      word: terms.accepted,
      glyph: '',
      title: `This server ${terms.accepted} a value at a ballot: one vote, and it takes a majority.`,
    },
    ...(observer ? getObserverItems(terms) : []),
    {
      state: 'decided',
      word: terms.decided,
      glyph: '✓',
      title: `${capitalize(terms.decided)}: this server knows that a majority ${terms.accepted} the value.`,
    },
    {
      state: 'hole',
      word: 'hole',
      glyph: '',
      title: `Not ${terms.decided} here, while a later ${terms.position} is${isApplied ? `: nothing beyond it can be ${terms.applied}` : ''}.`,
    },
    {
      state: 'forgotten',
      word: terms.forgotten,
      glyph: '✕',
      title: log.describeForgotten(terms),
    },
    ...(isApplied ? [applied(terms)] : []),
    ...(log.extraLegendItems ?? []),
  ];
}

const getPromisedItem = ({ promised: word, accepted }: ProtocolLabels): LogLegendItem => ({
  state: 'promised',
  word,
  glyph: '',
  title: `This server ${word} a ballot and ${accepted} nothing.`,
});

/** Markers for chosen values at servers that have not learned them. */
const getObserverItems = ({ accepted, chosen }: ProtocolLabels): readonly LogLegendItem[] => [
  {
    state: 'same',
    word: chosen,
    glyph: '★',
    title: `A majority ${accepted} the value that this server holds, which does not know it yet.`,
  },
  {
    state: 'other',
    word: `another is ${chosen}`,
    glyph: '≠',
    title: `A majority ${accepted} a value that this server does not hold: it holds another, or none.`,
  },
];

const applied = ({ applied: word, position: slot }: ProtocolLabels): LogLegendItem => ({
  state: 'applied',
  word,
  glyph: '',
  title: `The line under the cells: this server has ${word} every ${slot} up to its end, in order.`,
});
