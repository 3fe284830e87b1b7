import { getAt } from '#lib/intMap';
import type { Address } from '#simulator/address';
import { formatAddress } from '#simulator/address';
import type {
  InspectedServer,
  RoleDetails,
  ServerInspection,
} from '../../api/protocolInspector.ts';
import { formatBallot } from '../../shared/ballot.ts';
import type { Fact } from '../../shared/detailBlocks.ts';
import { type DetailBlock, namedValuesBlock, type TableCell } from '../../shared/detailBlocks.ts';
import { type PhraseOrString, phrase } from '../../shared/phrase.ts';
import { capitalize } from '../../shared/protocolLabels.ts';
import { majoritySize } from '../../shared/quorum.ts';
import { formatCountdown, formatValue } from '../../shared/ruleText.ts';
import type { Value } from '../../shared/value.ts';
import { formatShortEntry } from '../../shared/valueLabels.ts';
import type { ProposerContext } from '../index.ts';
import type { BasicTypes } from '../presenter/types.ts';

type Server = InspectedServer<BasicTypes>;

const KV_REPLICA: RoleDetails = { role: 'replica', blocks: [{ kind: 'keyValue' }] };

/** Returns the Inspector panel's details for a server's roles in one instance. */
export function inspectServer(server: Server): ServerInspection {
  return {
    summary: [],
    roles: [
      { role: 'proposer', blocks: describeProposer(server) },
      { role: 'acceptor', blocks: [] },
      { role: 'learner', blocks: [describeLearner(server)] },
      { role: 'library', blocks: describeGarbageCollection(server) },
      ...(server.world.clerks.length > 0 ? [KV_REPLICA] : []),
    ],
  };
}

const formatOptional = (value: Value | null = null): string =>
  value === null ? '–' : formatShortEntry(value);

function readInstance({ data, slot }: Server) {
  const instance = data ? getAt(data.instances, slot) : undefined;
  return {
    decided: instance?.learner.context.value ?? null,
    isForgotten: data !== null && slot < data.min,
  };
}

function describeLearner(server: Server): DetailBlock {
  const { decided, isForgotten } = readInstance(server);
  const { terms } = server;
  if (isForgotten) return { kind: 'text', text: 'Forgotten: the instance is below Min here.' };
  return decided === null
    ? { kind: 'text', text: `Not ${terms.decided} here, whatever may be ${terms.chosen}.` }
    : { kind: 'text', text: capitalize(terms.decided), value: formatShortEntry(decided) };
}

/**
 * Returns the Inspector panel's details for the proposer. There are none while the server is down,
 * because proposer state is not stored on disk.
 */
function describeProposer(server: Server): readonly DetailBlock[] {
  const { state, slot, world } = server;
  const proposer = state ? getAt(state.instances, slot)?.proposer : undefined;
  const context = proposer?.context;
  if (!context?.ballot) return [];
  return [
    ...describeReports(context),
    { kind: 'footnote', text: describeRetry(server, proposer?.value === 'decided') },

    {
      kind: 'table',
      columns: [
        { label: `needs ${majoritySize(world.nodes.length)}` },
        { label: 'promises', count: context.promises.length },
        { label: 'acceptances', count: context.acceptances.length },
      ],
      rows: world.nodes.map(({ address }) => getReplyCells(context, address)),
    },
    namedValuesBlock(
      ['own value', formatOptional(context.own)],
      ['ballot', formatBallot(context.ballot)],
      ['proposes', formatOptional(context.value)],
      ['round', context.rounds],
    ),
  ];
}

/** Lists the votes that the promises reported to the proposer, of which it adopts one. */
function describeReports({ promises }: ProposerContext): readonly DetailBlock[] {
  const reports = promises.flatMap(({ from, vote }): Fact[] =>
    vote
      ? [
          [
            `${formatAddress(from)} reported`,
            `${formatBallot(vote.ballot)} ${formatValue(vote.value)}`,
          ],
        ]
      : [],
  );
  return reports.length > 0 ? [namedValuesBlock(...reports)] : [];
}

const NOT_ASKED: TableCell = { text: '–', state: 'none' };
const NO_REPLY: TableCell = { text: '…', state: 'none', tooltip: 'no reply yet' };

/** One acceptor's replies to the current ballot, in phase 1 and phase 2. */
function getReplyCells(proposer: ProposerContext | undefined, acceptor: Address): TableCell[] {
  if (!proposer?.ballot) return [NOT_ASKED, NOT_ASKED];
  const promise = proposer.promises.find(({ from }) => from === acceptor);
  const rejection = proposer.rejections.find(({ from }) => from === acceptor);
  const higher = rejection && formatBallot(rejection.promised);
  const withoutConsent: TableCell = higher
    ? { text: `✕ has ${higher}`, state: 'rejected', tooltip: `rejected: it had promised ${higher}` }
    : NO_REPLY;
  const promiseCell = promise && getPromiseCell(promise);
  // Phase 1 rejections are discarded when phase 2 begins.
  if (proposer.value === null) return [promiseCell ?? withoutConsent, NOT_ASKED];
  const hasAccepted = proposer.acceptances.includes(acceptor);
  return [
    promiseCell ?? NO_REPLY,
    hasAccepted ? { text: 'accepted', state: 'accepted' } : withoutConsent,
  ];
}

function getPromiseCell({ vote }: ProposerContext['promises'][number]): TableCell {
  if (!vote) return { text: 'no vote', state: 'promised', tooltip: 'promised, nothing accepted' };
  const text = `${formatBallot(vote.ballot)}: ${formatShortEntry(vote.value)}`;
  return { text, state: 'promised', tooltip: `promised, and reported ${text}` };
}

function describeRetry(
  { world, address, slot, state }: Server,
  isDecided: boolean,
): PhraseOrString {
  const timer = world.timers.find(
    ({ node, name }) => node === address && name.endsWith(` ${slot}`),
  );
  if (!timer || !state) return 'No retry timer is running.';
  const action = isDecided ? phrase`Retransmits the decision` : 'Retries';
  if (world.delivery === 'manual')
    return phrase`${action} when you fire its timer: timers are manual here.`;
  const unless = isDecided ? 'every server has acknowledged it' : phrase`it is decided`;
  return phrase`${action} ${formatCountdown(timer.at - world.now)} unless ${unless}.`;
}

function describeGarbageCollection({ data }: Server): readonly DetailBlock[] {
  const { min = 0, max = -1 } = data ?? {};
  return [namedValuesBlock(['Min', min], ['Max', max < 0 ? '–' : max])];
}
