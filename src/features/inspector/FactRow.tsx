import type { ReactNode } from 'react';

/** One entry of a definition list. A long value is truncated and shown in full in its tooltip. */
export function FactRow({ name, children }: { name: string; children: ReactNode }) {
  return (
    <div>
      <dt>{name}</dt>
      <dd title={typeof children === 'string' ? children : undefined}>{children}</dd>
    </div>
  );
}
