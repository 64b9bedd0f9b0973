import { deleteTopics } from '../../../protocol/generated/delete-topics.ts'
import { KafkaError } from '../../../protocol/index.ts'
import { deleteTopics as decide } from '../../controller/topic-commands.ts'
import { failDeleteTopics } from '../failures.ts'
import { controllerHandler } from './services.ts'

/** DeleteTopics (key 20) on the controller's listener, v1-v6. */
export const controllerDeleteTopicsHandler = controllerHandler({
  api: deleteTopics,
  versions: { min: 1, max: 6 },
  async handle(request, { services }) {
    if (!services.isDeleteTopicEnabled) throw new KafkaError('TOPIC_DELETION_DISABLED')
    return { responses: await services.controller.submit((image) => decide(image, request)) }
  },
  fail: failDeleteTopics,
})
