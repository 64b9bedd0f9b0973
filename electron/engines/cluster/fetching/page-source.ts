/**
 * The fetches of one page of records from a remote cluster. A page of the newest records moves backward through a large batch in
 * small windows, and each of them would fetch that batch again.
 */

import { MIB } from '#broker/base'
import type { FetchedPartition, RecordSource } from '#broker/client'
import { listWholeBatches } from './long-read-source.ts'

const MAX_KEPT_BYTES = 32 * MIB

interface KeptResponse {
  readonly response: FetchedPartition
  readonly isolation: string
  readonly from: number
  readonly to: number
}

export class PageSource {
  /** The bytes of records that have come from the cluster. */
  fetchedBytes = 0
  readonly #client: Pick<RecordSource, 'fetchBatches'>
  /** The oldest first. */
  readonly #kept: KeptResponse[] = []
  #keptBytes = 0

  constructor(client: Pick<RecordSource, 'fetchBatches'>) {
    this.#client = client
  }

  readonly fetchBatches: RecordSource['fetchBatches'] = async (query) => {
    const { isolation } = query
    const known = query.partitions.map(({ topic, partition, fetchOffset }) =>
      this.#kept.findLast(
        (kept) =>
          kept.response.partition === partition &&
          kept.response.topic === topic &&
          kept.isolation === isolation &&
          kept.from <= fetchOffset &&
          fetchOffset < kept.to,
      ),
    )
    const partitions = query.partitions.filter((_, index) => known[index] === undefined)
    const responses = partitions.length === 0 ? [] : await this.#client.fetchBatches({ ...query, partitions })
    if (responses.length === 0 && partitions.length > 0) return responses // the broker throttles
    for (const response of responses) this.#keep(response, isolation)
    return [...responses, ...known.flatMap((kept) => kept?.response ?? [])]
  }

  #keep(response: FetchedPartition, isolation: string): void {
    this.fetchedBytes += response.records.length
    const batches = listWholeBatches(response)
    const [first, last] = [batches[0], batches.at(-1)]
    if (response.error !== null || first === undefined || last === undefined) return
    this.#kept.push({ response, isolation, from: first.baseOffset, to: last.lastOffset + 1 })
    this.#keptBytes += response.records.length
    while (this.#keptBytes > MAX_KEPT_BYTES)
      this.#keptBytes -= this.#kept.shift()?.response.records.length ?? 0
  }
}
