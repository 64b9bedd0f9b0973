import { CircleAlert } from 'lucide-react'
import type { ReactNode } from 'react'
import type { RemoteEngine } from '#contract/kafka/ksql'
import { useConnection } from '../../../domain/connection/connection-context.tsx'
import { Segmented } from '../../../ui/fields/segmented.tsx'
import { SelectField } from '../../../ui/fields/select-field.tsx'
import { changeQueryState, useQueryState } from '../query-tabs.ts'
import { ENGINE_LABELS, remoteEnginesOf } from './remote-engines.ts'

const STARTS = [
  { value: 'earliest', label: 'From the beginning' },
  { value: 'latest', label: 'Only new records' },
] as const

const HINTS = {
  builtIn:
    'A SELECT with EMIT CHANGES runs until you stop it. CREATE … AS SELECT keeps running, and is listed under Streams.',
  ksqlDb:
    'The ksqlDB server has its own streams and tables. CREATE … AS SELECT keeps running there, and is listed under Jobs.',
  flink:
    'Flink has its own dialect of SQL. Each run repeats the SET and CREATE TABLE statements above it. INSERT INTO keeps running.',
}

interface StreamingStripProps {
  readonly path: string
  /** The hint goes after the first run. */
  readonly hasRun: boolean
  /** Undefined for the built-in engine. */
  readonly server: RemoteEngine | undefined
  /** The problem to show instead of the hint. */
  readonly message: string | null
  /** The buttons. */
  readonly children: ReactNode
}

/** The line below the streaming editor. It offers other engines only if the connection names some. */
export function StreamingStrip({ path, server, message, hasRun, children }: StreamingStripProps) {
  const { startAt } = useQueryState()
  const engines = [
    ...new Set(['builtIn', ...remoteEnginesOf(useConnection().profile), server ?? 'builtIn'] as const),
  ]
  return (
    <div className="sql-strip">
      {message === null ? (
        <span className="secondary fill">{!hasRun && HINTS[server ?? 'builtIn']}</span>
      ) : (
        <p className="sql-problem" role="alert">
          <CircleAlert size={14} />
          {message}
        </p>
      )}
      {engines.length > 1 && (
        <Segmented
          label="Runs on"
          value={server ?? 'builtIn'}
          options={engines.map((value) => ({ value, label: ENGINE_LABELS[value] }))}
          onChange={(next) => changeQueryState(path, { server: next })}
        />
      )}
      {server !== 'flink' && (
        <SelectField
          ariaLabel="Where queries start"
          width={170}
          value={startAt}
          options={STARTS}
          onChange={(next) => changeQueryState(path, { startAt: next })}
        />
      )}
      {children}
    </div>
  )
}
