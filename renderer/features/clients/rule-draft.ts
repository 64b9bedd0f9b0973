import { SECOND_MS } from '#broker/base'
import {
  FAULT_APIS,
  type FaultMatch,
  type NewFaultRule,
  parseFaultRule,
  REGISTRY_API,
  REGISTRY_STATUSES,
} from '#broker/model'

/** The fields of the form for a rule. */
export interface RuleDraft {
  readonly match: FaultMatch
  readonly trigger: 'times' | 'every' | 'chance' | 'seconds' | 'always'
  readonly count: number | null
  readonly effect: string
  readonly durationMs: number | null
}

/** Returns only the effects that the API can have. */
export function listEffects(api = ''): { value: string; label: string }[] {
  const delay = { value: 'delayMs', label: 'Delay the answer' }
  if (api === REGISTRY_API)
    return [...REGISTRY_STATUSES.map((status) => ({ value: String(status), label: `HTTP ${status}` })), delay]
  return [
    { value: 'lose-answer', label: 'Do it, and lose the answer' },
    { value: 'disconnect', label: 'Close the connection' },
    delay,
    { value: 'throttleMs', label: 'Throttle the client' },
    ...(FAULT_APIS.get(api)?.errors ?? []).map((value) => ({ value, label: value })),
  ]
}

/** Leaves out the fields that the form hides for the API. */
export function toRule(
  draft: RuleDraft,
): { rule: NewFaultRule; problem: null } | { rule: null; problem: string } {
  const { api = '', client } = draft.match
  const count = draft.count ?? 0
  const scopes = FAULT_APIS.get(api)?.scopes ?? []
  const match = {
    client: api === REGISTRY_API ? undefined : client,
    api,
    ...Object.fromEntries(scopes.map((scope) => [scope, draft.match[scope]])),
  }
  const triggers = {
    times: { times: count },
    every: { every: count },
    chance: { probability: 1 / count },
    seconds: { forMs: count * SECOND_MS },
    always: {},
  }
  try {
    return {
      rule: parseFaultRule({ match, trigger: triggers[draft.trigger], effect: toEffect(draft) }),
      problem: null,
    }
  } catch (error) {
    return { rule: null, problem: error instanceof Error ? error.message : String(error) }
  }
}

function toEffect({ match, effect, durationMs }: RuleDraft): unknown {
  if (effect === 'lose-answer' || effect === 'disconnect') return effect
  if (effect.endsWith('Ms')) return { [effect]: durationMs ?? 0 }
  return match.api === REGISTRY_API ? { status: Number(effect) } : { error: effect }
}
