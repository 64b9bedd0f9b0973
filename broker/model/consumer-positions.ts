/**
 * What a broker knew about its consumers when it stopped. After a restore, the group coordinator uses it to recognise
 * those that still run (`group/restore-refusal.ts`).
 */
export interface ConsumerPositions {
  /** The clients that were fetching a partition. */
  readonly readers: readonly {
    readonly clientId: string
    /** Every later connection of this client starts with a higher correlation id. -1 if its library is unknown. */
    readonly correlationId: number
    readonly topic: string
    readonly partition: number
    readonly endOffset: number
  }[]
  /** The committed offsets of the groups without members. */
  readonly commits: readonly {
    readonly groupId: string
    readonly topic: string
    readonly partition: number
    readonly offset: number
  }[]
  /** One entry for each member of a group. */
  readonly members: readonly { readonly groupId: string; readonly clientId: string }[]
}

/** The file in the directory of a broker. The directory of the cluster has one for the data that was replaced last. */
export const CONSUMER_POSITIONS_FILE = 'consumer-positions.json'

const FORMAT_VERSION = 1

/** The limit of each list, because they become part of one metadata record. */
const MAX_ENTRIES = 1_000

/** Returns the content of a file with the positions from all `parts`. */
export function encodeConsumerPositions(parts: readonly ConsumerPositions[]): string {
  return JSON.stringify({
    version: FORMAT_VERSION,
    readers: parts.flatMap(({ readers }) => readers).slice(0, MAX_ENTRIES),
    commits: parts.flatMap(({ commits }) => commits).slice(0, MAX_ENTRIES),
    members: parts.flatMap(({ members }) => members).slice(0, MAX_ENTRIES),
  })
}

/** Reads the parsed content of a file. Ignores a file of another version, and damaged entries. */
export function decodeConsumerPositions(file: Readonly<Record<string, unknown>>): ConsumerPositions {
  const { readers, commits, members } = file['version'] === FORMAT_VERSION ? file : {}
  return {
    readers: keepEntriesLike(
      { clientId: '', correlationId: 0, topic: '', partition: 0, endOffset: 0 },
      readers,
    ),
    commits: keepEntriesLike({ groupId: '', topic: '', partition: 0, offset: 0 }, commits),
    members: keepEntriesLike({ groupId: '', clientId: '' }, members),
  }
}

function keepEntriesLike<Entry extends object>(sample: Entry, entries: unknown): Entry[] {
  if (!Array.isArray(entries)) return []
  return entries.filter((entry) =>
    Object.entries(sample).every(([name, value]) =>
      typeof value === 'string' ? typeof entry?.[name] === 'string' : Number.isSafeInteger(entry?.[name]),
    ),
  )
}
