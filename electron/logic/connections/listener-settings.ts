import type { ConnectionSecurity } from '#contract/app/connections'
import type { KubernetesCluster, KubernetesScope } from '#contract/types/kubernetes'

/** The SASL mechanism of each `authentication` of a listener, best first. */
export const MECHANISM_BY_LOGIN: Readonly<Record<string, ConnectionSecurity['mechanism']>> = {
  'scram-sha-512': 'SCRAM-SHA-512',
  'scram-sha-256': 'SCRAM-SHA-256',
  oauth: 'OAUTHBEARER',
  plain: 'PLAIN',
  gssapi: 'GSSAPI',
}

/** Returns the settings for a listener in Kubernetes, without a user. */
export function toListenerSettings(
  { context, kubeconfig }: KubernetesScope,
  { name, namespace, isStrimzi, connectUrls }: KubernetesCluster,
  listener: KubernetesCluster['listeners'][number],
) {
  const { authentication, hasTls, isDirect, bootstrapServers } = listener
  const hasSasl = !['none', 'tls', 'unknown'].includes(authentication)
  const security = {
    protocol: `${hasSasl ? 'SASL_' : ''}${hasTls ? 'SSL' : 'PLAINTEXT'}`,
    mechanism: MECHANISM_BY_LOGIN[authentication] ?? (hasSasl ? 'OAUTHBEARER' : 'SCRAM-SHA-512'),
    connectUrls: connectUrls.join(),
    kubernetes: {
      context,
      kubeconfig,
      namespace,
      cluster: isStrimzi ? name : '',
      listener: listener.name,
      user: '',
      isDirect,
    },
  } as const satisfies Partial<ConnectionSecurity>
  return { bootstrapServers, security }
}
