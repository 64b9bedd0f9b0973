/** The log levels of the worker. As in Log4j, a logger is named after a class and inherits the level of its package. */
import { ConnectError } from '../../../data/serde/index.ts'

/** From the fewest lines to the most. */
const LEVELS = ['OFF', 'FATAL', 'ERROR', 'WARN', 'INFO', 'DEBUG', 'TRACE']
const MAX_LOGGERS = 1_000
const ROOT = 'root'

/** Decides which lines go into the log of a task. The levels last until the worker stops. */
export class LogLevels {
  /** In the shape of the REST API. */
  readonly loggers = new Map<string, { readonly level: string; readonly last_modified: number | null }>([
    [ROOT, { level: 'INFO', last_modified: null }],
  ])

  /** Sets the level of a logger and of those below it, and returns their names. @throws ConnectError. */
  set(name: string, { level, nowMs }: { readonly level: string; readonly nowMs: number }): string[] {
    if (!LEVELS.includes(level)) throw new ConnectError(`The level must be one of ${LEVELS.join(', ')}.`)
    if (!this.loggers.has(name) && this.loggers.size >= MAX_LOGGERS)
      throw new ConnectError(`A worker keeps the levels of at most ${MAX_LOGGERS} loggers.`)
    const names = [...new Set([name, ...this.loggers.keys()])].filter((other) => contains(name, other))
    for (const changedName of names) this.loggers.set(changedName, { level, last_modified: nowMs })
    return names.toSorted()
  }

  isEnabled(className: string, level: 'ERROR' | 'INFO'): boolean {
    const [closestName = ROOT] = [...this.loggers.keys()]
      .filter((name) => name !== ROOT && contains(name, className))
      .toSorted((left, right) => right.length - left.length)
    return LEVELS.indexOf(level) <= LEVELS.indexOf(this.loggers.get(closestName)?.level ?? 'INFO')
  }
}

function contains(parent: string, name: string): boolean {
  return parent === ROOT || `${name}.`.startsWith(`${parent}.`)
}
