/** Settings from somebody else must not run programs or send files before the user has accepted that. */
import type { ConnectionSecurity } from '#contract/app/connections'

/** Lists what the settings do on this machine. Unused fields count too, because one click can turn them on. */
export function listLocalActions({
  tokenCommand,
  assertionFile,
  assertionTemplate,
  tokenUrl,
  tokenSource,
  kubernetes,
}: Partial<ConnectionSecurity>): string[] {
  return [
    tokenCommand && `run ${tokenCommand}`,
    ...[assertionFile, assertionTemplate].map(
      (file) =>
        file &&
        `use ${file} to log in at ${tokenUrl || (tokenSource === 'token' ? 'the brokers' : 'the token endpoint')}`,
    ),
    kubernetes &&
      `run kubectl in the context ${kubernetes.context}${kubernetes.kubeconfig && ` of ${kubernetes.kubeconfig}`}`,
    kubernetes?.user && `read the secret of ${kubernetes.namespace}/${kubernetes.user}`,
  ].flatMap((action) => action || [])
}

/** Marks pasted or imported settings, whatever they say about themselves. */
export function markForAcceptance<Security extends Partial<ConnectionSecurity>>(
  security: Security,
): Security {
  return listLocalActions(security).length === 0 ? security : { ...security, needsAcceptance: true }
}
