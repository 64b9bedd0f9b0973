/**
 * `npm run chaos -- [--workload produce|copy|transactions] [--seconds 180] [--every 5000] [--isolation
 * process|thread] [--victims brokers|all] [--seed N]`: runs a workload while random nodes are killed and restarted.
 * Prints the result; exits with 1 if records are lost, duplicated or reordered, or if replicas differ.
 */
import { parseArgs } from 'node:util'
import { runCopyWorkload } from '../e2e/chaos/copy-workload.ts'
import { runProduceWorkload } from '../e2e/chaos/produce-workload.ts'
import { runTransactionWorkload } from '../e2e/chaos/transaction-workload.ts'

const { values } = parseArgs({
  options: {
    workload: { type: 'string', default: 'produce' },
    seconds: { type: 'string', default: '180' },
    every: { type: 'string', default: '5000' },
    isolation: { type: 'string', default: 'process' },
    victims: { type: 'string', default: 'brokers' },
    seed: { type: 'string', default: String(Date.now() % 1_000_000) },
  },
})

const plan = {
  seconds: parsePositiveNumber('seconds', values.seconds),
  killEveryMs: parsePositiveNumber('every', values.every),
  seed: parsePositiveNumber('seed', values.seed),
  isolation: parseChoice('isolation', values.isolation, ['process', 'thread']),
  victims: parseChoice('victims', values.victims, ['brokers', 'all']),
  onProgress: (line: string) => process.stdout.write(`${line}\n`),
}
const workloads = {
  produce: checkProduceWorkload,
  copy: checkCopyWorkload,
  transactions: checkTransactionWorkload,
}
const workload = parseChoice('workload', values.workload, ['produce', 'copy', 'transactions'])
process.stdout.write(`seed ${plan.seed}\n`)
const hasPassed = await workloads[workload]()
process.stdout.write(hasPassed ? 'ok\n' : 'FAILED\n')
process.exitCode = hasPassed ? 0 : 1

async function checkProduceWorkload(): Promise<boolean> {
  const outcome = await runProduceWorkload(plan)
  process.stdout.write(`${JSON.stringify(outcome, null, 2)}\n`)
  const { acknowledgedCount, lostCount, duplicateCount, outOfOrderCount, replicas } = outcome
  return (
    acknowledgedCount > 0 &&
    lostCount + duplicateCount + outOfOrderCount + replicas.differentPartitions.length === 0
  )
}

async function checkCopyWorkload(): Promise<boolean> {
  const outcome = await runCopyWorkload(plan)
  process.stdout.write(`${JSON.stringify(outcome, null, 2)}\n`)
  const { sum, copiedSum, missingCount, duplicateCount, replicas } = outcome
  return (
    sum > 0 &&
    copiedSum === 2 * sum &&
    missingCount + duplicateCount + replicas.differentPartitions.length === 0
  )
}

async function checkTransactionWorkload(): Promise<boolean> {
  const outcome = await runTransactionWorkload(plan)
  process.stdout.write(`${JSON.stringify(outcome, null, 2)}\n`)
  return (
    outcome.recordCount > 0 && outcome.differences.length + outcome.replicas.differentPartitions.length === 0
  )
}

function parsePositiveNumber(name: string, text: string): number {
  const value = Number(text)
  if (!Number.isFinite(value) || value <= 0) exitWithUsageError(`--${name} must be a number above 0`)
  return value
}

function parseChoice<const Choice extends string>(
  name: string,
  text: string,
  choices: readonly Choice[],
): Choice {
  const choice = choices.find((allowedValue) => allowedValue === text)
  return choice ?? exitWithUsageError(`--${name} must be one of ${choices.join(', ')}`)
}

function exitWithUsageError(reason: string): never {
  process.stderr.write(`${reason}\n`)
  process.exit(2)
}
