/** Builds the table rows and the summary that show the result of a connection test. */

import { formatInteger, plural } from '#broker/data'
import type { ConnectionSecurity } from '#contract/app/connections'
import type { TestStep } from '#contract/types/connection-checks'

type StepName = TestStep['step']

/** The result of a finished step, or a placeholder for a step that is running, waiting or skipped. */
export type TestRow =
  | TestStep
  | { readonly step: StepName; readonly outcome: 'running' | 'waiting' | 'skipped'; readonly detail: string }

export interface TestPlan {
  readonly protocol: ConnectionSecurity['protocol']
  readonly hasRegistry: boolean
  /** A service has a row only if its URL is set here. */
  readonly urls?: Pick<ConnectionSecurity, 'connectUrls' | 'ksqlDbUrl' | 'flinkUrl' | 'flinkWebUrl'>
  readonly hasKubernetes?: boolean
  readonly hasToken?: boolean
  readonly isRunning: boolean
}

/** The label of each step, in the order in which the steps run. */
export const STEP_LABELS: ReadonlyMap<StepName, string> = new Map([
  ['settings', 'Settings'],
  ['kubernetes', 'Kubernetes'],
  ['token', 'Token'],
  ['resolve', 'DNS'],
  ['connect', 'TCP'],
  ['tls', 'TLS'],
  ['sasl', 'SASL'],
  ['apiVersions', 'API versions'],
  ['metadata', 'Metadata'],
  ['advertised', 'Brokers'],
  ['permissions', 'Permissions'],
  ['clock', 'Clock'],
  ['registry', 'Registry'],
  ['connectCluster', 'Connect'],
  ['ksqlDb', 'ksqlDB'],
  ['flink', 'Flink'],
  ['flinkWeb', 'Flink web UI'],
])

/**
 * Returns at least one row for each step, including steps that have not run yet, so that rows do not move during the
 * test. The Brokers step has one row per broker. Every other step has one row for its first success, and one row for
 * each failure or warning. A step can have several results if there are several bootstrap servers.
 */
export function buildTestRows(steps: readonly TestStep[], plan: TestPlan): readonly TestRow[] {
  const { connectUrls = '', ksqlDbUrl = '', flinkUrl = '', flinkWebUrl = '' } = plan.urls ?? {}
  const urls: Partial<Record<StepName, string>> = {
    connectCluster: connectUrls,
    ksqlDb: ksqlDbUrl,
    flink: flinkUrl,
    flinkWeb: flinkWebUrl,
  }
  const stepNames = [...STEP_LABELS.keys()].filter(
    (name) =>
      urls[name]?.trim() !== '' &&
      (name !== 'settings' || steps.some(({ step }) => step === name)) &&
      (name !== 'kubernetes' || plan.hasKubernetes) &&
      (name !== 'token' || plan.hasToken),
  )
  const lastFinishedIndex = Math.max(-1, ...steps.map(({ step }) => stepNames.indexOf(step)))
  const runningStep = stepNames.find(
    (name, index) => index > lastFinishedIndex && skipReason(name, plan) === null,
  )
  return stepNames.flatMap((name, index): readonly TestRow[] => {
    const results = steps.filter(({ step }) => step === name)
    const firstSuccess = results.find(({ outcome }) => outcome === 'ok')
    if (results.length > 0)
      return results.filter(
        (step) =>
          name === 'advertised' ||
          name === 'connectCluster' ||
          step.outcome !== 'ok' ||
          step === firstSuccess,
      )
    const reason = skipReason(name, plan)
    if (reason !== null || !plan.isRunning || index < lastFinishedIndex)
      return [{ step: name, outcome: 'skipped', detail: reason ?? 'Not tested' }]
    return [{ step: name, outcome: name === runningStep ? 'running' : 'waiting', detail: '' }]
  })
}

function skipReason(step: StepName, { protocol, hasRegistry }: TestPlan): string | null {
  if (step === 'tls' && !protocol.endsWith('SSL')) return 'Not used'
  if (step === 'sasl' && !protocol.startsWith('SASL')) return 'Not used'
  return step === 'registry' && !hasRegistry ? 'Not set' : null
}

export interface TestSummary {
  readonly tone: 'good' | 'notice' | 'bad'
  readonly text: string
  /** What the result means for the user. */
  readonly explanation: string
}

const FAILURE_MESSAGES: Readonly<Partial<Record<StepName, string>>> = {
  kubernetes: 'Loupe cannot read from Kubernetes',
  token: 'Loupe did not get a token',
  tls: 'The port is open, but TLS failed',
  sasl: 'The port is open, but the login failed',
  apiVersions: 'The port is open, but the first request failed',
}

export function summarizeTest(steps: readonly TestStep[]): TestSummary {
  const failedSteps = steps.filter(({ outcome }) => outcome === 'failed')
  if (!steps.some(({ step, outcome }) => step === 'metadata' && outcome !== 'failed')) {
    const reason = failedSteps.map(({ step }) => FAILURE_MESSAGES[step]).find(Boolean)
    return {
      tone: 'bad',
      text: reason ?? 'The cluster is not reachable from this machine',
      explanation: `Change the settings and test again.${failedSteps[0]?.step === 'kubernetes' ? '' : ' You can also save the connection as it is.'}`,
    }
  }
  const unreachableBrokers = failedSteps.flatMap(({ broker }) => broker ?? [])
  const [firstBroker] = unreachableBrokers
  if (firstBroker !== undefined) {
    const leaderCount = unreachableBrokers.reduce((sum, broker) => sum + broker.leaderCount, 0)
    const isSingleBroker = unreachableBrokers.length === 1
    const leaderText = `${isSingleBroker ? 'It leads' : 'They lead'} ${formatInteger(leaderCount)} of ${plural(firstBroker.partitionCount, 'partition')}.`
    return {
      tone: 'bad',
      text: `Connected, but ${isSingleBroker ? `broker ${firstBroker.id}` : `${unreachableBrokers.length} brokers`} cannot be reached`,
      explanation:
        leaderCount === 0
          ? `${isSingleBroker ? 'This broker leads' : 'These brokers lead'} no partitions. If ${isSingleBroker ? 'it becomes' : 'one of them becomes'} the leader of a partition, you cannot write to that partition from this machine.`
          : `${leaderText} From this machine, you cannot write to these partitions, and can read them only from their followers.`,
    }
  }
  if (failedSteps.length > 0)
    return {
      tone: 'notice',
      text: `Connected, but ${plural(failedSteps.length, 'step')} failed`,
      explanation: 'The connection works, but only with the servers that Loupe can reach.',
    }
  const warningCount = steps.filter(({ outcome }) => outcome === 'warning').length
  return {
    tone: 'good',
    text: 'The cluster is reachable from this machine',
    explanation:
      warningCount === 0
        ? 'All steps passed.'
        : `The connection works, with ${plural(warningCount, 'warning')}.`,
  }
}
