import { InlineValueBadge } from '../../page/components/InlineValueBadge';

export function DecidedValue({ value }: { readonly value: string }) {
  return (
    <span className="card-decided">
      ✓ <InlineValueBadge value={value} />
    </span>
  );
}
