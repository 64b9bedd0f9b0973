/**
 * The MBeans of one node. Components own their meters and histograms, and the registry stores only their names and
 * getters. Nothing is calculated until a client reads it. Topic and partition MBeans are enumerated on each read, so
 * they disappear with their topic.
 */
import { assert } from '../base/assert.ts'
import { type Clock, delay } from '../base/clock.ts'
import {
  matchesName,
  mayMatch,
  type NamePattern,
  type ObjectName,
  type Properties,
  parseObjectName,
} from './object-name.ts'

/** The attributes of an MBean. An object is composite data, for example `HeapMemoryUsage`. */
export type Attributes = Readonly<Record<string, number | string | Readonly<Record<string, number>>>>

/** An MBean whose attributes can be read. */
export interface MBean extends ObjectName {
  readonly read: () => Attributes
}

/** A group of MBeans that share a name prefix, such as one MBean per topic. */
interface Family {
  readonly name: ObjectName
  readonly mbeans: () => Iterable<MBean>
}

/** Matches all MBeans. */
export const ALL_MBEANS: NamePattern = { domain: '*', properties: {}, isOpen: true }

/** `visit` yields to the event loop after this many MBeans, so that the node can serve requests. */
const MBEANS_PER_YIELD = 250

/** Lists and reads MBeans. */
export class MBeanRegistry {
  readonly #families: Family[] = []
  readonly #clock: Clock
  #visitedCount = 0

  constructor(clock: Clock) {
    this.#clock = clock
  }

  add(name: string, read: () => Attributes): void {
    this.addEach(name, () => [[{}, null]], read)
  }

  /** Adds a gauge `PREFIX,name=KEY` for each key. */
  addGauges(prefix: string, gauges: Readonly<Record<string, () => number | string>>): void {
    for (const [name, read] of Object.entries(gauges))
      this.add(`${prefix},name=${name}`, () => ({ Value: read() }))
  }

  /** Adds one MBean for each item. The properties of an item are appended to the name. */
  addEach<Item>(
    prefix: string,
    items: () => Iterable<readonly [Properties, Item]>,
    read: (item: Item) => Attributes,
  ): void {
    const name = parseObjectName(prefix)
    assert(name !== null, 'the name of an MBean is valid', { prefix })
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

  /** Calls `visit` with each matching MBean. Rejects with the signal's reason. */
  async visit(pattern: NamePattern, signal: AbortSignal, visit: (mbean: MBean) => void): Promise<void> {
    for (const family of this.#families) {
      if (!mayMatch(pattern, family.name)) continue
      for (const mbean of family.mbeans()) {
        if (matchesName(pattern, mbean)) visit(mbean)
        if (++this.#visitedCount % MBEANS_PER_YIELD === 0) await delay(this.#clock, 0, signal)
      }
    }
  }
}
