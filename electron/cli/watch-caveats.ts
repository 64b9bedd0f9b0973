/**
 * Collects the caveats of every result that a command or a tool receives. The command line and the MCP server show them at
 * the end, so a single command or tool cannot forget them.
 */
import { fieldsOf } from '#broker/base'
import type { AppClient } from '#contract'
import { type Caveat, Caveats, mergeCaveats, withSubject } from '#contract/caveat'

const OFF_FLAGS: Partial<Record<Caveat['code'], string>> = {
  'guessed-key': '--key-format text',
  'guessed-value': '--value-format text',
  'guessed-partitioner': '--partitioner murmur2',
}

type Method = (input: unknown, options?: unknown) => Promise<unknown> | AsyncIterable<unknown>

export interface WatchedClient {
  readonly client: AppClient
  readonly listCaveats: () => Caveat[]
}

export function watchCaveats(client: AppClient): WatchedClient {
  /** By result. The progress events of one stream share an entry, because each replaces the one before it. */
  const caveatsBySource = new Map<unknown, readonly Caveat[]>()
  const note = <Result>(result: Result, source: unknown = Symbol()): Result => {
    const caveats = [result].flat().flatMap(findCaveats)
    if (caveats.length > 0) caveatsBySource.set(source, caveats)
    else caveatsBySource.delete(source)
    return result
  }
  async function* watchStream(items: AsyncIterable<unknown>) {
    for await (const item of items)
      yield note(item, fieldsOf(item)['type'] === 'progress' ? items : undefined)
  }
  const watchArea = (area: object) =>
    Object.fromEntries(
      Object.entries(area).map(([name, method]: [string, Method]) => [
        name,
        (input: unknown, options?: unknown) => {
          const result = method(input, options)
          if (fieldsOf(input)['ignoresTransactions'] === true) return result // a sample, and not the answer
          return result instanceof Promise ? result.then((output) => note(output)) : watchStream(result)
        },
      ]),
    )
  const areas = Object.entries(client).map(([name, area]) => [name, watchArea(area)])
  return {
    client: Object.fromEntries(areas),
    listCaveats: () => mergeCaveats([...caveatsBySource.values()].flat()),
  }
}

/** A run has them in its `result`. An event about one topic gets the name of that topic. */
function findCaveats(value: unknown): readonly Caveat[] {
  const { caveats, result, type, topic } = fieldsOf(value)
  if (caveats === undefined) return result === undefined ? [] : findCaveats(result)
  const list = Caveats.safeParse(caveats).data ?? []
  return type === 'topic' ? list.map((caveat) => withSubject(String(topic), caveat)) : list
}

/** Returns the sentence of a caveat, with the next step in the command. */
export function describeCaveat({ code, message }: Caveat): string {
  const offFlag = OFF_FLAGS[code]
  if (offFlag !== undefined) return `${message} ${offFlag} turns this off.`
  return code === 'held-back' ? `${message} "loupe transactions list" shows the open transactions.` : message
}
