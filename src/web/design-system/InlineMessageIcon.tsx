import type { MessageCategory } from '#protocols/shared/viewModels';
import { MessageIcon } from './MessageIcon.tsx';

export function InlineMessageIcon({ sign }: { sign: MessageCategory }) {
  return (
    <svg className="kind-mark" viewBox="-8 -8 16 16" aria-hidden="true">
      <MessageIcon sign={sign} size={10} />
    </svg>
  );
}
