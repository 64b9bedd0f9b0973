/** Creates, replaces or drops an object of streaming SQL. No topic is deleted. */

import { AppError } from '#contract/errors'
import type { ClusterChange } from '#contract/kafka/changes'
import { KsqlEvent, ksql } from '#contract/kafka/ksql'
import { formatShellCommand } from '#logic/shell/shell-command'
import {
  APPLIED,
  type ChangeContext,
  type ChangeHandler,
  toPropertyState,
} from '../../../engines/change/index.ts'
import { resultOrErrorMessage } from '../result-or-error-message.ts'

type SqlChange = Extract<ClusterChange, { type: 'streamingSql' }>

export const streamingSql: ChangeHandler<SqlChange> = {
  targetOf: ({ sqlName }) => `sql/${sqlName}`,
  describe: async (changes, context) => {
    const steps = await resultOrErrorMessage(
      'Checking the statements',
      checkSteps(changes, context),
      context.signal,
    )
    return changes.map((change, index) => {
      const {
        before = null,
        text = '',
        problem = null,
      } = typeof steps === 'string' ? { problem: steps } : (steps[index] ?? {})
      const { sqlName, statement, startAt } = change
      const [verb, consequence] =
        statement === null
          ? ['Drop', 'Its query is terminated and loses its state. The topic is kept.']
          : before === null
            ? ['Create', `A query starts at the ${startAt} records.`]
            : ['Replace', 'A query resumes from its offsets.']
      return {
        action: `${verb} SQL object`,
        objectName: sqlName,
        property: 'statement',
        before,
        after: statement,
        consequence,
        isPermanent: false,
        command: formatShellCommand(['loupe', 'ksql', text]),
        state: toPropertyState(`sql/${sqlName}`, 'the statement', { before, after: statement }),
        undo: { ...change, statement: before },
        problem,
      }
    })
  },
  apply: async (change, context) => {
    for (const { text } of await planSteps([change], context)) {
      const input = { ...toScript(text, context), startAt: change.startAt, allowsChanges: true }
      for await (const line of context.runner('ksql').send('run', input, context)) {
        const event = KsqlEvent.parse(line)
        if (event.type === 'problem') throw new AppError('invalid-input', event.message)
      }
    }
    return APPLIED
  },
  // The server reports its own lost requests to Kafka as problems of the statement.
  isStepwise: true,
  readBack: async (change, context, before) => {
    const current = (await planSteps([change], context))[0]?.before
    if (current === change.statement) return 'applied'
    return current === (before['the statement'] ?? null) ? 'unchanged' : 'unclear'
  },
}

function toScript(text: string, { connectionId }: ChangeContext) {
  return { connectionId, text, start: 0, end: text.length, startAt: 'earliest' }
}

async function planSteps(changes: readonly SqlChange[], context: ChangeContext) {
  const { listSqlObjects } = await import('../../../engines/cluster/streaming/sql-objects.ts') // few commands need the parser
  const catalog = await context
    .runner('ksql')
    .call('catalog', { connectionId: context.connectionId }, context)
  const objects = listSqlObjects(ksql.catalog.output.parse(catalog))
  return changes.map(({ sqlName, statement }) => {
    const current = objects.find(({ name }) => name === sqlName)
    if (current === undefined)
      return {
        before: null,
        text: statement ?? '',
        problem: statement === null ? `${sqlName} does not exist.` : null,
      }
    return {
      before: current.statement,
      text: statement?.replace(/^CREATE /, 'CREATE OR REPLACE ') ?? current.removal,
      problem:
        current.isInsert && statement !== null
          ? `An INSERT query cannot be replaced. First run: ${current.removal}`
          : null,
    }
  })
}

/** The server checks the statements as one script, because each can need the earlier ones. */
async function checkSteps(changes: readonly SqlChange[], context: ChangeContext) {
  const steps = await planSteps(changes, context)
  const script = toScript(steps.map(({ text }) => text).join(''), context)
  const { problem } = ksql.check.output.parse(await context.runner('ksql').call('check', script, context))
  // The server cannot know a topic or a schema that an earlier change creates.
  const plannedTopics = context.changes.flatMap((change) =>
    change.type === 'registerSchema'
      ? change.subject.replace(/-(key|value)$/, '')
      : change.type === 'createTopic' || change.type === 'addPartitions'
        ? change.topic
        : [],
  )
  let end = 0
  return steps.map((step) => {
    const start = end
    end += step.text.length
    const isCause = problem !== null && problem.start >= start && problem.start < end
    return isCause && !plannedTopics.some((topic) => step.text.includes(topic))
      ? { ...step, problem: step.problem ?? problem.message }
      : step
  })
}
