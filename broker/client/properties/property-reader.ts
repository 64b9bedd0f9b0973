import { KafkaError } from '../../protocol/index.ts'

/** Reads typed values from Java client properties, and remembers which properties nobody has read. */
export class PropertyReader {
  readonly #values: ReadonlyMap<string, string>
  readonly #unreadNames: Set<string>

  constructor(values: ReadonlyMap<string, string>) {
    this.#values = values
    this.#unreadNames = new Set(values.keys())
  }

  get unreadNames(): string[] {
    return [...this.#unreadNames]
  }

  /** Returns a value, which still counts as unread. */
  peek(name: string): string | undefined {
    return this.#values.get(name)
  }

  /** Reports a part of a property that has no effect. */
  markUnread(name: string): void {
    this.#unreadNames.add(name)
  }

  /** Returns the value without surrounding white space, as Java does. */
  text(name: string): string | undefined {
    this.#unreadNames.delete(name)
    return this.#values.get(name)?.trim()
  }

  /** @throws KafkaError INVALID_CONFIG if the property is missing or empty. */
  requiredText(name: string): string {
    const text = this.text(name) ?? ''
    if (text === '') throw invalidProperty(name, 'is required')
    return text
  }

  list(name: string): string[] | undefined {
    return this.text(name)
      ?.split(',')
      .map((item) => item.trim())
      .filter((item) => item !== '')
  }

  /** @throws KafkaError INVALID_CONFIG unless the value is a whole number of at least `min`. */
  number(name: string, min = 1): number | undefined {
    const text = this.text(name)
    if (text === undefined) return undefined
    if (!/^\d+$/.test(text) || Number(text) < min)
      throw invalidProperty(name, `must be a whole number of at least ${min}, not "${text}"`)
    // Java programs use Long.MAX_VALUE for "no limit". Timers and most protocol fields end at 2^31 - 1.
    return Math.min(Number(text), MAX_INT32)
  }

  boolean(name: string): boolean | undefined {
    return this.choice(name, { true: true, false: false })
  }

  /** Ignores the case of the value. @throws KafkaError INVALID_CONFIG if it is not a key of `choices`. */
  choice<const Value>(name: string, choices: Readonly<Record<string, Value>>): Value | undefined {
    const text = this.text(name)
    if (text === undefined) return undefined
    const match = Object.entries(choices).find(([key]) => key.toLowerCase() === text.toLowerCase())
    if (match !== undefined) return match[1]
    throw invalidProperty(
      name,
      `must be ${Object.keys(choices).join(' or ')} in Loupe's client, not "${text}"`,
    )
  }
}

const MAX_INT32 = 2 ** 31 - 1

/** Returns the error for a property. `problem` must not contain a secret. */
export function invalidProperty(name: string, problem: string, cause?: unknown): KafkaError {
  return new KafkaError('INVALID_CONFIG', `${name} ${problem}`, { cause })
}
