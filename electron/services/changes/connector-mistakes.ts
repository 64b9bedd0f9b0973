/** Asks Loupe's worker whether the database proves that a mask or an exclusion hides nothing, or that a new sink has no table of its own. */
import { z } from 'zod'
import { AssertionError } from '#broker/base'
import { hasHidingSetting, needsDatabaseCheck } from '#broker/model'
import type { ClusterChange } from '#contract/kafka/changes'
import { ServerFinding } from '#contract/kafka/connect'
import { listChangedSettings } from '#logic/connect/connector-secrets'
import type { ChangeContext } from '../../engines/change/index.ts'

type SaveConnector = Extract<ClusterChange, { type: 'saveConnector' }>

/** The worker would resolve such a reference, and send the secret to the database that the config names. */
const WORKER_SECRET = /\$\{(?!loupe:)\w+:/

const Inspection = z.object({
  findings: z.array(ServerFinding.extend({ isMistake: z.boolean().optional() })),
})

/** Returns null if nothing is proven, or if the connector already has this config. */
export async function findConnectorMistake(
  change: SaveConnector,
  context: ChangeContext,
): Promise<string | null> {
  const { config } = change
  if (!needsDatabaseCheck(config)) return null
  // An assistant can ask for a preview of a config that no user has reviewed. The mistake is then found when the change is applied.
  if (context.isPreview && Object.values(config).some((value) => WORKER_SECRET.test(value))) return null
  try {
    return (await listMistakes(change, context)).join(' ') || null
  } catch (error) {
    context.signal.throwIfAborted()
    if (error instanceof AssertionError) throw error
    return null // the description of the change, or the worker's validation, reports the failure
  }
}

async function listMistakes(change: SaveConnector, { connect, signal }: ChangeContext): Promise<string[]> {
  const rest = connect.open(change.connectUrl, signal)
  if (!(await rest.describeWorker()).isLoupe) return []
  const current = await rest.readConfig(change.connector)
  if (current !== null && !hasHidingSetting(change.config)) return []
  await connect.loadTypes(rest, [current, change.config])
  const config = connect.unmask({ ...change.config, name: change.connector }, current)
  if (listChangedSettings(connect.resolve(current ?? {}), connect.resolve(config)).length === 0) return []
  const body = { config: await connect.prepare(rest, config) }
  const { findings } = await rest.request(Inspection, { method: 'POST', path: 'loupe/inspect', body })
  return findings.flatMap(({ isMistake, text, fix }) => (isMistake ? `${text} ${fix}` : []))
}
