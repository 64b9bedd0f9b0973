/** Starts a real MongoDB on loopback, for tests. */
import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import path from 'node:path'
import { promisify } from 'node:util'
import { freePort } from '../../../testing/storage-servers.ts'

/** The server program. */
export const MONGOD = process.env['LOUPE_MONGOD']

/** Change streams need a replica set. */
const INITIATE = `class Initiate { public static void main(String[] args) {
  try (var client = com.mongodb.client.MongoClients.create(args[0])) {
    client.getDatabase("admin").runCommand(org.bson.Document.parse("{replSetInitiate: {}}")); } } }`

/** `driverFolder` has the jars of MongoDB's driver, which its plugin brings. */
export async function startMongo({ folder, driverFolder }: Record<'folder' | 'driverFolder', string>) {
  const port = await freePort()
  const options = [
    '--dbpath',
    folder,
    ...`--port ${port} --bind_ip 127.0.0.1 --replSet test --nounixsocket`.split(' '),
  ]
  const mongod = spawn(MONGOD ?? '', options, { stdio: 'ignore' })
  const stop = async () => {
    if (mongod.kill('SIGKILL')) await once(mongod, 'exit')
  }
  const uri = `mongodb://127.0.0.1:${port}/?directConnection=true&serverSelectionTimeoutMS=80000`
  const program = path.join(folder, 'Initiate.java')
  fs.writeFileSync(program, INITIATE)
  await promisify(execFile)('java', ['-cp', path.join(driverFolder, '*'), program, uri]).catch(
    async (error: unknown) => {
      await stop()
      throw error
    },
  )
  return { uri, stop }
}
