import type { TracedMessage } from '../../session/selectors/runTrace';
import { formatBallotLabel } from '../../ui/messageLabel';

/** In pixels at text scale 1. */
export const LABEL_FONT_SIZE = 12;

/** The same label as in the cluster view. */
export const formatArrowLabel = ({ message }: TracedMessage, focus: number): string =>
  formatBallotLabel(message, focus);
