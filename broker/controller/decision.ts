import type { MetadataRecord } from '../wire/metadata-record.ts'

/** The result of a controller command. It contains the records to commit, and the response to send after the commit. */
export interface Decision<Response> {
  readonly records: readonly MetadataRecord[]
  readonly response: Response
}
