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
  readonly #overridesByResource = new Map<string, Map<string, string>>()

  /** The overrides of a resource by config name. Empty if there are no overrides. */
  get(resourceType: number, resourceName: string): ReadonlyMap<string, string> {
    return this.#overridesByResource.get(resourceKey(resourceType, resourceName)) ?? NO_OVERRIDES
  }

  /** Names of all resources of a type that have overrides. */
  resourceNames(resourceType: number): string[] {
    const prefix = resourceKey(resourceType, '')
    return [...this.#overridesByResource.keys()]
      .filter((key) => key.startsWith(prefix))
      .map((key) => key.slice(prefix.length))
  }

  /** All overrides. */
  *entries(): Generator<{ type: number; resourceName: string; name: string; value: string }> {
    for (const [key, overrides] of this.#overridesByResource) {
      const separatorIndex = key.indexOf(':')
      const [type, resourceName] = [Number(key.slice(0, separatorIndex)), key.slice(separatorIndex + 1)]
      for (const [name, value] of overrides) yield { type, resourceName, name, value }
    }
  }

  /** Replaces all overrides with the overrides of another image. Used only to load a snapshot. */
  replaceWith(newImage: ConfigsImage): void {
    this.#overridesByResource.clear()
    for (const [key, overrides] of newImage.#overridesByResource)
      this.#overridesByResource.set(key, overrides)
  }

  /** Sets an override, or removes it if `value` is null. Only `replay` may call this method. */
  put(resource: { readonly type: number; readonly name: string }, name: string, value: string | null): void {
    const key = resourceKey(resource.type, resource.name)
    const overrides = this.#overridesByResource.get(key) ?? new Map<string, string>()
    if (value === null) overrides.delete(name)
    else overrides.set(name, value)
    if (overrides.size === 0) this.#overridesByResource.delete(key)
    else this.#overridesByResource.set(key, overrides)
  }

  /** Removes all overrides of a resource. Only `replay` may call this method. */
  removeResource(resourceType: number, resourceName: string): void {
    this.#overridesByResource.delete(resourceKey(resourceType, resourceName))
  }
}

function resourceKey(resourceType: number, resourceName: string): string {
  return `${resourceType}:${resourceName}`
}
