import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { silentLogger } from '#broker/base/logger'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { ConnectionId, LOCAL_CONNECTION_ID } from '#contract/values'
import { defaultRules, MetricsSettings } from './metrics-settings.ts'

it('adds the rule for tiered storage to a file of version 0, but not again after its deletion', () => {
  const folder = createTemporaryFolder()
  const rules = defaultRules(LOCAL_CONNECTION_ID).slice(0, 2)
  const local = { endpoints: [], pins: [], rules, history: [], webhook: { host: 'chat', encryptedUrl: 'x' } }
  fs.writeFileSync(path.join(folder, 'metrics.json'), JSON.stringify({ version: 0, data: { local } }))
  const settings = new MetricsSettings(folder, silentLogger)
  expect(settings.get(LOCAL_CONNECTION_ID)).toMatchObject({
    ...local,
    rules: [...rules, { name: 'Tiered storage fails' }],
  })
  settings.update(LOCAL_CONNECTION_ID, { rules })
  expect(new MetricsSettings(folder, silentLogger).get(LOCAL_CONNECTION_ID)).toEqual({
    ...local,
    webhook: { ...local.webhook, kind: 'json' },
  })
})

it('adds the rule for a cluster that does not answer to a file of version 1', () => {
  const folder = createTemporaryFolder()
  const far = { endpoints: [], pins: [], rules: [], history: [], webhook: null }
  fs.writeFileSync(path.join(folder, 'metrics.json'), JSON.stringify({ version: 1, data: { far } }))
  const settings = new MetricsSettings(folder, silentLogger)
  expect(settings.get(ConnectionId.parse('far')).rules).toMatchObject([{ metric: 'cluster_unreachable' }])
  expect(settings.wantsAlerts(ConnectionId.parse('far'))).toBe(false)
})
