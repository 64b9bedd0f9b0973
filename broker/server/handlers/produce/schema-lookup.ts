import type { SchemaIdOrGuid } from '../../../protocol/index.ts'

/** Looks up schemas in the schema registry, for broker-side schema validation. */
export interface SchemaLookup {
  /**
   * Resolves to true if the schema is registered under the expected subject. `subjectOf` derives this subject from the
   * schema's record name. Rejects with KafkaError if the schemas cannot be read.
   */
  isRegistered(key: SchemaIdOrGuid, subjectOf: (recordName: string) => string): Promise<boolean>
}
