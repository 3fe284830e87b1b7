import { getAt } from '#lib/intMap';
import { isJsonEqual } from '#lib/json';
import { formatAddress } from '#simulator/address';
import { phrase } from '../../shared/phrase.ts';
import type { EventPresenter } from '../../shared/presenter.ts';
import { getEventInstance } from '../adapter/getEventInstance.ts';
import type { BasicTypes } from './types.ts';

export const eventPresenter: EventPresenter<BasicTypes> = {
  notables: {
    'proposer.start': 'start',
    'proposer.retry': 'retry',
    'learner.learn': 'decide',
    'library.done': 'done',
    'library.forget': 'forget',
    'replica.poll': 'poll',
  },
  decidingRules: ['proposer.decide'],
  conflictRules: ['acceptor.rejectPrepare', 'acceptor.rejectAccept'],
  routineRules: [],
  routineTimers: [],

  getEventSlot: (event) =>
    getEventInstance({ event, outcome: { node: null, posted: [], ended: null, explanations: [] } }),
  getNote(rule, { seq, ballot, present }) {
    if (rule === 'library.startForgotten') return `Start(${seq}) ignored`;
    const isLate = rule === 'proposer.ignoreReply' && present && !isJsonEqual(ballot, present);
    return isLate ? 'old ballot: ignored' : null;
  },
  omitsSlot: (rule) => !/^(library|clerk|replica)\./.test(rule) && rule !== 'proposer.start',

  getContextFacts({ seq, from }, before, { ended }) {
    const instance = before && typeof seq === 'number' ? getAt(before.instances, seq) : undefined;
    const message = ended && ended.wire.from === from ? ended.wire.message : null;
    return {
      phase: instance?.proposer.value,
      behind: message?.kind === 'reject' ? message.promised : undefined,
    };
  },

  describeLostDecision(message, sender, to) {
    if (message.kind !== 'decided') return '';
    if (message.attempt === undefined) return phrase` In this run, a decision is sent only once.`;
    if (!sender) return '';
    const announcement = getAt(sender.instances, message.seq)?.proposer.context.announcement;
    return announcement && !announcement.answered.includes(to)
      ? phrase` ${formatAddress(sender.self)} keeps sending the decision until ${formatAddress(to)} answers.`
      : '';
  },
};
