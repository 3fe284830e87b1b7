import { CircleHelp, PenLine, Presentation, Redo2, Share2, Undo2 } from 'lucide-react';
import { useState } from 'react';
import { useStore } from 'zustand';
import { CommandButton } from '../../../page/components/CommandButton';
import { useActions } from '../../../page/hooks/useSession';
import { MoreButton } from '../../../ui/MoreButton';
import { NarrationBar } from './NarrationBar';
import { ProtocolPicker } from './ProtocolPicker';
import { ScenarioPicker } from './ScenarioPicker';
import { ViewMenu } from './ViewMenu';
import './sandboxHeader.css';

/** Scenario and protocol pickers, the narration of the latest event, and page-wide commands. */
export function SandboxHeader() {
  const [more, setMore] = useState(false);
  const isEditing = useStore(useActions('layout'), ({ view }) => view === 'write');
  return (
    <header className="header" data-more={more || undefined}>
      <h1 className="header-name">Paxoscope</h1>
      <ScenarioPicker />
      <CommandButton command={isEditing ? 'stop-writing' : 'write'}>
        <PenLine size={16} aria-hidden="true" />
      </CommandButton>
      <ProtocolPicker />
      <NarrationBar />
      <div className="header-tools">
        <CommandButton command="undo">
          <Undo2 size={16} aria-hidden="true" />
          <span className="header-word">Undo</span>
        </CommandButton>
        <CommandButton command="redo">
          <Redo2 size={16} aria-hidden="true" />
        </CommandButton>
        <CommandButton command="share">
          <Share2 size={16} aria-hidden="true" />
          <span className="header-word">Share</span>
        </CommandButton>
        <CommandButton command="stage">
          <Presentation size={16} aria-hidden="true" />
        </CommandButton>
        <ViewMenu />
        <CommandButton command="help">
          <CircleHelp size={16} aria-hidden="true" />
        </CommandButton>
        <MoreButton name="More commands" open={more} onOpenChange={setMore} />
      </div>
    </header>
  );
}
