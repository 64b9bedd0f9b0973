/** Compares config values, and finds the value that is in effect. */
const MS_PER_UNIT = { minutes: 60_000, hours: 3_600_000 }

/** Kafka reports a parsed value: `0.50` as `0.5`, `1` as `1.0`, `+05` as `5`, and lists without spaces. */
export function normalize(value: string | null): string | null {
  const text = value?.trim().replaceAll(/ ?, */g, ',') ?? null
  if (text !== null && /^\d*\.\d+(e-?\d+)?$/i.test(text)) return String(Number(text))
  if (text !== null && /^[+-]?\d+$/.test(text)) return text.replace(/^\+?(-?)0*(?=\d)/, '$1')
  return text?.replace(/^(true|false)$/i, (word) => word.toLowerCase()) ?? null
}

/** A broker config in milliseconds that is not set takes the value of the one in minutes or hours. */
export function findBrokerValue(
  name: string,
  read: (name: string) => string | null | undefined,
): string | null {
  const [coarseValue = null] = Object.entries(MS_PER_UNIT).flatMap(([unit, factor]) => {
    const text = name.endsWith('.ms') && read(name.replace(/ms$/, unit))
    return text ? String(Math.max(-1, Number(text) * factor)) : [] // any negative retention means no limit
  })
  return read(name) ?? coarseValue
}

export function normalizeAll(configs: Readonly<Record<string, string>>): Record<string, string> {
  return Object.fromEntries(Object.entries(configs).map(([name, value]) => [name, normalize(value) ?? value]))
}
