import { type Clock, delay } from '../../../base/index.ts'
import { type ObserverCommand, type ObserverReport, REGISTRY_API } from '../../../model/index.ts'
import { HttpError, type HttpRoute } from '../../../system/index.ts'
import { clip } from '../tallies.ts'
import { ArmedRules, type MatchCounter } from './armed-rules.ts'
import { Reporter } from './reporter.ts'

/** Observes the calls of the schema registry, and applies its fault rules. Loupe's own calls pass untouched. */
export function createRegistryObserver(
  clock: Clock,
  send: (report: ObserverReport) => void,
  openCounter: (file: string) => MatchCounter,
) {
  const reporter = new Reporter(clock, send)
  const rules = new ArmedRules(openCounter, (observation) => reporter.observe(observation))
  const receive = (command: ObserverCommand): void => {
    if (command.type === 'configure') rules.replace(command.rules)
    if (command.type === 'sync') reporter.flush({ id: command.id })
  }
  const wrapRoute = (route: HttpRoute): HttpRoute => ({
    ...route,
    handle: async (request) => {
      const userAgent = clip(request.headers['user-agent'] ?? '')
      if (userAgent === 'loupe') return route.handle(request)
      const atMs = clock.nowMs()
      const rule = rules.fire(atMs, ({ match }) => match.api === REGISTRY_API)
      const effect = typeof rule?.effect === 'object' ? rule.effect : null
      let status = 500
      try {
        if (effect && 'status' in effect)
          throw new HttpError(effect.status, `Fault rule ${rule?.id} of Loupe has refused this call.`)
        const reply = await route.handle(request)
        status = reply.status ?? 200
        return reply
      } catch (error) {
        if (error instanceof HttpError) status = error.status
        throw error
      } finally {
        const path = route.path.replace(/\{(\w+)\}/g, (_, name: string) => request.param(name))
        reporter.observe({
          type: 'registryCall',
          call: { atMs, userAgent, call: clip(`${route.method} ${path}`), status, ruleId: rule?.id ?? null },
        })
        // A closed connection ends the delay.
        if (effect && 'delayMs' in effect) await delay(clock, effect.delayMs, request.signal).catch(() => {})
      }
    },
  })
  return { receive, wrapRoute }
}
