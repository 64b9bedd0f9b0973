/**
 * Serves the contract to the `loupe` command on 127.0.0.1, so that passwords stay in the app. The token is in a file
 * that any program of the user can read. Such a program therefore cannot call the methods that reveal a secret, send it
 * to another server, or loosen a protection.
 */
import type { Logger } from '#broker/base'
import { type AppServices, contract } from '#contract'
import { ConnectionProfile } from '#contract/app/connections'
import { AppError } from '#contract/errors'
import { type HttpHost, openHttpHost } from './http-host.ts'

export function openCommandHost(services: AppServices, logger: Logger): Promise<HttpHost> {
  return openHttpHost({ contract, services: restrict(services), logger, port: 0, staticDirectory: null })
}

function restrict(services: AppServices): AppServices {
  const { connections } = services
  const refuse = async (): Promise<never> => {
    throw new AppError('unsupported', 'Only the app can do this.')
  }
  return {
    ...services,
    settings: { ...services.settings, update: refuse },
    localCluster: { ...services.localCluster, adminPassword: refuse },
    connections: {
      ...connections,
      export: refuse,
      save: (input, context) => (input.id === undefined ? connections.save(input, context) : refuse()),
      async *test({ id, ...input }, context) {
        // Saved secrets go only to the saved address.
        const saved = (await connections.list({}, context)).find((profile) => profile.id === id)
        yield* connections.test(
          saved === undefined ? input : { ...ConnectionProfile.parse(saved), secrets: {} },
          context,
        )
      },
    },
  }
}
