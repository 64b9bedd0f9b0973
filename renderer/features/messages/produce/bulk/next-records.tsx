import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useMemo } from 'react'
import type { PayloadInput, RunKeys } from '#contract/kafka/producing'
import type { WritePlan } from '#contract/types/write-plan'
import { createRunKeyInput, generateRunKey } from '#logic/producing/run-keys'
import { parseTemplate, type TemplateExpression } from '#logic/producing/template'
import { useClient } from '../../../../bridge/client-context.tsx'
import { connectionKey } from '../../../../bridge/contract-requests.ts'
import { useConnectionId } from '../../../../domain/connection/connection-context.tsx'
import { PlainTable } from '../../../../ui/plain-table.tsx'

const RECORD_COUNT = 3

/** Maximum number of `{{…}}` placeholders that are shown as table columns. */
const MAX_COLUMNS = 4

export interface NextRecordsProps {
  readonly topic: string
  /** The target partition, or null to let the partitioner choose. */
  readonly partition: number | null
  readonly plan: WritePlan | undefined
  readonly keySettings: RunKeys
  readonly keyPattern: PayloadInput | undefined
  readonly seed: number
  /** Zero-based position of the next record in the bulk run. */
  readonly index: number
  /** The template for the record value, or an empty string if the value is not a template. */
  readonly template: string
}

/** Previews the next three records of a bulk run: a table with the value that each `{{…}}` placeholder expands to. */
export function NextRecords({
  topic,
  partition,
  keySettings,
  keyPattern,
  seed,
  index,
  template,
  plan,
}: NextRecordsProps) {
  const columns = useMemo(() => createPlaceholderColumns(template), [template])
  const records = Array.from({ length: RECORD_COUNT }, (_, rowIndex) => {
    const context = { seed, index: index + rowIndex }
    return {
      ...context,
      key: generateRunKey(keySettings, context),
      keyInput: createRunKeyInput(keySettings, keyPattern, context),
    }
  })
  const partitions = usePartitionsForKeys(
    { topic, plan },
    records.map(({ keyInput }) => keyInput),
  )
  return (
    <PlainTable isFullBleed className="next-records">
      <thead>
        <tr>
          <th scope="col">Next three</th>
          <th scope="col">Key</th>
          {columns.map(({ name, placeholder }) => (
            <th key={placeholder.start} scope="col">
              {name}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {records.map(({ key, keyInput, ...context }, rowIndex) => (
          <tr key={context.index}>
            <td>{formatPartition(partition ?? partitions?.[rowIndex] ?? null)}</td>
            <td className="mono truncate">
              {keyInput.type === 'text' ? keyInput.text : <span className="payload-word">null</span>}
            </td>
            {columns.map(({ placeholder, isTime }) => (
              <td key={placeholder.start} className={isTime ? 'muted' : 'mono truncate'}>
                {isTime ? 'when sent' : placeholder.fill({ ...context, key: key ?? '', nowMs: 0 })}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </PlainTable>
  )
}

function formatPartition(partition: number | null): string {
  return partition === null ? 'Any partition' : `Partition ${partition}`
}

interface PlaceholderColumn {
  readonly name: string
  readonly placeholder: TemplateExpression
  readonly isTime: boolean
}

/**
 * Returns one column per valid placeholder except `{{key}}`, up to `MAX_COLUMNS`. Each column is named after the JSON
 * field that contains the placeholder.
 */
function createPlaceholderColumns(template: string): readonly PlaceholderColumn[] {
  return parseTemplate(template)
    .filter(({ problem, start, end }) => problem === null && template.slice(start, end) !== '{{key}}')
    .slice(0, MAX_COLUMNS)
    .map((placeholder) => {
      const expressionText = template.slice(placeholder.start + 2, placeholder.end - 2).trim()
      const field = /"([^"\\]+)"\s*:\s*"?$/.exec(template.slice(0, placeholder.start))?.[1]
      return { name: field ?? expressionText, placeholder, isTime: /^now\b/.test(expressionText) }
    })
}

function usePartitionsForKeys(
  { topic, plan }: Pick<NextRecordsProps, 'topic' | 'plan'>,
  keys: readonly PayloadInput[],
): readonly (number | null)[] | undefined {
  const client = useClient()
  const connectionId = useConnectionId()
  const { data } = useQuery({
    queryKey: [...connectionKey(connectionId), 'partitions-of-keys', topic, keys, plan],
    enabled: plan !== undefined,
    queryFn: ({ signal }) =>
      client.producing.partitionsOf(
        {
          connectionId,
          topic,
          keys: [...keys],
          plan,
        },
        { signal },
      ),
    placeholderData: keepPreviousData,
    gcTime: 10_000,
    retry: false,
  })
  return data
}
