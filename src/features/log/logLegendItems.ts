import type { LogCellState } from '../../session/selectors/logCells';
import {
  capitalize,
  PROTOCOL_TRAITS,
  type ProtocolLabels,
} from '../../session/selectors/protocolLabels';
import type { SessionState } from '../../session/state';

type Protocol = SessionState['snapshot']['protocol'];

/** A cell state, or a marker that applies across states. */
interface LegendItem {
  readonly state:
    | LogCellState['state']
    | 'same'
    | 'other'
    | 'hole'
    | 'applied'
    | 'window'
    | 'change';
  readonly word: string;
  readonly glyph: string;
  readonly title: string;
}

interface LegendOptions {
  readonly clerks: boolean;
  readonly observer: boolean;
}

export function getLogLegendItems(
  protocol: Protocol,
  terms: ProtocolLabels,
  { clerks, observer }: LegendOptions,
): readonly LegendItem[] {
  const isBasic = PROTOCOL_TRAITS[protocol].isPerInstance;
  // A basic Paxos log is applied only if it serves clerks.
  const isApplied = !isBasic || clerks;
  return [
    {
      state: 'untouched',
      word: terms.untouched,
      glyph: '·',
      title: `This server holds nothing of the ${terms.position}.`,
    },
    // With a leader, a promise covers the whole log and is not shown per slot.
    ...(isBasic ? [getPromisedItem(terms)] : []),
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
      title: isBasic
        ? 'Below Min: every server is done with it.'
        : `Below the first non-cleared slot: ${PROTOCOL_TRAITS[protocol].hasSeparateRoles ? 'enough replicas have' : 'every server has'} ${terms.applied} it.`,
    },
    ...(isApplied ? [applied(terms)] : []),
    ...(PROTOCOL_TRAITS[protocol].hasSeparateRoles ? RECONFIGURATION_ITEMS : []),
  ];
}

/** For protocols in which log entries change the membership. */
const RECONFIGURATION_ITEMS: readonly LegendItem[] = [
  {
    state: 'window',
    word: 'window',
    glyph: '',
    title:
      'The bracket over the cells: the slots in which this server may propose. It moves on with what is applied.',
  },
  {
    state: 'change',
    word: 'others vote',
    glyph: '',
    title: 'The double line: a reconfiguration takes effect here, a window after its own slot.',
  },
];

const getPromisedItem = ({ promised: word, accepted }: ProtocolLabels): LegendItem => ({
  state: 'promised',
  word,
  glyph: '',
  title: `This server ${word} a ballot and ${accepted} nothing.`,
});

/** Markers for chosen values at servers that have not learned them. */
const getObserverItems = ({ accepted, chosen }: ProtocolLabels): readonly LegendItem[] => [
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

const applied = ({ applied: word, position: slot }: ProtocolLabels): LegendItem => ({
  state: 'applied',
  word,
  glyph: '',
  title: `The line under the cells: this server has ${word} every ${slot} up to its end, in order.`,
});
