import { assignReplicasToDirs } from '../../../protocol/generated/assign-replicas-to-dirs.ts'
import { assignReplicasToDirectories } from '../../controller/directory-commands.ts'
import { controllerHandler } from './services.ts'

/**
 * AssignReplicasToDirs (key 73) on the controller's listener, v0: brokers report the log directories of their
 * replicas.
 */
export const assignReplicasToDirsHandler = controllerHandler({
  api: assignReplicasToDirs,
  versions: { min: 0, max: 0 },
  handle: async (request, { services: { controller } }) => ({
    errorCode: 0,
    directories: await controller.submit((image) =>
      assignReplicasToDirectories(image, request, controller.currentElectionPolicy()),
    ),
  }),
  fail: (error) => ({ errorCode: error.code, directories: [] }),
})
