import { Eye } from 'lucide-react';
import type { PopupTriggerProps } from '../../../ui/lazyPopup';

export function ViewMenuButton(props: PopupTriggerProps) {
  return (
    <button
      type="button"
      className="button"
      title="Theme, and what is shown"
      aria-haspopup="menu"
      {...props}
    >
      <Eye size={16} aria-hidden="true" /> <span className="header-word">View</span>
    </button>
  );
}
