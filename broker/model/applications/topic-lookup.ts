/** What one connection has asked for in its Metadata requests. */
export interface TopicLookup {
  readonly clientId: string
  readonly softwareName: string
  readonly closedAtMs: number | null
  /** The answer to its first request for all topics. */
  readonly firstListing: { readonly atMs: number; readonly names: readonly string[] } | null
  /** True if it has asked by name after its last request for all topics. */
  readonly asksByName: boolean
  /** The requests that named a missing topic. */
  readonly requests: readonly { readonly names: readonly string[]; readonly missing: readonly string[] }[]
}
