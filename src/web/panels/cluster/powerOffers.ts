import { type LucideIcon, Play, Power, RotateCcw } from 'lucide-react';
import type { SimNode } from '#simulator/world';

interface PowerOffer {
  readonly verb: string;
  readonly Icon: LucideIcon;
}

/** The verb and icon of a server's power button, by the server's current status. */
export const POWER_OFFERS: Readonly<Record<SimNode<unknown>['status'], PowerOffer>> = {
  up: { verb: 'Crash', Icon: Power },
  crashed: { verb: 'Restart', Icon: RotateCcw },
  paused: { verb: 'Resume', Icon: Play },
};
