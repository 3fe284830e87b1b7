import type { ProtocolLabels } from '../../paxos/protocolLabels';
import type { LogCellState } from '../../paxos/viewModels';
import { formatLogCellLabel } from '../../session/selectors/logCells';
import { truncateLongValue } from './truncateLongValue';

/** A cell's accessible name and tooltip. */
export const describeLogCell = (cell: LogCellState, terms: ProtocolLabels): string =>
  formatLogCellLabel({ ...cell, value: truncateLongValue(cell.value) }, terms);
