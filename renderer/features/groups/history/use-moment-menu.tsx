import { type ReactNode, useState } from 'react'
import { useConnectionId } from '../../../domain/connection-context.tsx'
import { useSettings } from '../../../domain/settings-context.tsx'
import { copyText } from '../../../lib/clipboard.ts'
import { formatDateTime, formatIso } from '../../../lib/format-time.ts'
import { useOpenPage } from '../../../navigation/navigation.tsx'
import { routes } from '../../../navigation/routes.ts'
import { ContextMenu } from '../../../ui/menu.tsx'

interface OpenMoment {
  readonly timeMs: number
  readonly x: number
  readonly y: number
}

export interface MomentMenu {
  readonly open: (moment: OpenMoment) => void
  /** Always render this element. */
  readonly element: ReactNode
}

/** The context menu for a point in time in the history chart of a group. */
export function useMomentMenu(groupId: string): MomentMenu {
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const { timeZone } = useSettings().settings
  const [moment, setMoment] = useState<OpenMoment | null>(null)
  return {
    open: setMoment,
    element: (
      <ContextMenu
        at={moment}
        label="Actions for this time"
        entries={
          moment === null
            ? []
            : [
                { caption: formatDateTime(moment.timeMs, timeZone).slice(0, -'.000'.length) },
                {
                  id: 'reset',
                  label: 'Reset offsets to here',
                  onSelect: () =>
                    openPage(
                      routes.group(connectionId, groupId, { view: 'reset', at: wholeSeconds(moment.timeMs) }),
                    ),
                },
                {
                  id: 'copy',
                  label: 'Copy time',
                  onSelect: () => void copyText(formatIso(moment.timeMs, timeZone)),
                },
              ]
        }
        onClose={() => setMoment(null)}
      />
    ),
  }
}

/** Samples have a resolution of one second. */
function wholeSeconds(timeMs: number): number {
  return Math.floor(timeMs / 1_000) * 1_000
}
