/**
 * The MBeans of one node. Components own their meters and histograms, and the registry stores only their names and
 * getters. An attribute is calculated only when a client reads it. Topic and partition MBeans are enumerated on each
 * read, so they disappear with their topic.
 */
import { assert, BoundedCache, type Clock, delay } from '../../base/index.ts'
import {
  matchesName,
  matchesPartialName,
  type NamePattern,
  type ObjectName,
  type Properties,
  parseObjectName,
} from './object-name.ts'

/** The attributes of an MBean. An object value represents JMX composite data, for example `HeapMemoryUsage`. */
export type Attributes = Readonly<Record<string, number | string | Readonly<Record<string, number>>>>

/** An MBean whose attributes can be read. */
export interface MBean extends ObjectName {
  readonly read: () => Attributes
}

/** A set of MBeans with the same name prefix, such as one MBean per topic. */
interface MBeanFamily {
  readonly name: ObjectName
  readonly mbeans: () => Iterable<MBean>
}

/** Matches all MBeans. */
export const ALL_MBEANS: NamePattern = { domain: '*', properties: {}, isPropertyListPattern: true }

/** `visit` yields to the event loop after this many MBeans, so that the node can serve requests. */
const MBEANS_PER_YIELD = 250
const MAX_CACHED_PATTERNS = 500

/** Lists and reads MBeans. */
export class MBeanRegistry {
  readonly #families: MBeanFamily[] = []
  /** The app reads the same patterns for as long as it runs. Matching each with every family keeps an idle node busy. */
  readonly #familiesByPattern = new BoundedCache<string, readonly MBeanFamily[]>(MAX_CACHED_PATTERNS)
  readonly #clock: Clock
  #visitedCount = 0

  constructor(clock: Clock) {
    this.#clock = clock
  }

  add(name: string, read: () => Attributes): void {
    this.addFamily(name, () => [[{}, null]], read)
  }

  /** Adds a gauge named `<prefix>,name=<key>` for each key of `gauges`. */
  addGauges(prefix: string, gauges: Readonly<Record<string, () => number | string>>): void {
    for (const [name, read] of Object.entries(gauges))
      this.add(`${prefix},name=${name}`, () => ({ Value: read() }))
  }

  /** Adds one MBean for each item. The MBean name is `prefix` followed by the properties of the item. */
  addFamily<Item>(
    prefix: string,
    items: () => Iterable<readonly [Properties, Item]>,
    read: (item: Item) => Attributes,
  ): void {
    const name = parseObjectName(prefix)
    assert(name !== null, 'the MBean name must be valid', { prefix })
    this.#familiesByPattern.clear()
    this.#families.push({
      name,
      *mbeans() {
        for (const [properties, item] of items())
          yield {
            domain: name.domain,
            properties: { ...name.properties, ...properties },
            read: () => read(item),
          }
      },
    })
  }

  /** Passes each matching MBean to the callback. If `signal` is aborted, rejects with the abort reason. */
  async visit(pattern: NamePattern, signal: AbortSignal, visit: (mbean: MBean) => void): Promise<void> {
    const families = this.#familiesByPattern.getOrCreate(JSON.stringify(pattern), () =>
      this.#families.filter(({ name }) => matchesPartialName(pattern, name)),
    )
    for (const family of families) {
      for (const mbean of family.mbeans()) {
        if (matchesName(pattern, mbean)) visit(mbean)
        if (++this.#visitedCount % MBEANS_PER_YIELD === 0) await delay(this.#clock, 0, signal)
      }
    }
  }
}
