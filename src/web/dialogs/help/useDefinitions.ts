import { useDownload, usePrefetch } from '../../hooks/useDownload.ts';

export type Definitions = Readonly<Record<string, string>>;

const loadDefinitions = () => import('#engine/scenario/course/definitions');

/**
 * Returns the glossary's definitions by term. They are loaded lazily, so the result is undefined
 * until `isWanted` is true and the download has finished.
 */
export function useDefinitions(
  isWanted: boolean,
  onFailure = (): void => {},
): Definitions | undefined {
  usePrefetch(loadDefinitions);
  return useDownload(isWanted ? loadDefinitions : null, onFailure)?.DEFINITIONS;
}
