/** The envelope of v3: every resource has a kind, its own URL, and links to related ones. */
import { HttpError } from '../../../system/index.ts'
import type { CallContext } from '../api-call.ts'

/** The path of a cluster in the definition of a call. */
export const CLUSTER = '/v3/clusters/{cluster}'

/** A place in the tree of resources. */
export class Resource {
  readonly clusterId: string
  readonly url: string
  readonly #name: string

  private constructor(clusterId: string, url: string, name: string) {
    this.clusterId = clusterId
    this.url = url
    this.#name = name
  }

  /** Returns the cluster. If `expectedId` is given, it must be its id. @throws HttpError 404 */
  static async ofCluster({ caller, origin }: CallContext, expectedId: string | null): Promise<Resource> {
    const clusterId = (await caller.client.metadata({ topics: [] })).clusterId ?? ''
    if (expectedId !== null && expectedId !== clusterId)
      throw new HttpError(404, `The cluster has the id ${clusterId}, not ${expectedId}.`)
    return new Resource(
      clusterId,
      `${origin}/v3/clusters/${encodeURIComponent(clusterId)}`,
      `crn:///kafka=${clusterId}`,
    )
  }

  /** Returns a member of a collection, such as `topics`. */
  child(collection: string, id: string | number): Resource {
    const name = `${this.#name}/${collection.replace(/s$/, '')}=${id}`
    return new Resource(this.clusterId, `${this.url}/${collection}/${encodeURIComponent(id)}`, name)
  }

  link(path = ''): { readonly related: string } {
    return { related: path === '' ? this.url : `${this.url}/${path}` }
  }

  describe(kind: string, fields: object, path = ''): object {
    return {
      kind,
      metadata: { self: this.link(path).related, resource_name: this.#name },
      cluster_id: this.clusterId,
      ...fields,
    }
  }

  list(kind: string, path: string, data: readonly object[]): object {
    return { kind: `${kind}List`, metadata: { self: this.link(path).related, next: null }, data }
  }
}

/** Returns the cluster that the path names. @throws HttpError 404 */
export function findCluster(context: CallContext): Promise<Resource> {
  return Resource.ofCluster(context, context.request.param('cluster'))
}

/** Returns the item, or throws an HttpError 404 that names what is missing. */
export function orNotFound<Item>(item: Item | undefined, description: string): Item {
  if (item === undefined) throw new HttpError(404, `There is no ${description}.`)
  return item
}
