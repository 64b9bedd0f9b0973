import { z } from 'zod'
import { describeError } from '#broker/base'
import { type KubectlScope, readWithKubectl } from './kubectl.ts'

export interface Lister {
  readonly scope: KubectlScope
  /** The namespace of the context. */
  readonly ownNamespace: string
  readonly problems: string[]
}

/** Returns no items if the kind is not installed. Adds a problem if the user may not list it. */
export async function listResources<Item extends z.ZodType>(
  lister: Lister,
  kind: string,
  item: Item,
): Promise<z.output<Item>[]> {
  const { scope, ownNamespace, problems } = lister
  try {
    return (
      await readWithKubectl(
        scope,
        ['get', kind, `--all-namespaces=${scope.namespace === ''}`],
        z.object({ items: z.array(item) }),
      )
    ).items
  } catch (error) {
    const reason = describeError(error)
    if (reason.includes("doesn't have a resource type")) return []
    if (!/forbidden/i.test(reason)) throw error
    if (scope.namespace !== '') {
      problems.push(
        `You do not have permission to list ${kind.split('.')[0]} in the namespace ${scope.namespace}.`,
      )
      return []
    }
    problems.push(
      `You may not list all namespaces, so Loupe looked in ${ownNamespace}. Name a namespace to look elsewhere.`,
    )
    return listResources({ ...lister, scope: { ...scope, namespace: ownNamespace } }, kind, item)
  }
}
