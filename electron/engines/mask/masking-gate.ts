/**
 * Masks the messages in all results, stream items and errors of the services, so that a new method cannot forget it.
 * Records are masked earlier, where they are read, because filters and queries must not see them either.
 */
import { Masker, type MaskerRules } from '#broker/data/masking'
import type { AppServices } from '#contract'
import type { CallContext } from '#contract/define'
import type { ConnectionId } from '#contract/values'

type Input = { readonly connectionId?: ConnectionId; readonly sourceId?: ConnectionId }
type Method = (input: Input, context: CallContext) => Promise<unknown> | AsyncIterable<unknown>

/** They return what the user has typed, which the UI saves again. */
const UNMASKED_AREAS = new Set(['settings', 'views', 'workspace'])
/** All rules apply to the sentences in these properties. Elsewhere, a pattern could damage a name or a config. */
const MESSAGE_PROPERTY = /^(message|problem|reason|error|failure|warning|gap|note|log)s?$/
const MAX_DEPTH = 64

/** `rulesFor` returns undefined while masking is off. The gate then costs nothing. */
export function maskServices(
  rulesFor: (id: ConnectionId | undefined) => MaskerRules | undefined,
  services: AppServices,
): AppServices {
  const maskers = new WeakMap<MaskerRules, Masker>()
  const maskerFor = (input: Input) => {
    const rules = rulesFor(input.connectionId ?? input.sourceId)
    return rules && (maskers.get(rules) ?? maskers.set(rules, new Masker(rules)).get(rules))
  }
  const guard =
    (method: Method): Method =>
    (input, context) => {
      // The rules are read for each item, because they can change while a stream is open.
      const mask = (value: unknown) => {
        const masker = maskerFor(input)
        return masker === undefined ? value : maskMessages(value, masker)
      }
      const fail = (error: unknown): never => {
        // The message of a `DOMException`, such as that of an abort, is read-only and has no data.
        if (error instanceof Error && !(error instanceof DOMException))
          error.message = maskerFor(input)?.maskMessage(error.message) ?? error.message
        throw error
      }
      const result = method(input, context)
      if (!(Symbol.asyncIterator in result)) return result.then(mask, fail)
      return {
        // Unlike a generator, this passes `return` on while `next` still waits.
        [Symbol.asyncIterator]: () => {
          const iterator = result[Symbol.asyncIterator]()
          return {
            next: () =>
              iterator.next().then((next) => (next.done ? next : { value: mask(next.value) }), fail),
            return: async () => (await iterator.return?.()) ?? { done: true, value: undefined },
          }
        },
      }
    }
  const areas = Object.entries<object>(services).map(([name, service]) => [
    name,
    UNMASKED_AREAS.has(name)
      ? service
      : Object.fromEntries(
          Object.entries(service).map(([key, method]: [string, Method]) => [key, guard(method)]),
        ),
  ])
  return Object.fromEntries(areas)
}

function maskMessages(value: unknown, masker: Masker, { isMessage = false, depth = 0 } = {}): unknown {
  if (typeof value === 'string')
    return isMessage && value.includes(' ') ? masker.maskMessage(value) : masker.maskQuotes(value)
  if (typeof value !== 'object' || value === null || depth > MAX_DEPTH) return value
  if (Array.isArray(value))
    return value.map((item) => maskMessages(item, masker, { isMessage, depth: depth + 1 }))
  if (Object.getPrototypeOf(value) !== Object.prototype) return value
  return Object.fromEntries(
    Object.entries(value).map(([name, item]) => [
      name,
      maskMessages(item, masker, { isMessage: isMessage || MESSAGE_PROPERTY.test(name), depth: depth + 1 }),
    ]),
  )
}
