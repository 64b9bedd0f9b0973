/** Connects a command to the services: those of the running app if there is one, or else its own. */
import { createClient } from '#contract/client'
import { AppError } from '#contract/errors'
import { readLocalAddress } from '../../platform/local-address.ts'
import { readVersion } from '../../platform/version.ts'
import type { Backend, BackendUse } from '../call.ts'

/** @throws AppError if the app has another version or does not answer; DataDirectoryError. */
export async function openBackend(dataDirectory: string, use: BackendUse): Promise<Backend> {
  const localAddress = readLocalAddress(dataDirectory)
  if (localAddress?.app !== undefined) {
    const { version, ...endpoint } = localAddress.app
    if (version !== readVersion())
      throw new AppError(
        'unsupported',
        `The running app is version ${version}, but this command is version ${readVersion()}. Quit the app, or use the command from the same version.`,
      )
    const { connectToHost } = await import('../../host/web-socket-transport.ts')
    const transport = await connectToHost(endpoint)
    if (transport !== null) {
      const { contract } = await import('#contract')
      const handle = createClient(contract, transport)
      const close = async () => {
        handle.close()
        return null
      }
      return { client: handle.client, isApp: true, localAddress, needsKeychain: () => false, close }
    }
    // Nothing listens on the port: the app has crashed, and another process has its id.
  }
  const { startOwnServices } = await import('./own-services.ts')
  return {
    // A command only waits for its records, and a second thread would load its code again.
    ...(await startOwnServices(dataDirectory, use, { readsInOwnThread: true })),
    isApp: false,
    localAddress: localAddress?.app === undefined ? localAddress : null,
  }
}
