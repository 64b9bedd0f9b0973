import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { silentLogger } from '#broker/base/logger'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import type { MaskingRules } from '#contract/app/settings'
import {
  ADDED_FIELD_RULES,
  DEFAULT_MASKING_RULES,
  EARLIER_MASKING_RULES,
} from '#contract/types/default-masking'
import { SettingsStore } from './settings-store.ts'

function openEarlierFile(maskingRules: MaskingRules) {
  const folder = createTemporaryFolder()
  const content = { version: 0, data: { theme: 'dark', maskingRules } }
  fs.writeFileSync(path.join(folder, 'settings.json'), JSON.stringify(content))
  return { folder, store: new SettingsStore(folder, silentLogger) }
}

it('upgrades untouched masking rules once', () => {
  const { folder, store } = openEarlierFile(EARLIER_MASKING_RULES)
  expect(store.value).toMatchObject({ theme: 'dark', maskingRules: DEFAULT_MASKING_RULES })
  store.update({ maskingRules: EARLIER_MASKING_RULES })
  expect(new SettingsStore(folder, silentLogger).value.maskingRules).toEqual(EARLIER_MASKING_RULES)
})

it('keeps masking rules that the user has edited', () => {
  const rules = { ...EARLIER_MASKING_RULES, fields: [...EARLIER_MASKING_RULES.fields, 'ssn'] }
  expect(openEarlierFile(rules).store.value.maskingRules).toEqual(rules)
})

it('adds the later default rules to those of version 0.9.0, and keeps the user’s own', () => {
  const withOwn = [...DEFAULT_MASKING_RULES.fields, 'salary']
  const fields = withOwn.filter((rule) => !ADDED_FIELD_RULES.includes(rule))
  expect(openEarlierFile({ fields, patterns: [] }).store.value.maskingRules).toEqual({
    fields: withOwn,
    patterns: [],
  })
})
