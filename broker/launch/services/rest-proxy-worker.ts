/** The entry point of the thread of the REST proxy. */
import { openRestProxy } from '../../ecosystem/rest-proxy/server.ts'
import { createLoginFinder } from './rest-proxy-logins.ts'
import { runService } from './run-service.ts'

await runService('REST proxy', (context, access) =>
  openRestProxy(context, {
    options: access.restProxy ?? {},
    findLogins: createLoginFinder(context, access),
    usesLogins: access.security !== undefined || Boolean(access.credentials?.sasl),
  }),
)
