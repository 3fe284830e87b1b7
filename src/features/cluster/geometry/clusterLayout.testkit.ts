import {
  type ClusterLayout,
  type ClusterLayoutOptions,
  computeClusterLayout,
} from './clusterLayout';

/** Defaults to five servers on a canvas of the usual size. */
export function createTestLayout(request: Partial<ClusterLayoutOptions> = {}): ClusterLayout {
  const usual = {
    count: 5,
    clerks: 0,
    firstClerk: 1,
    canvas: { width: 435, height: 322 },
    scale: 1,
    sides: null,
    touch: false,
  };
  return computeClusterLayout({ ...usual, ...request });
}
