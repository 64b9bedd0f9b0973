import type { FlowProblem } from '#contract/kafka/flow'
import type { Mirror } from '#contract/kafka/mirror'

const EFFECTS = {
  source: 'no records are copied',
  checkpoint: 'no group offsets are translated',
  heartbeat: 'no heartbeats are written',
}

/** Returns the problem of a mirror that lacks connectors, or null. */
export function describeMissingRoles({ missingRoles }: Pick<Mirror, 'missingRoles'>): FlowProblem | null {
  if (missingRoles.length === 0) return null
  return {
    tone: missingRoles.includes('source') ? 'bad' : 'notice',
    label: 'Incomplete',
    text: missingRoles.map((role) => `The ${role} connector is missing, so ${EFFECTS[role]}.`).join(' '),
  }
}
