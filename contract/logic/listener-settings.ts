import type { ConnectionSecurity } from '../connections.ts'
import type { KubernetesCluster, KubernetesScope } from '../kubernetes.ts'

/** Returns the settings for a listener in Kubernetes, without a user. */
export function toListenerSettings(
  { context, kubeconfig }: KubernetesScope,
  { name, namespace, isStrimzi, connectUrls }: KubernetesCluster,
  listener: KubernetesCluster['listeners'][number],
) {
  const { authentication, hasTls, isDirect, bootstrapServers } = listener
  const hasSasl = authentication !== 'none' && authentication !== 'tls'
  const security = {
    protocol: `${hasSasl ? 'SASL_' : ''}${hasTls ? 'SSL' : 'PLAINTEXT'}`,
    mechanism: hasSasl && authentication !== 'scram-sha-512' ? 'OAUTHBEARER' : 'SCRAM-SHA-512',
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
