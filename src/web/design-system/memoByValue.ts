import { type FunctionComponent, memo, type NamedExoticComponent, type ReactNode } from 'react';
import { isJsonEqual } from '#lib/json';

type WithChildren<Props> = Props & { readonly children?: ReactNode };

/**
 * Like React's `memo`, but compares props by value. Use it for a component whose props are plain
 * data that is rebuilt on every step of the simulation.
 */
export function memoByValue<Props extends object>(
  View: FunctionComponent<Props>,
): NamedExoticComponent<Props> {
  return memo(
    View,
    (before: WithChildren<Props>, now: WithChildren<Props>) =>
      before.children === now.children &&
      isJsonEqual({ ...before, children: null }, { ...now, children: null }),
  );
}
