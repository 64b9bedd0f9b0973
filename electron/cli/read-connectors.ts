/** Reads connectors in the form that commands and assistants get. The field names are released names. */

import { describeError } from '#broker/base'
import { listMessages } from '#contract/caveat'
import { numberOf } from '#contract/figure'
import type { Connector } from '#contract/kafka/connect'
import type { ClusterContext } from './read-cluster.ts'

export async function listConnectors(
  { client, connectionId, options }: ClusterContext,
  connectUrl: string | undefined,
) {
  return (await client.connect.list({ connectionId, connectUrl }, options)).connectors.map((connector) => ({
    ...toFacts(connector),
    tasks: connector.tasks.length,
  }))
}

export async function explainConnector(
  { client, connectionId, options }: ClusterContext,
  { connector: name, connectUrl }: { readonly connector: string; readonly connectUrl?: string | undefined },
) {
  const connector = await client.connect.describe({ connectionId, connectUrl, connector: name }, options)
  const { failure, config } = connector
  const warnings = listMessages(connector.caveats).map((text) => ({
    level: 'warning',
    text,
    fix: connector.fixes.find(({ reason }) => reason === text)?.label,
  }))
  const { topic, partition, offset } = failure?.record ?? {}
  const [findings, repairs] = await Promise.all([
    client.connect
      .inspect({ connectionId, connectUrl, config }, options)
      .catch((error: unknown) => [{ level: 'error', text: describeError(error), fix: undefined }]),
    // The cause is also useful while no fix can be tried.
    failure === null && !connector.tasks.some(({ skippedCount }) => skippedCount)
      ? []
      : client.connect.repairs({ connectionId, connectUrl, connector: name }, options).catch(() => []),
  ])

  return {
    facts: {
      ...toFacts(connector),
      advice: failure?.advice ?? null,
      failedRecord: topic === undefined ? null : `${topic}-${partition}@${offset}`,
      topics: connector.topics,
      ...(connector.pendingSnapshots && { pendingSnapshots: connector.pendingSnapshots }),
    },
    tasks: connector.tasks.map((task) => ({
      task: task.id,
      state: task.state,
      worker: task.worker,
      written: task.writtenCount,
      skipped: task.skippedCount,
      restarts: task.restartCount,
      cause: task.failure?.cause ?? null,
    })),
    fixes: [...repairs, ...connector.fixes].flatMap(({ label, settings }) =>
      Object.entries(settings).map(([setting, value]) => ({ fix: label, setting, value })),
    ),
    checks: [...findings, ...warnings].map(({ level, text, fix }) => ({
      level,
      check: text,
      fix: fix ?? null,
    })),
    config,
    trace: failure?.trace ?? null,
  }
}

function toFacts({ name, type, state, config, recordsPerSec, lag, failure }: Connector) {
  return {
    connector: name,
    type,
    state,
    class: config['connector.class'] ?? null,
    recordsPerSec: recordsPerSec === null ? null : Math.round(recordsPerSec),
    lag: numberOf(lag),
    cause: failure?.cause ?? null,
  }
}
