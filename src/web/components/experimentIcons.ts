import type { LucideIcon } from 'lucide-react';
import {
  Bug,
  FlaskConical,
  MousePointerClick,
  Split,
  SquareDashed,
  Swords,
  Trash2,
  ZapOff,
} from 'lucide-react';
import { BE_THE_NETWORK_TITLE } from '#engine/scenario/beTheNetwork';

const ICONS: Readonly<Record<string, LucideIcon>> = {
  'Race two proposers': Swords,
  'Make a hole': SquareDashed,
  'Block garbage collection': Trash2,
  'Crash the proposer': ZapOff,
  'Crash the leader': ZapOff,
  'Split the network': Split,
  [BE_THE_NETWORK_TITLE]: MousePointerClick,
  'See a bug': Bug,
};

/** The icon of an experiment, in the sidebar and in Search. */
export const getExperimentIcon = (title: string): LucideIcon => ICONS[title] ?? FlaskConical;
