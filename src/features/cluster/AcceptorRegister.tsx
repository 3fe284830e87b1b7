import { InlineValueBadge } from '../../page/components/InlineValueBadge';
import { useFlashOnChange } from './useFlashOnChange';

interface AcceptorRegisterProps {
  readonly name: string;
  /** A formatted ballot, or the placeholder for none. */
  readonly ballot?: string;
  readonly value?: string | null;
  /** The slot that the register belongs to. */
  readonly seq: number;
}

/** One acceptor variable: its name, if there is room, and its content. */
export function AcceptorRegister({ name, ballot = '', value = null, seq }: AcceptorRegisterProps) {
  const flash = useFlashOnChange(`${ballot} ${value}`, seq);
  return (
    <span className="register" ref={flash}>
      {name && <span className="register-name">{name}</span>}
      {ballot && <span className="register-ballot">{ballot}</span>}
      {value !== null && <InlineValueBadge value={value} />}
    </span>
  );
}
