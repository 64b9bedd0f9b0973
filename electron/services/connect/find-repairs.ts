/** Tries each possible fix of a connector on real records, and keeps those that work. */

import { plural } from '#broker/data'
import type { ConfigFix, Connector, ConnectorPreview, Repair } from '#contract/kafka/connect'
import type { ConnectClient } from '../../engines/cluster/index.ts'
import type { ConnectCall } from './connect-call.ts'
import { explainFailure } from './explain-failure.ts'
import { offerLocalhost } from './find-offers.ts'
import { previewConnector } from './preview-connector.ts'
import { validateConfig } from './read-plugins.ts'

/** The records are the newest ones, and the one that a sink has failed on. */
export async function findRepairs(
  call: ConnectCall,
  connector: Connector,
  openBuiltIn: () => ConnectClient,
): Promise<Repair[]> {
  const { config, failure, tasks } = connector
  if (failure === null && !tasks.some(({ skippedCount }) => skippedCount)) return []
  // Only counts leave this function, and masks would change what the transforms get.
  const unmasked = { ...call, masker: null, address: { ...call.address, masking: undefined } }
  const preview = (settings = {}) =>
    previewConnector(unmasked, {
      config: { ...config, ...settings },
      openBuiltIn,
      including: failure?.record ?? null,
    })
  const candidates: ConfigFix[] = [
    ...(call.rest.endpoint.isBuiltIn ? await offerLocalhost(config) : []),
    ...(failure === null ? [] : explainFailure(failure.trace, connector).fixes),
  ]
  // The preview of a source logs in, and repeating a wrong password could lock the account.
  if (connector.type !== 'sink' && candidates.length === 0) return []
  const current = await preview()
  const { suggestion } = current
  const isAboutRecords =
    failure === null || /DataException|Tolerance exceeded|\.converter/.test(failure.trace)
  if (
    suggestion !== null &&
    isAboutRecords &&
    (count(current, 'failed') > 0 || /convert/i.test(failure?.trace ?? ''))
  )
    candidates.unshift({
      label: 'Use matching converters',
      reason: suggestion.label,
      settings: suggestion.settings,
    })
  const repairs: Repair[] = []
  for (const fix of candidates) {
    const isSkipping = fix.settings['errors.tolerance'] === 'all'
    const result = isSkipping ? current : await preview(fix.settings)
    const passedCount = count(result, 'passed')
    const failedCount = count(result, 'failed')
    // If the preview does not see the failure, only written records show that the target accepts some.
    const works = isSkipping
      ? failedCount > 0 || tasks.some(({ writtenCount }) => writtenCount)
      : failedCount === 0
    if (passedCount === 0 || !works) continue
    const { settings, problem } = await validateConfig(call, { ...config, ...fix.settings })
    if (problem !== null || settings.some(({ errors }) => errors.length > 0)) continue
    const evidence = `The preview passes ${passedCount} of ${plural(passedCount + failedCount, 'record')}.`
    repairs.push({ ...fix, isSkipping, reason: [fix.reason, evidence].filter(Boolean).join(' ') })
  }
  return repairs
}

function count({ records }: ConnectorPreview, outcome: 'passed' | 'failed'): number {
  return records.filter((steps) => steps.at(-1)?.outcome === outcome).length
}
