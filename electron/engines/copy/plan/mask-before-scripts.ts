import type { PlanCall, ResolvedSpec } from '../worker-contract.ts'

/** Returns the spec for a preview or a file. While masking is on, a function gets masked records, because it can move a value. */
export function maskBeforeScripts({
  spec,
  screenMasking,
}: Pick<PlanCall, 'spec'> & Partial<Pick<PlanCall, 'screenMasking'>>): ResolvedSpec {
  const index = spec.rules.findIndex(({ action }) => action === 'script')
  if (screenMasking === undefined || index < 0) return spec
  return { ...spec, rules: spec.rules.toSpliced(index, 0, { action: 'maskingRules' }) }
}
