/** Validates rules, actions and runs, with the same messages in the form, the commands, the library and over HTTP. */
import { fieldsOf, isObject } from '../../base/index.ts'
import type { AuditRule } from './audit.ts'
import { MAX_NAME_LENGTH } from './client-name.ts'
import {
  DEFAULT_SURVIVAL_FAULTS,
  type FaultAction,
  type FaultEffect,
  FaultError,
  type FaultMatch,
  type FaultTrigger,
  type NewFaultRule,
  SURVIVAL_FAULTS,
  type SurvivalOptions,
} from './fault.ts'
import { FAULT_APIS, REGISTRY_API, REGISTRY_STATUSES } from './fault-apis.ts'

const MAX_DELAY_MS = 600_000
const MAX_INT32 = 2 ** 31 - 1
const MAX_QUOTED_LENGTH = 80
const SCOPES = ['topic', 'partition', 'group'] as const

/** @throws FaultError for a rule that is malformed, can match nothing, or has an effect that its API cannot have. */
export function parseFaultRule(value: unknown): NewFaultRule {
  const fields = readFields(value, 'A rule', ['match', 'trigger', 'effect'])
  const match = parseMatch(fields.match)
  return { match, trigger: parseTrigger(fields.trigger ?? {}), effect: parseEffect(fields.effect, match) }
}

/** @throws FaultError. */
export function parseFaultAction(value: unknown): FaultAction {
  const action = readChoice(fieldsOf(value)['action'], 'action', [
    'rebalance',
    'redeliver',
    'fence',
    'move-leaders',
  ] as const)
  const read = (name: string, ...others: string[]) =>
    readName(readFields(value, action, ['action', name, ...others])[name], name) ??
    refuse(`${action} needs a ${name}.`)
  if (action === 'fence') return { action, transactionalId: read('transactionalId') }
  if (action === 'move-leaders') return { action, topic: read('topic') }
  if (action === 'rebalance') return { action, group: read('group') }
  return {
    action,
    group: read('group', 'records'),
    records:
      readInteger(fieldsOf(value)['records'], 'records') ?? refuse('redeliver needs a number of records.'),
  }
}

/** @throws FaultError. */
export function parseSurvivalOptions(value: unknown): SurvivalOptions {
  const {
    faults = DEFAULT_SURVIVAL_FAULTS,
    timeoutMs,
    rule,
    allow = [],
  } = readFields(value, 'A run', ['faults', 'timeoutMs', 'rule', 'allow'])
  if (!Array.isArray(allow)) refuse('allow must be a list.')
  if (!Array.isArray(faults) || faults.length === 0) refuse('faults must list at least one fault.')
  return {
    faults: faults.map((fault) => readChoice(fault, 'A fault', SURVIVAL_FAULTS)),
    timeoutMs: readInteger(timeoutMs, 'timeoutMs', { max: MAX_DELAY_MS }),
    rule: rule === undefined ? undefined : parseAuditRule(rule),
    allow: allow.map((outcome) => readChoice(outcome, 'An allowed outcome', ['twice'] as const)),
  }
}

/** The audit checks the names and the SQL. */
function parseAuditRule(value: unknown): Partial<AuditRule> {
  const fields = readFields(value, 'rule', [
    'from',
    'to',
    'deadLetters',
    'match',
    'where',
    'outputsPerInput',
    'group',
  ])
  const readTopics = (name: 'from' | 'to' | 'deadLetters') => {
    const topics = fields[name]
    if (topics !== undefined && !Array.isArray(topics)) refuse(`${name} must be a list of topics.`)
    return topics?.flatMap((topic) => readName(topic, name) ?? [])
  }
  const readText = (name: 'match' | 'where') => {
    const text = fields[name]
    return text === undefined || typeof text === 'string' ? text : refuse(`${name} must be a text.`)
  }
  const rule = {
    from: readTopics('from'),
    to: readTopics('to'),
    deadLetters: readTopics('deadLetters'),
    match: readText('match'),
    where: readText('where'),
    outputsPerInput: readInteger(fields.outputsPerInput, 'outputsPerInput'),
    group: readName(fields.group, 'group'),
  }
  return Object.fromEntries(Object.entries(rule).filter(([, part]) => part !== undefined))
}

function parseMatch(value: unknown): FaultMatch {
  const fields = readFields(value, 'match', ['client', 'api', ...SCOPES])
  const match = {
    client: readName(fields.client, 'client'),
    api: fields.api === undefined ? undefined : readChoice(fields.api, 'api', [...FAULT_APIS.keys()]),
    topic: readName(fields.topic, 'topic'),
    partition: readInteger(fields.partition, 'partition', { min: 0 }),
    group: readName(fields.group, 'group'),
  }
  const scopes: readonly string[] = FAULT_APIS.get(match.api ?? '')?.scopes ?? SCOPES
  const missingScope = SCOPES.find((scope) => match[scope] !== undefined && !scopes.includes(scope))
  if (missingScope !== undefined)
    refuse(`The rule can match nothing: ${match.api} is not matched by ${missingScope}.`)
  if (match.api === REGISTRY_API && match.client !== undefined)
    refuse('The rule can match nothing: a call of the registry has no client id.')
  if (match.topic !== undefined && !/^[\w.-]+$/.test(match.topic))
    refuse(`The rule can match nothing: no topic can have the name ${quote(match.topic)}.`)
  return match
}

function parseTrigger(value: unknown): FaultTrigger {
  const { times, every, probability, seed, forMs } = readFields(value, 'trigger', [
    'times',
    'every',
    'probability',
    'seed',
    'forMs',
  ])
  if ([times, every, probability].filter((part) => part !== undefined).length > 1)
    refuse('A trigger has only one of times, every and probability.')
  if (probability !== undefined && !(typeof probability === 'number' && probability > 0 && probability <= 1))
    refuse(`probability must be above 0 and at most 1, not ${quote(probability)}.`)
  if (seed !== undefined && probability === undefined) refuse('seed needs a probability.')
  return {
    times: readInteger(times, 'times'),
    every: readInteger(every, 'every'),
    probability,
    seed: readInteger(seed, 'seed', { min: 0 }),
    forMs: readInteger(forMs, 'forMs'),
  }
}

function parseEffect(value: unknown, { api }: FaultMatch): FaultEffect {
  const fields = Object.keys(fieldsOf(value)).length === 1 ? fieldsOf(value) : {}
  const delayMs = readInteger(fields['delayMs'], 'delayMs', { max: MAX_DELAY_MS })
  if (delayMs !== undefined) return { delayMs }
  if (api === REGISTRY_API)
    return {
      status: readChoice(
        fields['status'],
        'The registry fails with {"delayMs":N} or {"status":N}. The status',
        REGISTRY_STATUSES,
      ),
    }
  if (value === 'lose-answer' || value === 'disconnect') return value
  const throttleMs = readInteger(fields['throttleMs'], 'throttleMs', { max: MAX_DELAY_MS })
  if (throttleMs !== undefined) return { throttleMs }
  const { error } = fields
  if (typeof error !== 'string')
    refuse(
      `effect must be "lose-answer", "disconnect", {"error":NAME}, {"delayMs":N} or {"throttleMs":N}, not ${quote(value)}.`,
    )
  const { errors } =
    FAULT_APIS.get(api ?? '') ??
    refuse('An error needs an api in the match, because each API has its own errors.')
  if (!errors.includes(error))
    refuse(
      `${api} cannot be refused with ${quote(error)}. ${errors.length === 0 ? 'Choose another effect' : `Its errors are ${errors.join(', ')}`}.`,
    )
  return { error }
}

function readFields<Name extends string>(
  value: unknown,
  what: string,
  names: readonly Name[],
): Partial<Record<Name, unknown>> {
  if (!isObject(value)) refuse(`${what} must be an object with ${names.join(', ')}.`)
  const unknownName = Object.keys(value).find((key) => !names.some((name) => name === key))
  if (unknownName !== undefined)
    refuse(`${what} has no field ${quote(unknownName)}. Its fields are ${names.join(', ')}.`)
  return value as Partial<Record<Name, unknown>> // the keys are checked above
}

function readChoice<Choice>(value: unknown, name: string, choices: readonly Choice[]): Choice {
  return (
    choices.find((choice) => choice === value) ??
    refuse(`${name} must be one of ${choices.join(', ')}, not ${quote(value)}.`)
  )
}

function readName(value: unknown, name: string): string | undefined {
  if (value === undefined || (typeof value === 'string' && value !== '' && value.length <= MAX_NAME_LENGTH))
    return value
  return refuse(`${name} must be a text of 1 to ${MAX_NAME_LENGTH} characters.`)
}

function readInteger(value: unknown, name: string, { min = 1, max = MAX_INT32 } = {}): number | undefined {
  if (
    value === undefined ||
    (typeof value === 'number' && Number.isInteger(value) && value >= min && value <= max)
  )
    return value
  return refuse(`${name} must be a whole number from ${min} to ${max}, not ${quote(value)}.`)
}

function quote(value: unknown): string {
  return (typeof value === 'string' || isObject(value) ? JSON.stringify(value) : String(value)).slice(
    0,
    MAX_QUOTED_LENGTH,
  )
}

function refuse(message: string): never {
  throw new FaultError('invalid-input', message)
}
