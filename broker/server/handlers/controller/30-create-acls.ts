import { createAcls } from '../../../protocol/generated/create-acls.ts'
import { createAcls as decide } from '../../controller/acl-commands.ts'
import { failCreateAcls } from '../security-failures.ts'
import { controllerHandler } from './services.ts'

/** CreateAcls (key 30) on the controller's listener, v1-v3. */
export const controllerCreateAclsHandler = controllerHandler({
  api: createAcls,
  versions: { min: 1, max: 3 },
  handle: async (request, { services: { controller, topicCreationSettings } }) => ({
    results: await controller.submit((image) =>
      decide(image, request, {
        newId: topicCreationSettings.newTopicId,
        release: controller.settings.release,
      }),
    ),
  }),
  fail: failCreateAcls,
})
