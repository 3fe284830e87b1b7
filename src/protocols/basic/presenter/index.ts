import type { Presenter } from '../../shared/presenter.ts';
import { createProtocolLabels } from '../../shared/protocolLabels.ts';
import { eventPresenter } from './events.ts';
import { logPresenter } from './log.ts';
import { describeMessage, getMessageFields } from './messages.ts';
import { describeServer } from './server.ts';
import type { BasicTypes } from './types.ts';

export const basicPresenter: Presenter<BasicTypes> = {
  labels: createProtocolLabels({
    position: 'instance',
    shortPosition: 'inst.',
    first: 0,
    untouched: 'untouched',
    forgotten: 'forgotten',
  }),
  describeMessage,
  getMessageFields,
  heartbeatKinds: [],
  describeServer,
  getApplyingRole: ({ clerks }) => (clerks > 0 ? 'replica' : 'learner'),
  hasRole: (role, { clerks }) => role !== 'replica' || clerks > 0,
  log: logPresenter,
  events: eventPresenter,
};
