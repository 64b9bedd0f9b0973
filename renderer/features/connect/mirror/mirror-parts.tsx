/** The small parts that the pages of a mirror share. */
import { ArrowRight, ChevronDown, ChevronRight } from 'lucide-react'
import { type ReactNode, useState } from 'react'
import { plural } from '#broker/data'
import type { Mirror, MirrorSide } from '#contract/kafka/mirror'
import type { ConnectionId } from '#contract/values'
import { describeMissingRoles } from '#logic/health/mirror-problems'
import { useConnections } from '../../../domain/connection/connection-context.tsx'
import { connectionColor } from '../../../domain/connection/environment.ts'
import { useServiceHealth } from '../../../domain/health/use-cluster-health.ts'
import { PageLink } from '../../../navigation/navigation.tsx'
import type { Target } from '../../../navigation/routes.ts'
import { StateDot } from '../../../ui/badge.tsx'
import { Button } from '../../../ui/button.tsx'
import { ConnectorState } from '../connector-state.tsx'

/** Each click on "more" adds this many rows. */
const PAGE_ROWS = 48

/** Returns the name of the connection, or the alias if there is none. */
export function useSideName({ alias, connectionId }: MirrorSide): string {
  return useConnections().profiles.find(({ id }) => id === connectionId)?.name ?? alias
}

export function MirrorFlow({ source, target }: Pick<Mirror, 'source' | 'target'>) {
  return (
    <span className="mirror-flow">
      <SideChip {...source} />
      <ArrowRight size={14} role="img" aria-label="to" />
      <SideChip {...target} />
    </span>
  )
}

function SideChip(side: MirrorSide) {
  const profile = useConnections().profiles.find(({ id }) => id === side.connectionId)
  return (
    <span>
      <i style={{ background: profile === undefined ? 'var(--unknown)' : connectionColor(profile) }} />
      {profile?.name ?? side.alias}
    </span>
  )
}

export function MirrorState(mirror: Pick<Mirror, 'connector' | 'connectors' | 'missingRoles'>) {
  const { connector, connectors } = mirror
  const problem = useServiceHealth().data?.items.find(
    ({ destination }) => destination.page === 'mirror' && destination.id === connector,
  )
  const others = connectors.filter(({ state }) => state !== 'RUNNING')
  const [worst] = [...others.filter(({ state }) => state === 'FAILED'), ...others]
  const lack = describeMissingRoles(mirror)
  if (lack !== null && worst?.state !== 'FAILED') return <StateDot tone={lack.tone} label={lack.label} />
  if (worst === undefined)
    return (
      <StateDot tone={problem?.tone ?? 'good'} label={`${plural(connectors.length, 'connector')} running`} />
    )
  return <ConnectorState state={worst.state} />
}

/** A link into one of the two clusters. Plain text if it has no connection. */
export function SideLink(props: {
  readonly side: MirrorSide
  readonly to: (connectionId: ConnectionId) => Target
  readonly isName?: boolean
  readonly children: ReactNode
}) {
  const { side, to, isName = false, children } = props
  if (side.connectionId === null) return <span className={isName ? 'mono' : undefined}>{children}</span>
  return (
    <PageLink className={isName ? 'object-link mono' : undefined} to={to(side.connectionId)}>
      {children}
    </PageLink>
  )
}

export function PartitionsToggle(props: {
  readonly name: string
  readonly isOpen: boolean
  readonly onChange: (isOpen: boolean) => void
}) {
  const { name, isOpen, onChange } = props
  return (
    <button
      type="button"
      className="mirror-fold"
      aria-label={`Partitions of ${name}`}
      aria-expanded={isOpen}
      onClick={() => onChange(!isOpen)}
    >
      {isOpen ? <ChevronDown size={14} /> : <ChevronRight size={14} />}
    </button>
  )
}

/** The rows of a table. Of many, it shows the first, and a button for more. */
export function Rows<Item>(props: {
  readonly items: readonly Item[]
  readonly noun: string
  readonly children: (item: Item) => ReactNode
}) {
  const { items, noun, children } = props
  const [count, setCount] = useState(PAGE_ROWS)
  return (
    <>
      {items.slice(0, count).map(children)}
      {items.length > count && (
        <tr>
          <td colSpan={3}>
            <Button isSmall variant="quiet" onClick={() => setCount(count + PAGE_ROWS)}>
              {plural(items.length - count, `more ${noun}`)}
            </Button>
          </td>
        </tr>
      )}
    </>
  )
}
