import { useDownload, usePrefetch } from '../../hooks/useDownload.ts';

export type Definitions = Readonly<Record<string, string>>;

const loadDefinitions = () => import('#engine/scenario/course/definitions');

/** The glossary's definitions by term, once they are wanted and have arrived. */
export function useDefinitions(
  isWanted: boolean,
  onFailure = (): void => {},
): Definitions | undefined {
  usePrefetch(loadDefinitions);
  return useDownload(isWanted ? loadDefinitions : null, onFailure)?.DEFINITIONS;
}
