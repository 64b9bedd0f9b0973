import { plural } from '#broker/data'
import type { Connector } from '#contract/kafka/connect'
import { findConnectorProblem } from '#logic/health/workload-problems'
import { StateDot, type StateTone } from '../../ui/badge.tsx'

const TONES: Readonly<Record<string, StateTone>> = { RUNNING: 'good', FAILED: 'bad', RESTARTING: 'notice' }

export function capitalize(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1).toLowerCase()
}

export function shortClassName(className = ''): string {
  return className.slice(className.lastIndexOf('.') + 1)
}

/** The state of a task, or the worst state in a connector. */
export function ConnectorState({
  state,
  tasks = [],
  caveats = [],
}: Pick<Connector, 'state'> & Partial<Pick<Connector, 'tasks' | 'caveats'>>) {
  const problem = state === 'RUNNING' ? findConnectorProblem({ state, tasks }) : null
  if (problem !== null) return <StateDot {...problem} />
  if (state === 'RUNNING' && caveats.some(({ code }) => code === 'unknown'))
    return <StateDot tone="unknown" label="Running, partly unknown" />
  const failedCount = tasks.filter((task) => task.state === 'FAILED').length
  const label =
    failedCount > 0 ? `${failedCount} of ${plural(tasks.length, 'task')} failed` : capitalize(state)
  return <StateDot tone={TONES[state] ?? 'unknown'} label={label} />
}
