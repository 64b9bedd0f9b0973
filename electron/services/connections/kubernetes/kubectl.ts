/** Reads from Kubernetes with the user's `kubectl`, so that their login plug-ins work. */
import os from 'node:os'
import type { z } from 'zod'
import { describeError, MIB } from '#broker/base'
import { parseFields, runProgram } from '#broker/system'
import { AppError } from '#contract/errors'
import type { KubernetesScope } from '#contract/types/kubernetes'

const MAX_OUTPUT_BYTES = 64 * MIB

export type KubectlScope = KubernetesScope & { readonly signal?: AbortSignal | undefined }

export function toKubectlEnvironment({ kubeconfig }: KubernetesScope) {
  return {
    ...process.env,
    ...(kubeconfig && { KUBECONFIG: kubeconfig.replace(/^~(?=[\\/])/, os.homedir()) }),
  }
}

/** @throws AppError with code `invalid-input`. */
export async function readWithKubectl<Reply extends z.ZodType>(
  scope: KubectlScope,
  args: readonly ['get' | 'config' | 'version', ...string[]],
  schema: Reply,
): Promise<z.output<Reply>> {
  const command = [
    'kubectl',
    `--context=${scope.context}`,
    `--namespace=${scope.namespace || 'default'}`,
    ...args,
    '--output=json',
  ]
  const output = await runProgram(
    { command, environment: toKubectlEnvironment(scope) },
    { maxBytes: MAX_OUTPUT_BYTES, signal: scope.signal },
  ).catch((cause: unknown) => {
    const reason = describeError(cause)
    const advice = /must be logged in|getting credentials|provide credentials/.test(reason)
      ? ` Log in to ${scope.context} again.`
      : ''
    throw new AppError('invalid-input', `${reason}.${advice}`, { cause })
  })
  const { success, data } = schema.safeParse(parseFields(output))
  if (success) return data
  throw new AppError('invalid-input', `kubectl ${args.join(' ')} printed something that Loupe cannot read.`)
}
