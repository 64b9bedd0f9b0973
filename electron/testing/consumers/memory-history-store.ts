/**
 * Keeps the samples of one connection in arrays, because DuckDB would take most of the time of a long run. A test of the
 * simulation checks that both stores give the same verdicts and figures.
 */
import type { ConnectionId } from '#contract/values'
import { HistoryStore, type LagAge } from '../../services/history/history-store.ts'
import type { Sample, SeriesName } from '../../services/history/snapshot-samples.ts'

type Row = Sample & { readonly time: number; readonly seconds: number }

export class MemoryHistoryStore extends HistoryStore {
  readonly #rows = new Map<string, Row[]>()

  override async add(_id: ConnectionId, { timeMs, seconds, samples }: Parameters<HistoryStore['add']>[1]) {
    for (const sample of samples) {
      const rows = this.#rows.get(keyOf(sample)) ?? []
      rows.push({ ...sample, seconds, time: Math.round(timeMs / 1_000) })
      this.#rows.set(keyOf(sample), rows)
    }
  }

  override async updateSpans() {}

  override async estimateLagAges<Name extends SeriesName & { readonly waitingCount: number }>(
    _id: ConnectionId,
    { names, sinceSeconds }: { readonly names: readonly Name[]; readonly sinceSeconds: number },
  ) {
    const ages = new Map<Name, LagAge>()
    for (const name of names) {
      const rows = this.#list(name, sinceSeconds).toReversed()
      const [latest] = rows
      if (latest === undefined) continue
      let writtenCount = 0
      const first = rows.find(
        ({ producedCount }) => (writtenCount += producedCount ?? 0) >= name.waitingCount,
      )
      const minSeconds = latest.time - (first ?? rows.at(-1) ?? latest).time
      const producedCount = first?.producedCount ?? 1
      const ratio = (name.waitingCount - writtenCount + producedCount) / producedCount
      ages.set(name, {
        seconds: first === undefined ? null : minSeconds + first.seconds * ratio,
        minSeconds,
        hasMoved:
          rows.some(({ consumedCount }) => consumedCount) ||
          rows.filter(({ consumedCount }) => consumedCount === null).length > 1,
      })
    }
    return ages
  }

  override async rates<Name extends SeriesName & { readonly sinceSeconds: number }>(
    _id: ConnectionId,
    names: readonly Name[],
  ) {
    const average = (rows: readonly Row[], field: 'consumedCount' | 'producedCount') => {
      const known = rows.filter((row) => row[field] !== null)
      const seconds = known.reduce((sum, row) => sum + row.seconds, 0)
      return {
        seconds,
        rate: seconds === 0 ? null : known.reduce((sum, row) => sum + (row[field] ?? 0), 0) / seconds,
      }
    }
    return new Map<
      Name | undefined,
      { consumedPerSecond: number | null; countedSeconds: number; producedPerSecond: number | null }
    >(
      names.map((name) => {
        const rows = this.#list(name, name.sinceSeconds).filter(({ seconds }) => seconds > 0)
        const { rate, seconds } = average(rows, 'consumedCount')
        return [
          name,
          {
            consumedPerSecond: rate,
            countedSeconds: seconds,
            producedPerSecond: average(rows, 'producedCount').rate,
          },
        ]
      }),
    )
  }

  override async readLatestLags(
    _id: ConnectionId,
    { names, sinceSeconds, count }: Parameters<HistoryStore['readLatestLags']>[1],
  ) {
    const toSamples = (rows: readonly Row[]) =>
      rows.flatMap(({ time, lagRecords }) => (lagRecords === null ? [] : { timeSeconds: time, lagRecords }))
    return new Map(names.map((name) => [name, toSamples(this.#list(name, sinceSeconds)).slice(-count)]))
  }

  #list(name: SeriesName, sinceSeconds: number): Row[] {
    const rows = this.#rows.get(keyOf(name)) ?? []
    return rows.slice(rows.findLastIndex(({ time }) => time < sinceSeconds) + 1)
  }
}

function keyOf({ groupId, topic, partition }: SeriesName): string {
  return `${groupId} ${topic} ${partition}`
}
