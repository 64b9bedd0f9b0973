/** A connection reaches AWS Glue if it has an AWS login, or if its registry URL is that of Glue. */
import type { ClusterAddress } from '../../engines/cluster/index.ts'

const GLUE_URL = /^https:\/\/(?:[\w-]+\.)?glue(?:-fips)?\.([\w-]+)\.(?:vpce\.)?amazonaws\.com(?:\.cn)?\/?$/

export function isGlueUrl(url: string): boolean {
  return GLUE_URL.test(url)
}

/** Glue does not have Confluent's API, so its URL is no `schemaRegistry`. */
export function withGlue(address: ClusterAddress): ClusterAddress {
  const { sasl, proxy } = address.access ?? {}
  const login = sasl?.mechanism === 'AWS_MSK_IAM' ? sasl.credentials : undefined
  const [url, region = login?.region] = GLUE_URL.exec(address.schemaRegistry?.url ?? '') ?? []
  if (region === undefined) return address
  const glue = {
    url:
      process.env['AWS_ENDPOINT_URL_GLUE'] ??
      url ??
      `https://glue.${region}.amazonaws.com${region.startsWith('cn-') ? '.cn' : ''}`,
    authorization: null,
    proxy: proxy ?? undefined,
    region,
    credentials: login ?? { region, identity: null, role: null, environment: { ...process.env } },
  }
  return { ...address, glue, schemaRegistry: url === undefined ? address.schemaRegistry : null }
}
