/** The users of a cluster that authenticate with SCRAM. */
import { z } from 'zod'
import { query } from '../define.ts'
import { ConnectionId } from '../values.ts'

/** The SCRAM mechanisms of Kafka. */
export const ScramMechanism = z.enum(['SCRAM-SHA-512', 'SCRAM-SHA-256'])
export type ScramMechanism = z.infer<typeof ScramMechanism>

/** The name of a user, without `User:`. */
export const UserName = z.string().min(1).max(1_000)

/** A user and the SCRAM mechanisms for which the user has a password. Kafka stores only hashes of the passwords. */
export const ScramUser = z.object({ name: UserName, mechanisms: z.array(ScramMechanism) })
export type ScramUser = z.infer<typeof ScramUser>

/** The `users` service. To change users, use the `changes` service. */
export const users = {
  list: query({
    doc: 'The users with SCRAM credentials, sorted by name. Null if the connection’s user lacks the Describe permission on the cluster.',
    input: z.object({ connectionId: ConnectionId }),
    output: z.array(ScramUser).nullable(),
  }),
} as const
