import { message } from '../schema-dsl.ts'
import { taskIds } from '../streams-fields.ts'

/** Value of the record that stores the target tasks of a member of a Streams group. */
export const streamsGroupTargetAssignmentMemberValue = message({
  name: 'StreamsGroupTargetAssignmentMemberValue',
  doc: 'Value of the record that stores the target tasks of a member of a Streams group.',
  versions: '0',
  flexible: '0+',
  fields: {
    activeTasks: taskIds('The active tasks.'),
    standbyTasks: taskIds('The standby tasks.'),
    warmupTasks: taskIds('The warm-up tasks.'),
  },
})
