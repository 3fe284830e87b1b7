import type { LogPresenter } from '../../shared/presenter.ts';
import { describeProgress, NO_PROGRESS_HEARD } from '../../shared/presenterHelpers.ts';
import type { ProtocolLabels } from '../../shared/protocolLabels.ts';
import type { LogMarker } from '../../shared/viewModels.ts';
import type { BasicTypes } from './types.ts';

const getMarkers = ({ position: slot }: ProtocolLabels): readonly LogMarker[] => [
  {
    of: 'firstKept',
    name: 'Min',
    label: 'Min',
    title: `Min is one more than the lowest Done that this server has heard. It has forgotten every ${slot} below.`,
  },
  {
    of: 'lastHeard',
    name: 'Max',
    label: 'Max',
    title: `Max: the highest ${slot} this server has heard of`,
  },
  {
    of: 'done',
    name: 'Done',
    label: 'Done',
    title: `Done is the highest ${slot} that this server’s application no longer needs.`,
  },
];

export const logPresenter: LogPresenter<BasicTypes> = {
  getMarkers,
  getDone: ({ done }, server) => done[server - 1],
  describeGarbageCollection({ data }) {
    if (!data) return NO_PROGRESS_HEARD;
    const servers = data.done.map((_, i) => i + 1);
    return describeProgress(servers, data.done, 0);
  },
};
