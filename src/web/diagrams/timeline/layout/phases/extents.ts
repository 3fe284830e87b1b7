import type { TimelinePhase } from '../../types/marks.ts';

export interface Extent {
  readonly x1: number;
  readonly x2: number;
}

export interface PhaseExtent extends Extent {
  readonly phase: TimelinePhase;
  readonly sender: number;
}
