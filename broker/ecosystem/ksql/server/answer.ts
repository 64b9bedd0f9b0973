/** The answer to a statement that returns no stream of rows. */
export interface Answer {
  /** For `/ksql`, with ksqlDB's `@type`. Null for a statement that ksqlDB does not answer. */
  readonly entity: Readonly<Record<string, unknown>> | null
  /** For the editor and the command. */
  readonly message?: string
  readonly table?: {
    readonly columns: readonly string[]
    readonly rows: readonly (readonly (string | number | boolean | null)[])[]
  }
}
