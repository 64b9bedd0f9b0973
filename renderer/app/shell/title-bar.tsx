import { useComputedColorScheme } from '@mantine/core'
import { Moon, PanelRight, Search, Sun } from 'lucide-react'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import { useConnections } from '../../domain/connection/connection-context.tsx'
import { ENVIRONMENT_LABELS } from '../../domain/connection/environment.ts'
import { JobsButton } from '../../features/activity/index.tsx'
import { ChangesButton } from '../../features/changes/index.tsx'
import { ConnectionSwitcher } from '../../features/connections/index.ts'
import { Badge } from '../../ui/badge.tsx'
import { IconButton } from '../../ui/button.tsx'
import { KeyHint } from '../../ui/key-hint.tsx'
import { useInspector } from '../../ui/layout/slots.tsx'
import { HelpMenu } from './help-menu.tsx'
import { MaskingButton } from './masking-button.tsx'

export interface TitleBarProps {
  readonly onOpenPalette: () => void
  readonly onOpenHelp: () => void
}

export function TitleBar({ onOpenPalette, onOpenHelp }: TitleBarProps) {
  const { current } = useConnections()
  const inspector = useInspector()
  return (
    <header className="title-bar">
      <ConnectionSwitcher />
      {current !== undefined && (
        <Badge tone={current.environment === 'production' ? 'bad' : 'neutral'}>
          {ENVIRONMENT_LABELS[current.environment]}
        </Badge>
      )}
      <button type="button" className="palette-box" onClick={onOpenPalette} aria-haspopup="dialog">
        <Search size={13} aria-hidden="true" />
        <span className="fill">Go to topic, group, action</span>
        <KeyHint keys="mod+k" />
      </button>
      <div className="title-actions">
        <ChangesButton />
        <MaskingButton />
        <JobsButton />
        <IconButton
          label={inspector.isOpen ? 'Close inspector' : 'Open inspector'}
          shortcut="mod+i"
          icon={<PanelRight size={15} />}
          aria-pressed={inspector.isOpen && inspector.hasPageContent}
          disabledReason={inspector.hasPageContent ? undefined : 'Select a row first'}
          onClick={inspector.toggle}
        />
        <ThemeButton />
        <HelpMenu onOpenShortcuts={onOpenHelp} />
      </div>
    </header>
  )
}

function ThemeButton() {
  const colorScheme = useComputedColorScheme('light')
  const { update } = useSettings()
  const nextTheme = colorScheme === 'dark' ? 'light' : 'dark'
  return (
    <IconButton
      label={`Use ${nextTheme} theme`}
      icon={colorScheme === 'dark' ? <Sun size={15} /> : <Moon size={15} />}
      onClick={() => void update({ theme: nextTheme })}
    />
  )
}
