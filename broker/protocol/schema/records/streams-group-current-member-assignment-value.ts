import { array, int8, int32, message, struct } from '../schema-dsl.ts'
import { NULL_BY_DEFAULT, taskIdsFields } from '../streams-fields.ts'

const taskFields = {
  ...taskIdsFields,
  assignmentEpochs: array(int32(), '0+', 'For each active task, the member epoch at which it was assigned.', {
    tag: 0,
    ...NULL_BY_DEFAULT,
  }),
}
const tasks = (doc: string) => array(struct(taskFields), '0+', doc, { name: 'TaskIds' })

/** Value of the record that stores the current tasks of a member of a Streams group. */
export const streamsGroupCurrentMemberAssignmentValue = message({
  name: 'StreamsGroupCurrentMemberAssignmentValue',
  doc: 'Value of the record that stores the current tasks of a member of a Streams group.',
  versions: '0',
  flexible: '0+',
  fields: {
    memberEpoch: int32('0+', 'The member epoch.'),
    previousMemberEpoch: int32('0+', 'The previous member epoch.'),
    state: int8('0+', '1 if stable, 2 if it must revoke tasks, 3 if it waits for tasks.'),
    activeTasks: tasks('The active tasks.'),
    standbyTasks: tasks('The standby tasks.'),
    warmupTasks: tasks('The warm-up tasks.'),
    activeTasksPendingRevocation: tasks('The active tasks to revoke.'),
    standbyTasksPendingRevocation: tasks('The standby tasks to revoke.'),
    warmupTasksPendingRevocation: tasks('The warm-up tasks to revoke.'),
  },
})
