import type { Presenter } from '../../shared/presenter';
import { createProtocolLabels } from '../../shared/protocolLabels';
import { eventPresenter } from './events';
import { logPresenter } from './log';
import { describeMessage, getMessageFields } from './messages';
import { describeServer } from './server';
import type { BasicTypes } from './types';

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
