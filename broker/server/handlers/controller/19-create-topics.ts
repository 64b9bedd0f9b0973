import { createTopics } from '../../../protocol/generated/create-topics.ts'
import { createTopics as decide } from '../../controller/topic-commands.ts'
import { failCreateTopics } from '../failures.ts'
import { controllerHandler } from './services.ts'

/** CreateTopics (key 19) on the controller's listener, v2-v7. */
export const controllerCreateTopicsHandler = controllerHandler({
  api: createTopics,
  versions: { min: 2, max: 7 },
  handle: async (request, { services }) => ({
    topics: await services.controller.submit((image) => {
      const decision = decide(image, request, services.topicCreationSettings)
      for (const record of decision.records)
        if (record.type === 'TopicRecord') services.topicCreationSettings.formerTopics?.delete(record.name)
      return decision
    }),
  }),
  fail: failCreateTopics,
})
