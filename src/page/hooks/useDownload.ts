import { useEffect, useRef, useState } from 'react';
import { loadCode } from '../loadCode';
import { usePageSession } from './useSession';

const downloaded = new WeakMap<() => Promise<unknown>, unknown>();

/**
 * The module of a dynamic import, or undefined until it has arrived. `load` must be a constant.
 * @param onFailure undoes what asked for the module, before the error is reported
 */
export function useDownload<Module>(
  load: () => Promise<Module>,
  onFailure: () => unknown,
): Module | undefined {
  const { reportError } = usePageSession();
  const [code, setCode] = useState(downloaded.get(load) as Module | undefined);
  const latestOnFailure = useRef(onFailure);
  latestOnFailure.current = onFailure;
  useEffect(() => {
    if (code) return;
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
  return code;
}
