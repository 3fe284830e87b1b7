import { ChevronDown } from 'lucide-react';
import './moreButton.css';

interface MoreButtonProps {
  /** Accessible name and tooltip, such as "More commands". */
  readonly name: string;
  readonly open: boolean;
  onOpenChange(open: boolean): void;
}

/** Reveals the controls that a toolbar hides. */
export function MoreButton({ name, open, onOpenChange }: MoreButtonProps) {
  return (
    <button
      type="button"
      className="button more"
      aria-label={name}
      title={name}
      aria-expanded={open}
      onClick={() => onOpenChange(!open)}
    >
      More
      <ChevronDown size={14} aria-hidden="true" />
    </button>
  );
}
