import { useMemo, useState } from 'react'
import { formatInteger, matchesFilter } from '#broker/data'
import type { LocalNode, LogLine } from '#contract/kafka/local-cluster'
import { useContractStream } from '../../bridge/contract-requests.ts'
import { useStream } from '../../bridge/use-stream.ts'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import { useLocalClusterId } from '../../domain/local-cluster/local-cluster-context.tsx'
import { NodeChip } from '../../domain/local-cluster/node-chip.tsx'
import { nodeName } from '../../domain/local-cluster/node-name.ts'
import { formatIso, formatTimeOfDay, zoneLabel } from '../../lib/format-time.ts'
import { nowMs } from '../../lib/now.ts'
import { Button } from '../../ui/button.tsx'
import { EmptyState } from '../../ui/empty-state.tsx'
import { FilterBox } from '../../ui/fields/filter-box.tsx'
import { Segmented } from '../../ui/fields/segmented.tsx'
import { Switch } from '../../ui/fields/text-field.tsx'
import { StatusBarText } from '../../ui/layout/slots.tsx'
import { VirtualList } from '../../ui/virtual-list.tsx'

/** Maximum number of log lines in memory. Older lines are removed. */
const MAX_LINES = 5_000
const LINE_HEIGHT = 20

const LEVELS = ['debug', 'info', 'warn', 'error'] as const
type Level = (typeof LEVELS)[number]

const LEVEL_LABELS: Readonly<Record<Level, string>> = {
  debug: 'All',
  info: 'Info',
  warn: 'Warnings',
  error: 'Errors',
}

type LogNode = Pick<LocalNode, 'id' | 'role'>

/**
 * Shows the log of the nodes and scrolls to new lines. When the user scrolls up, the "Follow" switch turns off.
 * Scrolling back to the end turns the switch on again.
 */
export function LogTail({ nodes }: { readonly nodes: readonly LogNode[] }) {
  const { timeZone } = useSettings().settings
  const [nodeFilter, setNodeFilter] = useState<string>('all')
  const [minLevel, setMinLevel] = useState<Level>('info')
  const [filterText, setFilterText] = useState('')
  const [isFollowing, setIsFollowing] = useState(true)
  const openStream = useContractStream('localCluster.logs', {
    connectionId: useLocalClusterId(),
    ...(nodeFilter !== 'all' && { nodeId: Number(nodeFilter) }),
  })
  const { items, state, clear } = useStream(openStream, { capacity: MAX_LINES, shouldReopen: true })
  const roleByNodeId = useMemo(() => new Map(nodes.map(({ id, role }) => [id, role])), [nodes])
  const visibleLines = useMemo(() => filterLines(items, minLevel, filterText), [items, minLevel, filterText])
  return (
    <section className="log" aria-label="Log">
      <div className="page-toolbar log-bar">
        <Segmented
          label="Node"
          value={nodeFilter}
          onChange={setNodeFilter}
          options={[
            { value: 'all', label: 'All' },
            ...nodes.map((logNode) => ({
              value: String(logNode.id),
              label: String(logNode.id),
              name: nodeName(logNode),
            })),
          ]}
        />
        <Segmented
          label="Level"
          value={minLevel}
          onChange={setMinLevel}
          options={LEVELS.map((value) => ({ value, label: LEVEL_LABELS[value] }))}
        />
        <FilterBox
          label="Filter log"
          placeholder="Filter"
          width={200}
          value={filterText}
          onChange={setFilterText}
        />
        <span className="fill" />
        <span className="muted">{zoneLabel(timeZone, nowMs())}</span>
        <Switch label="Follow" isChecked={isFollowing} onChange={setIsFollowing} />
        <Button variant="quiet" onClick={clear}>
          Clear
        </Button>
      </div>
      {visibleLines.length === 0 ? (
        <EmptyState title={items.length === 0 ? 'Nothing logged yet' : 'No line matches this filter'} />
      ) : (
        <VirtualList
          label="Log lines"
          className="log-lines"
          items={visibleLines}
          rowHeight={LINE_HEIGHT}
          getKey={lineKey}
          isFollowing={isFollowing}
          onFollowChange={setIsFollowing}
          render={(line) => (
            <div className="log-line" data-level={line.level}>
              <time title={formatIso(line.timeMs, timeZone)}>{formatTimeOfDay(line.timeMs, timeZone)}</time>
              <NodeChip id={line.nodeId} role={roleByNodeId.get(line.nodeId) ?? 'broker'} />
              <span className="log-level">{line.level}</span>
              <span className="log-source truncate" title={line.source}>
                {sourceWithoutNodeName(line.source)}
              </span>
              <span className="truncate" title={line.message}>
                {line.message}
              </span>
            </div>
          )}
        />
      )}
      <StatusBarText>
        <span>
          {formatInteger(visibleLines.length)} of {formatInteger(items.length)} log lines
        </span>
        {state === 'failed' && <span>The log failed to load; retrying</span>}
      </StatusBarText>
    </section>
  )
}

/** Returns the source without the name of the node: `group` for `broker-1/group`. */
function sourceWithoutNodeName(source: string): string {
  return source.replace(/^(broker|controller)-\d+(\/|$)/, '')
}

const lineKey = ({ nodeId, sequence }: LogLine): string => `${nodeId}:${sequence}`

function filterLines(lines: readonly LogLine[], level: Level, filterText: string): readonly LogLine[] {
  const minLevelIndex = LEVELS.indexOf(level)
  const searchText = filterText.trim().toLowerCase()
  return lines.filter(
    (line) =>
      LEVELS.indexOf(line.level) >= minLevelIndex &&
      (searchText === '' ||
        matchesFilter(line.message, searchText) ||
        matchesFilter(line.source, searchText)),
  )
}
