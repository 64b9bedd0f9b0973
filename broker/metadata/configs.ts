/** Kafka's ids of config resource types. */
export const CONFIG_RESOURCE = {
  TOPIC: 2,
  BROKER: 4,
  BROKER_LOGGER: 8,
  CLIENT_METRICS: 16,
  GROUP: 32,
} as const

/** The resource name for the default configs of all brokers. */
export const ALL_BROKERS = ''

const NO_OVERRIDES: ReadonlyMap<string, string> = new Map()

/** Dynamic config overrides by resource. */
export class ConfigsImage {
  readonly #byResource = new Map<string, Map<string, string>>()

  /** The overrides of a resource by config name. Empty if there are no overrides. */
  get(resourceType: number, resourceName: string): ReadonlyMap<string, string> {
    return this.#byResource.get(keyOf(resourceType, resourceName)) ?? NO_OVERRIDES
  }

  /** Names of all resources of a type that have overrides. */
  resourceNames(resourceType: number): string[] {
    const prefix = keyOf(resourceType, '')
    return [...this.#byResource.keys()]
      .filter((key) => key.startsWith(prefix))
      .map((key) => key.slice(prefix.length))
  }

  /** All overrides. */
  *entries(): Generator<{ type: number; resourceName: string; name: string; value: string }> {
    for (const [key, overrides] of this.#byResource) {
      const separator = key.indexOf(':')
      const [type, resourceName] = [Number(key.slice(0, separator)), key.slice(separator + 1)]
      for (const [name, value] of overrides) yield { type, resourceName, name, value }
    }
  }

  /** Replaces all overrides with the overrides of another image. Used only to load a snapshot. */
  replaceWith(newImage: ConfigsImage): void {
    this.#byResource.clear()
    for (const [key, overrides] of newImage.#byResource) this.#byResource.set(key, overrides)
  }

  /** Called only by replay. A null value removes the override. */
  put(resource: { readonly type: number; readonly name: string }, name: string, value: string | null): void {
    const key = keyOf(resource.type, resource.name)
    const overrides = this.#byResource.get(key) ?? new Map<string, string>()
    if (value === null) overrides.delete(name)
    else overrides.set(name, value)
    if (overrides.size === 0) this.#byResource.delete(key)
    else this.#byResource.set(key, overrides)
  }

  /** Called only by replay. */
  removeResource(resourceType: number, resourceName: string): void {
    this.#byResource.delete(keyOf(resourceType, resourceName))
  }
}

function keyOf(resourceType: number, resourceName: string): string {
  return `${resourceType}:${resourceName}`
}
