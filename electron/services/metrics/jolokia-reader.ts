import { z } from 'zod'
import { MIB } from '#broker/base'
import { flattenAttributes, parseObjectName } from '#broker/server'
import { AppError } from '#contract/errors'
import type { MBeanSource } from '#contract/types/metric-catalog'
import type { Endpoint, EndpointReader } from './endpoint-reader.ts'
import { requestText } from './http-text.ts'

const MAX_RESPONSE_BYTES = 16 * MIB

const Responses = z.array(z.object({ status: z.number(), value: z.unknown().optional() }))

/**
 * Matches JSON strings and numbers. The capture group matches integers that could lose precision as a JavaScript
 * number.
 */
// Pattern cost: linear, because the last choice takes all digits that the group gives up.
const JSON_VALUES = /"[^"\\]*(?:\\.[^"\\]*)*"?|(-?\d{16,})(?![\d.eE])|[-\d.eE+]+/g

/** Reads MBeans from a Jolokia agent, with one bulk request for each call. */
export function createJolokiaReader(endpoint: Endpoint, signal: AbortSignal): EndpointReader {
  const send = async (
    requests: readonly object[],
    { preserveLargeIntegers } = { preserveLargeIntegers: false },
  ) => {
    const url = new URL(endpoint.url)
    if (!url.pathname.endsWith('/')) url.pathname += '/' // the JVM agent needs a trailing slash
    let text = ''
    await requestText(
      { ...endpoint, url: url.href, json: requests, maxBytes: MAX_RESPONSE_BYTES, signal },
      (chunk) => {
        text += chunk
      },
    )
    try {
      let json: unknown = JSON.parse(text)
      if (preserveLargeIntegers)
        json = JSON.parse(
          text.replace(JSON_VALUES, (match, largeInteger) =>
            largeInteger === undefined ? match : `"${match}"`,
          ),
        )
      return Responses.parse(json).map(({ status, value }): object =>
        status === 200 && typeof value === 'object' ? (value ?? {}) : {},
      )
    } catch (error) {
      throw new AppError(
        'broker-error',
        `${url.host} did not return a Jolokia response. The address usually ends with /jolokia.`,
        { cause: error },
      )
    }
  }
  const read = { type: 'read', config: { ignoreErrors: true } }
  return {
    read: async (sources) => {
      const attributesByMBean = new Map<string, string[]>()
      for (const { mbean, attribute } of sources.values())
        attributesByMBean.set(mbean, [...(attributesByMBean.get(mbean) ?? []), attribute])
      // If an attribute name contains a dot, read all attributes of the MBean. The dot is ambiguous: it can be part of
      // the name, or it can select a field of composite data.
      const values = await send(
        [...attributesByMBean].map(([mbean, attribute]) => ({
          ...read,
          mbean,
          ...(isPattern(mbean) && !attribute.join().includes('.') ? { attribute } : {}),
        })),
      )
      const responseByMBean = new Map(
        [...attributesByMBean.keys()].map((mbean, index) => [mbean, values[index]]),
      )
      return [...sources].flatMap(([metric, source]) =>
        extractValues(source, responseByMBean.get(source.mbean) ?? {}).map((reading) => ({
          metric,
          node: endpoint.node,
          ...reading,
        })),
      )
    },
    listMBeanNames: async () => {
      const [names = []] = await send([{ type: 'search', mbean: '*:*' }])
      return Object.values(names).filter((name) => typeof name === 'string')
    },
    readAttributes: async (mbean) =>
      (await send([{ ...read, mbean }], { preserveLargeIntegers: true })).flatMap(flattenAttributes),
  }
}

function isPattern(mbean: string): boolean {
  return /(?<!\\)[*?]/.test(mbean)
}

function extractValues({ mbean, attribute, itemKey }: MBeanSource, response: object) {
  return Object.entries(isPattern(mbean) ? response : { [mbean]: response }).flatMap(([name, attributes]) => {
    if (typeof attributes !== 'object' || attributes === null) return []
    const value: unknown =
      Reflect.get(attributes, attribute) ??
      flattenAttributes(attributes).find(([key]) => key === attribute)?.[1]
    const item = itemKey === undefined ? '' : (parseObjectName(name)?.properties[itemKey] ?? '')
    return typeof value === 'number' ? [{ item, value }] : []
  })
}
