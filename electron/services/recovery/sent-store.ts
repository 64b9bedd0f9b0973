/** Remembers which dead letters were sent back. */
import type { DeadLetter } from '#contract/kafka/recovery'
import { type ConnectionId, withoutVariant } from '#contract/values'
import type { Database } from '../../store/database.ts'

/** Maximum number of remembered records. The oldest are forgotten first. */
const MAX_REMEMBERED_RECORDS = 1_000_000

interface Source {
  readonly connectionId: ConnectionId
  readonly topic: string
  readonly topicId: string | null
}

interface Position {
  readonly partition: number
  readonly offset: number
}

export const positionKey = ({ partition, offset }: Position) => `${partition}@${offset}`

/** Returns the last sending of each of the records, by `positionKey`. */
export async function readSent(
  database: Database,
  source: Source,
  positions: readonly Position[],
): Promise<ReadonlyMap<string, DeadLetter['sent']>> {
  const rows = await database.run(
    `SELECT position, arg_max(target, time_ms) AS target, max(time_ms) AS time_ms FROM sent_dead_letters
     WHERE source = $1 AND position IN (SELECT unnest(string_split($2, ' '))) GROUP BY position`,
    [sourceKey(source), positions.map(positionKey).join(' ')],
  )
  return new Map(
    rows.map((row) => [
      String(row['position']),
      { topic: String(row['target']), atMs: Number(row['time_ms']) },
    ]),
  )
}

export async function rememberSent(
  database: Database,
  source: Source & { readonly atMs: number },
  records: readonly (Position & { readonly targetTopic: string })[],
): Promise<void> {
  await database.append(
    'sent_dead_letters',
    records.map((record) => [sourceKey(source), positionKey(record), record.targetTopic, source.atMs]),
  )
  // Counting is much cheaper than the sorting below.
  const [row] = await database.run('SELECT count(*) AS count FROM sent_dead_letters')
  if (Number(row?.['count']) <= MAX_REMEMBERED_RECORDS) return
  await database.run(
    `DELETE FROM sent_dead_letters WHERE time_ms <
       (SELECT time_ms FROM sent_dead_letters ORDER BY time_ms DESC LIMIT 1 OFFSET ${MAX_REMEMBERED_RECORDS})`,
  )
}

/** Forgets the sendings that a restore has taken back. Their offsets can also belong to new letters afterwards. */
export async function forgetSentAfter(
  database: Database,
  connectionId: ConnectionId,
  timeMs: number,
): Promise<void> {
  await database.run(`DELETE FROM sent_dead_letters WHERE starts_with(source, $1) AND time_ms > $2`, [
    `[${JSON.stringify(connectionId)},`,
    timeMs,
  ])
}

/** Contains the topic id, because a recreated topic reuses offsets. */
export function sourceKey({ connectionId, topic, topicId }: Source): string {
  return JSON.stringify([withoutVariant(connectionId), topic, topicId])
}
