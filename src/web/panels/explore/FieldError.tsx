import { useStore } from 'zustand';
import { useExplorer } from './useExplorer';

export function FieldError({ field, id }: { field: string; id: string }) {
  const explorer = useExplorer();
  const reason = useStore(explorer.store, ({ formError }) =>
    formError?.field === field ? formError.reason : null,
  );
  return (
    <p id={id} className="explore-refusal" role="alert">
      {reason}
    </p>
  );
}
