/** Finds the changes that point one container at the cluster: in its variables, its commands and its mounted files. */
import path from 'node:path'
import { fieldsOf } from '#broker/base'
import { AppError } from '#contract/errors'
import { listOf, textOf } from '../compose-merge.ts'
import type { ComposeService } from '../compose-service.ts'
import { listImageFiles } from './list-image-files.ts'
import type { Redirector } from './redirector.ts'

/** A file with such a name usually contains secrets, so Loupe makes no copy of it. */
const SECRET_FILE = /(^|[._-])(env|secrets?|credentials?)($|[._-])/i

/** A mounted file with Loupe's addresses. */
export interface FileCopy {
  /** The path in the container. */
  readonly target: string
  readonly source: string
  readonly text: string
}

export interface Redirection {
  /** The keys of the service in the override file. */
  readonly fields: Readonly<Record<string, unknown>>
  readonly copies: readonly FileCopy[]
  /** What the user must change, as sentences. */
  readonly remarks: readonly string[]
}

export function redirectService(service: ComposeService, redirector: Redirector): Redirection {
  const remarks: string[] = []
  const askUser = (place: string, texts: readonly string[], cause: string) => {
    remarks.push(`in ${place}, replace ${redirector.listChanges(texts.join('\n')).join(', and ')}. ${cause}`)
  }
  const redirect = (place: string, value: unknown, isInherited = false) => {
    const texts = listOf(value).map(textOf)
    if (texts.every((text) => redirector.listChanges(text).length === 0)) return undefined
    const templates = texts.map((text) => redirector.toTemplate(text, { isInherited }))
    if (!templates.includes(null)) return Array.isArray(value) ? templates : templates[0]
    askUser(place, texts, 'Loupe does not copy this value, because it can contain a secret.')
    return undefined
  }
  const environment = Object.fromEntries([
    ...[...service.environment.all].flatMap(([name, value]) => {
      const template = redirect(name, value, service.isInherited(name))
      return template === undefined ? [] : [[name, template] as const]
    }),
    ...redirectHostVariables(service, redirector),
  ])
  const test = redirect('its health check', fieldsOf(service.fields['healthcheck'])['test'])
  const fields = {
    environment: Object.keys(environment).length > 0 ? environment : undefined,
    entrypoint: redirect('its entry point', service.fields['entrypoint']),
    command: redirect('its command', service.fields['command']),
    healthcheck: test === undefined ? undefined : { test },
  }
  const copies = listMountedFiles(service).flatMap(({ target, source, text }) => {
    if (redirector.listChanges(text).length === 0) return []
    const isVolume = listOf(service.fields['volumes']).some((volume) =>
      `${target}/`.startsWith(`${textOf(fieldsOf(volume)['target'])}/`),
    )
    if (
      source !== null &&
      isVolume &&
      ![source, target].some((name) => SECRET_FILE.test(path.basename(name)))
    )
      return { target, source, text: redirector.replace(text) }
    askUser(
      `the file ${source ?? target}`,
      [text],
      'Loupe does not copy this file, because it can contain a secret.',
    )
    return []
  })
  const changedFields = Object.entries(fields).filter(([, value]) => value !== undefined)
  // An address in the Compose file usually overrides the address in the image.
  const hasAddress = changedFields.length + copies.length + remarks.length > 0
  return {
    fields: Object.fromEntries(changedFields),
    copies: hasAddress ? copies : redirectImageFiles(service, redirector),
    remarks,
  }
}

function redirectImageFiles(service: ComposeService, redirector: Redirector): FileCopy[] {
  return listImageFiles(service)
    .filter(({ source, target }) => ![source, target].some((name) => SECRET_FILE.test(path.basename(name))))
    .filter(({ text }) => redirector.listChanges(text).length > 0)
    .map((file) => ({ ...file, text: redirector.replace(file.text) }))
}

/** Redirects pairs such as `KAFKA_HOST=kafka` and `KAFKA_PORT=9092`. */
function redirectHostVariables({ environment: { all } }: ComposeService, redirector: Redirector) {
  return [...all].flatMap(([name, host]) => {
    const stem = name.replace(/(host(_?name)?|server|addr(ess)?)$/i, '').toUpperCase()
    const [portName = '', port = ''] =
      [...all].find(([each]) => [`${stem}PORT`, `${stem}_PORT`].includes(each.toUpperCase())) ?? []
    const [newHost, newPort] = redirector.findAddress(host, port)?.split(':') ?? []
    return newHost === undefined ? [] : [[name, newHost] as const, [portName, newPort] as const]
  })
}

/** The files that are mounted one by one, and those in mounted folders that the command or a variable names. */
function listMountedFiles(service: ComposeService) {
  const words = [...service.command, ...service.environment.all.values()].flatMap((text) =>
    text.split(/[\s;&|=@:"'<>()]+/),
  )
  const targets = [...service.mounts.all.keys(), ...words].map((name) =>
    path.posix.resolve('/', service.workingFolder, name),
  )
  return [...new Set(targets)].flatMap((target) => {
    try {
      const text = service.readMountedFile(target)
      return text === null ? [] : { target, source: service.findFile(target), text }
    } catch (error) {
      if (error instanceof AppError) return [] // a large or binary file is no configuration
      throw error
    }
  })
}
