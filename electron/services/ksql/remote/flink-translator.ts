/** Asks the built-in engine for the Flink SQL of a query, with the addresses and the login of the connection where it will run. */
import { z } from 'zod'
import type { AppServices } from '#contract'
import type { CallContext } from '#contract/define'
import { AppError } from '#contract/errors'
import { FlinkTranslation } from '#contract/kafka/ksql'
import type { ConnectionId } from '#contract/values'
import type { createKsqlRequests } from '../../../engines/cluster/index.ts'
import type { KsqlAccess } from '../ksql-servers.ts'
import { FlinkLogin } from './flink-login.ts'

const METADATA_TIMEOUT_MS = 3_000

const Answer = FlinkTranslation.extend({
  /** `writer` is the running query of the built-in engine that writes the topic. */
  topics: z.array(z.object({ name: z.string(), isSink: z.boolean(), writer: z.string().nullable() })),
})

export function createFlinkTranslator(
  access: KsqlAccess,
  call: ReturnType<typeof createKsqlRequests>['call'],
) {
  const translate: AppServices['ksql']['translate'] = async ({ targetId, ...script }, context) => {
    const login = new FlinkLogin(access, targetId)
    const request = { ...script, target: login.target }
    const { topics, ...translation } = Answer.parse(await call('flink', request, context))
    if (translation.sql === null) return translation
    const [own, target] = await Promise.all(
      [script.connectionId, targetId].map((id) =>
        // Only the warnings need it, and Flink may reach brokers that this machine does not.
        access
          .client(id)
          .metadata({ fresh: true, timeoutMs: METADATA_TIMEOUT_MS })
          .catch(() => null),
      ),
    )
    const topicWarnings = topics.flatMap(({ name, isSink, writer }) => {
      if (target?.topics.has(name) === false)
        return `The topic ${name} does not exist on ${access.profileOf(targetId).name}. ${isSink ? 'Flink does not create it, unless the brokers create topics automatically.' : 'The job will fail.'}`
      return writer !== null && own?.clusterId === target?.clusterId
        ? `The query ${writer} writes the topic ${name} too. Terminate it first, or change the topic in the editor.`
        : []
    })
    return { ...translation, warnings: [...topicWarnings, ...login.warnings, ...translation.warnings] }
  }
  return {
    translate,
    /** Returns the CREATE TABLE for a CREATE STREAM. */
    declare: async (connectionId: ConnectionId, text: string, context: CallContext): Promise<string> => {
      const script = { connectionId, targetId: connectionId, text, start: 0, end: text.length }
      const { sql, problems } = await translate({ ...script, startAt: 'earliest' }, context)
      if (sql !== null) return sql
      throw new AppError('unsupported', problems.map(({ message }) => message).join(' '))
    },
  }
}
