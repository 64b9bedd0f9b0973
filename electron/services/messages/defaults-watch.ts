/** Counts the records of a search by their schema, to say how many lack a field that has a default (`added-defaults.ts`). */
import type { RecordView } from '#broker'
import type { SchemaIdOrGuid } from '#broker/serde/schema-frame'
import type { Caveat } from '#contract/caveat'
import type { ScanInput } from '#contract/messages'
import {
  type AddedDefault,
  AddedDefaults,
  describeAddedDefaults,
  MAX_COUNTED_SCHEMAS,
} from '../shared/payloads/added-defaults.ts'
import { findSchemaPayload, hasSchemaHeader } from '../shared/payloads/schema-payload.ts'
import type { SchemaLoader } from '../shared/payloads/waiting-schemas.ts'

/** A magic byte and an id. */
const FRAME_BYTES = 5

interface CountedSchema {
  recordCount: number
  defaults: readonly AddedDefault[]
  /** Null until a record has been decoded with the schema: other bytes can look like an id. */
  lookup: Promise<unknown> | null
}

export class DefaultsWatch {
  readonly #topic: string
  readonly #defaults: AddedDefaults
  readonly #schemas = new Map<SchemaIdOrGuid, CountedSchema>()

  private constructor(topic: string, defaults: AddedDefaults) {
    this.#topic = topic
    this.#defaults = defaults
  }

  /** Returns null if no filter names a field of the value, or if there is no registry. */
  static open({ topic, filters }: ScanInput, schemas: SchemaLoader | null): DefaultsWatch | null {
    const fields = filters
      .flatMap((filter) => [filter, ...(filter.or ?? [])])
      .flatMap(({ target, operator, value }) =>
        target.type === 'field'
          ? { path: target.path, noticesNull: operator === 'exists' || value === 'null' }
          : [],
      )
    return schemas === null || fields.length === 0
      ? null
      : new DefaultsWatch(topic, new AddedDefaults({ topic, schemas, fields }))
  }

  get caveats(): Caveat[] {
    return describeAddedDefaults(this.#topic, [...this.#schemas.values()])
  }

  /** Counts any record of the search. Most are never decoded, so this reads only the id. */
  count(record: RecordView): void {
    const { bytes, valueStart, valueEnd } = record
    if (valueStart < 0) return
    const isPlainId = bytes[valueStart] === 0 && valueEnd - valueStart >= FRAME_BYTES
    const key =
      bytes[valueStart] === 1 || hasSchemaHeader(record)
        ? findSchemaPayload(record, 'value')?.key
        : isPlainId
          ? bytes.readInt32BE(valueStart + 1)
          : undefined
    if (key === undefined) return
    const schema = this.#schemas.get(key)
    if (schema !== undefined) schema.recordCount += 1
    else if (this.#schemas.size < MAX_COUNTED_SCHEMAS)
      this.#schemas.set(key, { recordCount: 1, defaults: [], lookup: null })
  }

  /** Looks up the defaults of a schema that a counted record really has, while the search goes on. */
  confirm(key: SchemaIdOrGuid | undefined): void {
    const schema = key === undefined ? undefined : this.#schemas.get(key)
    if (key === undefined || schema?.lookup !== null) return
    schema.lookup = this.#defaults.find(key).then((defaults) => (schema.defaults = defaults))
  }

  whenChecked(): Promise<unknown> {
    return Promise.all([...this.#schemas.values()].flatMap(({ lookup }) => lookup ?? []))
  }
}
