import { NEWEST_RELEASE } from '../../../model/index.ts'
import { apiVersions } from '../../../protocol/generated/api-versions.ts'
import { API_VERSIONS_RANGE, apiVersionsResponse } from '../18-api-versions.ts'
import { controllerHandler } from './services.ts'

/**
 * ApiVersions (key 18) on the controller's listener, v0-v4. It always advertises the API versions of the newest Kafka
 * release, because only nodes of this cluster use this listener.
 */
export const controllerApiVersionsHandler = controllerHandler({
  api: apiVersions,
  versions: API_VERSIONS_RANGE,
  handle: (request, context) =>
    apiVersionsResponse(request, context, {
      handlers: context.services.handlers(),
      image: context.services.controller.image,
      release: NEWEST_RELEASE,
    }),
})
