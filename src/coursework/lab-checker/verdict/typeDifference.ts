import { citeLines, formatImportedValue } from '../properties/sentenceParts.ts';
import type { TypeDifference } from '../runs/valueTypes.ts';
import type { ImportedTrace } from '../trace.ts';

export const describeTypeDifference = (
  trace: ImportedTrace,
  { text, line, stringLine }: TypeDifference,
): string =>
  `The value ${formatImportedValue(text)} ${citeLines(trace, line)} and the string ${formatImportedValue(JSON.stringify(text))} ${citeLines(trace, stringLine)} differ only in type.`;
