import { z } from 'zod'
import type { ClientAccess } from '#broker/client'
import { forgetAccessTokens, requestAccessToken, resumeLogins, systemRuntime } from '#broker/system'
import type { KubernetesSettings } from '#contract/types/kubernetes'
import { readWithKubectl } from './kubernetes/kubectl.ts'

/**
 * Lets the user log in before a request needs it, because a request gives up sooner than a person finds their phone.
 * Failures are ignored: the request meets them again, and reports them in its context.
 */
export async function runLoginPrograms(
  access: ClientAccess | null,
  {
    kubernetes,
    signal,
  }: { readonly kubernetes: KubernetesSettings | undefined; readonly signal: AbortSignal },
): Promise<void> {
  const source = access?.sasl?.mechanism === 'OAUTHBEARER' ? access.sasl.client : null
  const hasCommand = source !== null && 'command' in source
  if ((hasCommand || kubernetes !== undefined) && resumeLogins()) forgetAccessTokens()
  // The next request reports a failure.
  if (kubernetes?.isDirect === false)
    await readWithKubectl({ ...kubernetes, signal }, ['version'], z.unknown()).catch(() => {})
  if (hasCommand) await requestAccessToken(source, systemRuntime).catch(() => {})
}
