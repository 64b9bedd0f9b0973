import { type ReactNode, useState } from 'react'
import { useSettings } from '../../../domain/app-state/settings-context.tsx'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { copyText } from '../../../lib/clipboard.ts'
import { formatDateTime, formatIso } from '../../../lib/format-time.ts'
import { useOpenPage } from '../../../navigation/navigation.tsx'
import { routes } from '../../../navigation/routes.ts'
import { ContextMenu } from '../../../ui/menu.tsx'

interface MenuAnchor {
  readonly timeMs: number
  readonly x: number
  readonly y: number
}

export interface PointInTimeMenu {
  readonly open: (anchor: MenuAnchor) => void
  /** The menu. The caller must always render it, even while the menu is closed. */
  readonly element: ReactNode
}

/** The context menu for a point in time in the history chart of a group. */
export function usePointInTimeMenu(groupId: string): PointInTimeMenu {
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const { timeZone } = useSettings().settings
  const [anchor, setAnchor] = useState<MenuAnchor | null>(null)
  return {
    open: setAnchor,
    element: (
      <ContextMenu
        at={anchor}
        label="Actions for this time"
        entries={
          anchor === null
            ? []
            : [
                { caption: formatDateTime(anchor.timeMs, timeZone).slice(0, -'.000'.length) },
                {
                  id: 'reset',
                  label: 'Reset offsets to here',
                  onSelect: () =>
                    openPage(
                      routes.group(connectionId, groupId, {
                        view: 'reset',
                        at: floorToSecond(anchor.timeMs),
                      }),
                    ),
                },
                {
                  id: 'copy',
                  label: 'Copy time',
                  onSelect: () => void copyText(formatIso(anchor.timeMs, timeZone)),
                },
              ]
        }
        onClose={() => setAnchor(null)}
      />
    ),
  }
}

/** Rounds a time down to a whole second, because samples have a resolution of one second. */
function floorToSecond(timeMs: number): number {
  return Math.floor(timeMs / 1_000) * 1_000
}
