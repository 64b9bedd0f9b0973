/**
 * The calls between services. A service may not import another one, so it receives the others as arguments, and names
 * them in a type: `Pick<AppServices, 'topics' | 'groups'>` or `AppServices['topics']`. This file reads those types. It
 * does not see a plain function that `electron/wiring/` passes from one service to another.
 */
import { findCycle, type Import } from './import-graph.ts'

/** `shared/` has no service of its own, so each of its folders counts as one. */
const SERVICE_FOLDER = /^electron\/services\/((?:shared\/)?[^/]+)\//
const NAMED_SERVICES = /Pick<\s*AppServices,([^>]+)>|AppServices\[('\w+')\]/g
const ALL_SERVICES = /(?:: |=> |Omit<\s*)AppServices\b(?!\[)/
/** These wrap every method of every service. */
const WRAPPERS = /\/shared\/(guards\/|changes\/fresh-plans)/

/** Returns one message for each service that does not name what it needs, and one for a cycle. */
export function checkServiceNeeds(
  files: readonly { readonly name: string; readonly text: string }[],
): string[] {
  const violations: string[] = []
  const needs: Pick<Import, 'from' | 'to'>[] = []
  for (const { name, text } of files) {
    const from = SERVICE_FOLDER.exec(name)?.[1]
    if (from === undefined || name.endsWith('.test.ts') || WRAPPERS.test(name)) continue
    if (ALL_SERVICES.test(text))
      violations.push(`${name}: name the services that it needs, with Pick<AppServices, …>`)
    for (const [, list, single] of text.matchAll(NAMED_SERVICES))
      for (const area of (list ?? single)?.match(/\w+/g) ?? [])
        needs.push({ from, to: area.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`) })
  }
  const cycle = findCycle(needs.filter(({ from, to }) => from !== to))
  return cycle === null ? violations : [...violations, `services need each other: ${cycle.join(' → ')}`]
}
