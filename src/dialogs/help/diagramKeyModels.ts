import type { ProtocolLabels } from '../../paxos/protocolLabels';
import type { ClusterModel, ServerModel } from '../../ui/diagrams/cluster/model';
import type { LogCell, LogGridModel } from '../../ui/diagrams/log/model';
import type { TimelineArrow, TimelineModel } from '../../ui/diagrams/timeline/model';
import type { VoteCell, VotesModel } from '../../ui/diagrams/votes/model';

// One moment in all four diagrams. S3 has crashed. S1 and S2 have promised ballot 1.S1 and accepted
// A, so A is chosen, but S2's vote is still in flight and no server knows it.

type Terms = Pick<ProtocolLabels, 'promised' | 'accepted' | 'chosen'>;

const NAMES = ['S1', 'S2', 'S3'];
const CRASHED = 2;
const BALLOT = '1.S1';
const VALUE = { text: 'A', styleIndex: 0 };
const CHIP = { ...VALUE, kind: 'value' } as const;

export function getKeyCluster({ promised, accepted }: Terms): ClusterModel {
  const ballot = { text: BALLOT, kind: 'strong' } as const;
  const rows = [
    { parts: [{ text: promised, kind: 'term' }, ballot], priority: 1 },
    { parts: [{ text: accepted, kind: 'term' }, ballot, CHIP], priority: 2 },
  ] as const;
  const servers = NAMES.map(
    (name, id): ServerModel => ({
      id,
      name,
      accessibleName: name,
      status: id === CRASHED ? 'crashed' : 'up',
      tags: id === CRASHED ? ['crashed'] : [],
      isLeader: false,
      showsSlot: false,
      violation: null,
      rows: id === CRASHED ? [] : rows,
    }),
  );
  return {
    servers,
    clients: [],
    messages: [
      {
        id: 0,
        from: 1,
        to: 0,
        accessibleName: 'accepted',
        category: 'accepted',
        state: 'in-flight',
        isMinor: false,
        lines: [[{ text: 'accepted' }, ballot]],
      },
    ],
    slotLabel: null,
    cardLines: rows.length,
    groups: [],
    cuts: [],
    quorums: [],
    chosen: [],
    violation: null,
  };
}

const MESSAGES = [
  ['prepare', 0, 1, 0, 'delivered'],
  ['prepare', 0, 2, 0, 'dropped'],
  ['promise', 1, 0, 1, 'delivered'],
  ['accept', 0, 1, 2, 'delivered'],
  ['accept', 0, 2, 2, 'dropped'],
  ['accepted', 1, 0, 3, 'pending'],
] as const;

const at = (step: number): TimelineArrow['sent'] => ({ step, time: step * 10 });

export const KEY_TIMELINE: TimelineModel = {
  lanes: NAMES.map((name, id) => ({ id, name })),
  arrows: MESSAGES.map(([name, from, to, step, status], id) => ({
    id,
    from,
    to,
    sent: at(step),
    end: at(step + 1),
    status,
    category: name,
    lines: [[{ text: name, kind: 'name' }, ...(name === 'accept' ? [CHIP] : [])]],
    name,
  })),
  notes: [],
  spans: [{ lane: CRASHED, kind: 'crashed', from: at(-1), to: null, label: 'crashed' }],
  markers: [],
  firstStep: 0,
  currentStep: 3,
};

export function getKeyLog({ accepted, chosen }: Terms): LogGridModel {
  const empty: LogCell = { kind: 'empty', accessibleName: '', value: null, detail: '', status: '' };
  const vote: LogCell = {
    ...empty,
    kind: 'accepted',
    value: VALUE,
    detail: BALLOT,
    status: accepted,
  };
  return {
    slotTerm: 'slot',
    chosenHeading: chosen,
    fields: [],
    rows: NAMES.map((name, id) => ({
      id,
      name,
      accessibleName: name,
      detail: id === CRASHED ? 'crashed' : '',
      isDown: id === CRASHED,
      values: [],
    })),
    columnCount: 2,
    isOpenEnded: false,
    getColumn: (index) => ({
      slot: index + 1,
      accessibleName: '',
      chosen: { accessibleName: '', values: index === 0 ? [VALUE] : [] },
      cells: NAMES.map((_, id) => (index === 0 && id !== CRASHED ? vote : empty)),
    }),
    valueWidth: 2,
    notes: [],
    footerLines: 0,
  };
}

export function getKeyVotes({ promised, accepted, chosen }: Terms): VotesModel {
  const toCell = (hasVoted: boolean): VoteCell => ({
    state: hasVoted ? 'accepted' : 'empty',
    value: hasVoted ? VALUE : null,
    label: hasVoted ? accepted : '',
    hasPromised: hasVoted,
    isChosen: hasVoted,
    isLit: false,
    pick: null,
  });
  const cells = NAMES.map((_, id) => toCell(id !== CRASHED));
  return {
    acceptors: NAMES,
    rows: [{ ballot: 1, label: BALLOT, isActive: false, cells }],
    chosen: [`${VALUE.text} is ${chosen}`],
    note: '',
    promisedLabel: promised,
  };
}
