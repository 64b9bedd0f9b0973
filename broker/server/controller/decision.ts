import { KafkaError, type MetadataRecord } from '../../protocol/index.ts'

/** The result of a controller command. It contains the records to commit, and the response to send after the commit. */
export interface Decision<Response> {
  readonly records: readonly MetadataRecord[]
  readonly response: Response
}

/** Maximum number of metadata records that one request of a client can write. Source: QuorumController. */
export const MAX_RECORDS_PER_REQUEST = 10_000

/** @throws KafkaError POLICY_VIOLATION, for the whole request, if it needs too many records. */
export function checkRecordCount(recordCount: number): void {
  if (recordCount <= MAX_RECORDS_PER_REQUEST) return
  throw new KafkaError(
    'POLICY_VIOLATION',
    `One request can make at most ${MAX_RECORDS_PER_REQUEST} changes. Each new topic, partition, config, ACL and quota is one change`,
  )
}
