import { formatLogCellLabel, type LogCellState } from '../../session/selectors/logCells';
import type { ProtocolLabels } from '../../session/selectors/protocolLabels';
import { truncateLongValue } from './truncateLongValue';

/** A cell's accessible name and tooltip. */
export const describeLogCell = (cell: LogCellState, terms: ProtocolLabels): string =>
  formatLogCellLabel({ ...cell, value: truncateLongValue(cell.value) }, terms);
