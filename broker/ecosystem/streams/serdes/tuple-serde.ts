import type { Serde } from './serde.ts'
import { serdes } from './serdes.ts'

/** Writes an array whose items each have their own serde. Items with the serde null are written as they are. */
export function tupleSerde(items: readonly (Serde<unknown> | null)[]): Serde<readonly unknown[]> {
  const outer = serdes.structured<readonly unknown[]>()
  return {
    serialize: (tuple) =>
      outer.serialize(
        items.map((serde, index) =>
          serde === null || tuple[index] === null ? tuple[index] : serde.serialize(tuple[index]),
        ),
      ),
    deserialize: (bytes) =>
      outer.deserialize(bytes).map((item, index) => {
        const serde = items[index]
        return serde && Buffer.isBuffer(item) ? (serde.deserialize(item) ?? null) : item
      }),
    async open(use) {
      for (const serde of items) await serde?.open?.(use)
    },
  }
}
