/** Reads the configs of all connectors, and the topics to which the sources have written (KIP-558). */
import { z } from 'zod'
import type { ConnectorConfig } from '#contract/kafka/connect'
import { inParallel } from '../../../runtime/in-parallel.ts'
import { type ConnectClient, connectorPath } from './connect-client.ts'

/** A Java worker reports the topics of only one connector per request. */
const MAX_PARALLEL_REQUESTS = 32
const TopicsReply = z.record(z.string(), z.object({ topics: z.array(z.string()) }))

interface WritingConnector {
  readonly name: string
  readonly config: ConnectorConfig
  /** Undefined for a sink, and if the worker does not tell. It can have topic tracking turned off. */
  readonly writtenTopics: readonly string[] | undefined
}

export async function readWrittenTopics(rest: ConnectClient): Promise<WritingConnector[]> {
  const connectors = Object.entries(await rest.readAll(['topics']))
  return inParallel(connectors, MAX_PARALLEL_REQUESTS, async ([name, { info, topics }]) => {
    const config = info?.config ?? {}
    const looksLikeSink =
      ('topics' in config || 'topics.regex' in config) && !config['connector.class']?.includes('Source')
    if (info?.type === 'sink' || (info?.type !== 'source' && looksLikeSink))
      return { name, config, writtenTopics: undefined }
    if (topics !== undefined) return { name, config, writtenTopics: topics }
    const reply = await rest.request(TopicsReply, { path: connectorPath(name, '/topics') }).catch(() => null) // the caller reports the gap
    return { name, config, writtenTopics: reply?.[name]?.topics }
  })
}
