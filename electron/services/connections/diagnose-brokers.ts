/**
 * Finds out why the brokers of a cluster do not respond. Each broker is checked separately, and the checks run in
 * parallel.
 */

import { describeError } from '#broker/base'
import { type ClientAccess, KafkaClient } from '#broker/client'
import { NO_BROKER } from '#broker/model'
import { apiVersions } from '#broker/protocol/generated/api-versions'
import { AppError } from '#contract/errors'
import type { BrokerDiagnosis, TestStep } from '#contract/types/connection-checks'
import { resolveHost, runStep, STEP_TIMEOUT_MS, type StepContext, testConnect } from './connection-steps.ts'

/** Maximum number of brokers that are checked. */
export const MAX_DIAGNOSED_BROKERS = 50

export type BrokerAddress = Pick<BrokerDiagnosis, 'brokerId' | 'address'>

/** Yields the list of diagnoses, one per broker: first before any step has run, and then after each step. */
export async function* diagnoseBrokers(
  brokers: readonly BrokerAddress[],
  context: StepContext,
  access: ClientAccess | null,
): AsyncGenerator<BrokerDiagnosis[]> {
  const diagnoses: BrokerDiagnosis[] = brokers
    .slice(0, MAX_DIAGNOSED_BROKERS)
    .map((broker) => ({ ...broker, steps: [], isRunning: true }))
  const checks = diagnoses.map(({ address }) => checkBroker(address, context, access))
  const runNextStep = async (index: number) => ({ index, nextStep: await checks[index]?.next() })
  const pendingSteps = new Map(checks.map((_, index) => [index, runNextStep(index)]))
  yield [...diagnoses]
  while (pendingSteps.size > 0 && !context.signal.aborted) {
    const { index, nextStep } = await Promise.race(pendingSteps.values()) // each step has a timeout
    const diagnosis = diagnoses[index]
    if (diagnosis === undefined || nextStep === undefined) return
    if (nextStep.done === true) {
      pendingSteps.delete(index)
      diagnoses[index] = { ...diagnosis, isRunning: false }
    } else {
      diagnoses[index] = { ...diagnosis, steps: [...diagnosis.steps, nextStep.value] }
      pendingSteps.set(index, runNextStep(index))
    }
    yield [...diagnoses]
  }
}

/** Yields the result of each step for one broker, and stops after the first failed step. */
async function* checkBroker(
  address: string,
  context: StepContext,
  access: ClientAccess | null,
): AsyncGenerator<TestStep> {
  const steps = [
    ['resolve', () => resolveHost(address, access)],
    ['connect', () => testConnect(context, address)],
    ['apiVersions', () => requestApiVersions(context, address)],
  ] as const
  for (const [step, attempt] of steps) {
    const result = await runStep(context, { step, target: address }, attempt)
    yield result
    if (result.outcome === 'failed') return
  }
}

async function requestApiVersions({ runtime, signal }: StepContext, address: string): Promise<string> {
  const client = new KafkaClient({ bootstrapServers: [address], clientId: 'loupe-test', runtime })
  try {
    const { apiKeys } = await client.send(
      apiVersions,
      { clientSoftwareName: 'loupe', clientSoftwareVersion: '1' },
      { broker: 'any', timeoutMs: STEP_TIMEOUT_MS, signal },
    )
    return `Supports ${apiKeys.length} APIs`
  } catch (cause) {
    // Remove the address from the client's error message. The client tried only this one address, and the UI already
    // shows it.
    throw new AppError(
      'not-connected',
      describeError(cause)
        .split(NO_BROKER)[1]
        ?.replace(/^\S+: /, '') ?? describeError(cause),
      { cause },
    )
  } finally {
    await client.close()
  }
}
