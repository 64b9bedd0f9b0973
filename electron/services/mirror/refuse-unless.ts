import { ALLOW_SETTING, type MirrorAllowance, offerAllowance } from '#broker/ecosystem/connect/index'
import type { ServerFinding } from '#contract/connect'
import type { MirrorView } from './mirror-view.ts'

/** Returns the finding that prevents a mirror, or none if its settings give the allowance. */
export function refuseUnless(
  { call }: MirrorView,
  allowance: MirrorAllowance,
  { text, fix }: { readonly text: string; readonly fix: string },
): ServerFinding[] {
  const isAllowed = call.config[ALLOW_SETTING]?.split(',').some((name) => name.trim() === allowance)
  return isAllowed ? [] : [{ level: 'error', text, fix: `${fix} ${offerAllowance(allowance)}` }]
}
