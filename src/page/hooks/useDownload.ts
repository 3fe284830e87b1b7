import { useEffect, useRef, useState } from 'react';
import { loadCode } from '../loadCode';
import { usePageSession } from './useSession';

const downloaded = new WeakMap<() => Promise<unknown>, unknown>();

/**
 * The module of a dynamic import, or undefined until it has arrived. `load` must be a constant, or
 * null while the module is not wanted.
 * @param onFailure undoes what asked for the module, before the error is reported
 */
export function useDownload<Module>(
  load: (() => Promise<Module>) | null,
  onFailure: () => unknown,
): Module | undefined {
  const { reportError } = usePageSession();
  const [code, setCode] = useState((load ? downloaded.get(load) : undefined) as Module | undefined);
  const latestOnFailure = useRef(onFailure);
  latestOnFailure.current = onFailure;
  useEffect(() => {
    if (code || !load) return;
    let isWanted = true;
    loadCode(load).then(
      (module) => {
        downloaded.set(load, module);
        setCode(module);
      },
      async (error) => {
        if (!isWanted) return;
        await latestOnFailure.current();
        reportError(error);
      },
    );
    return () => {
      isWanted = false;
    };
  }, [code, load, reportError]);
  return load ? code : undefined;
}
