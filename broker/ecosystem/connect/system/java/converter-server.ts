/**
 * Serves the registry converters of a Java worker (RegistryConverter.java), on loopback and only for its token.
 *
 * A message is its size (int32), a letter, and a body. The body of a request is a text (with an int16 size) and bytes:
 * `C` has the token and the config, and `W` (write) and `R` (read) have the topic and the data. A reply is `B` with bytes,
 * `N` for null, `T` with a temporary error, or `E` with another.
 */
import { createHash, randomUUID, timingSafeEqual } from 'node:crypto'
import { once } from 'node:events'
import fs from 'node:fs'
import net from 'node:net'
import path from 'node:path'
import { z } from 'zod'
import { fieldsOf, MIB } from '../../../../base/index.ts'
import { ConnectError } from '../../../../data/serde/index.ts'
import { replaceFileSync } from '../../../../system/index.ts'
import { jsonConverter } from '../../converters/json-converter.ts'
import { REGISTRY_CONVERTERS } from '../../converters/registry/registry-converters.ts'
import { describeCause, RetriableError } from '../../errors.ts'
import { findPlugin } from '../../find-plugin.ts'
import type { Converter, PluginContext } from '../../plugin.ts'
import { Settings } from '../../settings.ts'
import { CONVERTER_CLASSES, CONVERTER_SOURCE_HASH } from './converter-classes.ts'
import { writeJar } from './write-jar.ts'

/** Each task has one for its keys and one for its values. */
const MAX_CONNECTIONS = 2_000
const MAX_GREETING_BYTES = MIB
const MAX_MESSAGE_BYTES = 128 * MIB
const GREETING_TIMEOUT_MS = 30_000
const SIZE_BYTES = 4

const Greeting = z.object({ name: z.string(), isKey: z.boolean(), config: z.record(z.string(), z.string()) })

/** `access` is the value of the variable LOUPE_CONVERTERS for the JVM. */
export async function openConverterServer(
  context: PluginContext,
): Promise<{ readonly access: string; close(): void }> {
  const token = randomUUID()
  const sockets = new Set<net.Socket>()
  const server = net.createServer({ noDelay: true }, (socket) => {
    sockets.add(socket)
    void serve(socket, token, context)
      .catch(() => null) // Java reports the lost connection
      .finally(() => sockets.delete(socket.destroy()))
  })
  server.maxConnections = MAX_CONNECTIONS
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return {
    access: `${Number(fieldsOf(server.address())['port'])}:${token}`,
    close: () => {
      server.close()
      for (const socket of sockets) socket.destroy()
    },
  }
}

/** Writes a plugin with these converters into `folder`, and returns its name there. Workers can share it. */
export function writeConverterJar(folder: string, classNames: readonly string[]): string {
  const id = createHash('sha256')
    .update(CONVERTER_SOURCE_HASH + classNames.join())
    .digest('hex')
  const name = `converters-${id.slice(0, 16)}.jar`
  if (fs.existsSync(path.join(folder, name))) return name
  const classes = Object.entries(CONVERTER_CLASSES)
    .filter(
      ([file]) =>
        file.startsWith('loupe/') || classNames.includes(file.replace('.class', '').replaceAll('/', '.')),
    )
    .map(([file, base64]) => [file, Buffer.from(base64, 'base64')])
  const services = { 'META-INF/services/org.apache.kafka.connect.storage.Converter': classNames.join('\n') }
  replaceFileSync(path.join(folder, name), writeJar({ ...Object.fromEntries(classes), ...services }))
  return name
}

async function serve(socket: net.Socket, token: string, context: PluginContext): Promise<void> {
  let converters: { readonly registry: Converter; readonly json: Converter } | null = null
  const cancelTimeout = context.clock.after(GREETING_TIMEOUT_MS, () => socket.destroy())
  const handle = async (kind: string, text: string, bytes: Buffer): Promise<Buffer | null> => {
    if (converters !== null) {
      const [from, to] =
        kind === 'W' ? [converters.json, converters.registry] : [converters.registry, converters.json]
      return to.toBytes(await from.toData(bytes, text), text)
    }
    if (!timingSafeEqual(hash(text), hash(token))) throw new ConnectError('The token is wrong.')
    const { name, isKey, config } = Greeting.parse(JSON.parse(String(bytes)))
    const plugin = findPlugin(REGISTRY_CONVERTERS, { types: ['converter'], name, setting: '' })
    converters = {
      registry: plugin.create(new Settings(plugin.config, config), { ...context, isKey }),
      json: jsonConverter.create(
        new Settings(jsonConverter.config, { 'replace.null.with.default': 'false' }),
        { ...context, isKey },
      ),
    }
    cancelTimeout()
    return null
  }
  for await (const message of readMessages(socket, () =>
    converters === null ? MAX_GREETING_BYTES : MAX_MESSAGE_BYTES,
  )) {
    const end = 3 + message.readUInt16BE(1)
    const [result, body] = await handle(
      message.toString('latin1', 0, 1),
      message.toString('utf8', 3, end),
      message.subarray(end),
    ).then(
      (bytes) => [bytes === null ? 'N' : 'B', bytes ?? Buffer.alloc(0)] as const,
      (error: unknown) =>
        [error instanceof RetriableError ? 'T' : 'E', Buffer.from(describeCause(error))] as const,
    )
    const head = Buffer.alloc(SIZE_BYTES + 1, result)
    head.writeInt32BE(body.length + 1)
    if (!socket.write(Buffer.concat([head, body]))) await once(socket, 'drain')
  }
}

/** Java sends the next request only after the reply. */
async function* readMessages(socket: net.Socket, maxBytes: () => number): AsyncGenerator<Buffer> {
  let chunks: Buffer[] = []
  let sizeBytes = 0
  for await (const chunk of socket) {
    chunks.push(chunk)
    sizeBytes += chunk.length
    if (sizeBytes < SIZE_BYTES) continue
    const messageBytes = Buffer.concat(chunks, SIZE_BYTES).readUInt32BE()
    if (messageBytes > maxBytes()) return
    if (sizeBytes < SIZE_BYTES + messageBytes) continue
    yield Buffer.concat(chunks).subarray(SIZE_BYTES)
    ;[chunks, sizeBytes] = [[], 0]
  }
}

function hash(text: string): Buffer {
  return createHash('sha256').update(text).digest()
}
