const LABEL = /^[a-z\d][a-z\d-]*$/

/**
 * Returns the pod or service behind a DNS name, as a pod in `ownNamespace` would resolve it. Returns null for a name
 * outside Kubernetes. A name in another namespace needs its `.svc`.
 */
export function parseKubernetesHost(
  host: string,
  ownNamespace: string,
): { readonly resource: string; readonly namespace: string } | null {
  const allLabels = host.toLowerCase().replace(/\.$/, '').split('.')
  const end = allLabels.indexOf('svc', 2)
  const labels = end < 0 ? allLabels : allLabels.slice(0, end)
  const [name = ''] = labels
  if (name === 'localhost' || !labels.every((label) => LABEL.test(label))) return null
  if (end < 0 && (labels.length === 1 || labels.at(-1) !== ownNamespace)) {
    const isPodOfService = labels.length === 2 && /-\d+$/.test(name)
    if (labels.length > 1 && !isPodOfService) return null
    labels.push(ownNamespace)
  }
  if (labels.length > 3) return null
  return { resource: `${labels.length === 3 ? 'pod' : 'service'}/${name}`, namespace: labels.at(-1) ?? '' }
}
