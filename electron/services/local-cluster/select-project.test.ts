import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import type { Project } from '#contract/kafka/local-cluster'
import { ConnectionId } from '#contract/values'
import { findProjectFolder, resolveProjectFolder } from '../../platform/project-folder.ts'
import { selectDefaultProject, selectProject } from './select-project.ts'

const root = fs.realpathSync.native(createTemporaryFolder())
const write = (file: string, text = '') => {
  fs.mkdirSync(path.dirname(path.join(root, file)), { recursive: true })
  fs.writeFileSync(path.join(root, file), text)
  return path.join(root, file)
}
const project = (file: string, brokerNames: string[], service?: string): Project => ({
  folder: root,
  kind: 'compose',
  brokerNames,
  service,
  paths: [path.join(root, file)],
})
const stored = (each: Project, index = 0) => ({
  id: ConnectionId.parse(`local-0000000${index}`),
  project: each,
  isActive: false,
})
for (const name of ['compose.yaml', 'compose.dev.yaml', 'three.yaml']) write(name)

it.each([
  ['its folder', project('', ['kafka']), true],
  ['the same file with renamed brokers', project('compose.yaml', ['broker']), true],
  ['the same file with its broker named', project('compose.yaml', ['kafka'], 'kafka'), true],
  ['another file with the same broker', project('compose.dev.yaml', ['kafka']), true],
  ['another cluster of the file', project('compose.yaml', ['standby'], 'standby'), false],
  ['another file with more brokers', project('three.yaml', ['kafka', 'kafka-2', 'kafka-3']), false],
  [
    'the same file in another folder',
    { ...project('compose.yaml', ['kafka']), folder: path.join(root, 'other') },
    false,
  ],
])('finds the cluster of compose.yaml for %s: %j', (_, wanted, isFound) => {
  const cluster = stored(project('compose.yaml', ['kafka']))
  expect(selectProject([cluster], wanted)).toBe(isFound ? cluster : undefined)
})

it('keeps the cluster of a file that was renamed', () => {
  const cluster = stored(project('gone.yaml', ['kafka']))
  expect(selectProject([cluster], project('three.yaml', ['a', 'b', 'c']))).toBe(cluster)
})

it('starts the running cluster of a folder, or else that of its usual file', () => {
  const [three, usual, dev] = [
    project('three.yaml', ['a', 'b']),
    project('', ['kafka']),
    project('compose.dev.yaml', ['c']),
  ].map(stored)
  if (!three || !usual || !dev) return expect.unreachable()
  expect(selectDefaultProject([three, usual])).toBe(usual)
  expect(selectDefaultProject([{ ...three, isActive: true }, usual])?.id).toBe(three.id)
  expect(selectDefaultProject([three, dev])).toBeUndefined()
})

it('gives a Compose file in a tool folder to the project around it, but only in a repository', () => {
  write('shop/.git/HEAD')
  expect(resolveProjectFolder(write('shop/src/main/docker/kafka.yml'))).toBe(path.join(root, 'shop'))
  expect(resolveProjectFolder(write('shop/billing/docker/compose.yml'))).toBe(path.join(root, 'shop/billing'))
  expect(resolveProjectFolder(write('plain/docker/compose.yml'))).toBe(path.join(root, 'plain/docker'))
})

it('passes a Compose file without Kafka on the way to the project', () => {
  const folder = path.dirname(write('crm/compose.yaml', 'image: apache/kafka'))
  const start = path.dirname(write('crm/web/compose.yaml', 'image: nginx'))
  expect(findProjectFolder(start, [])).toEqual({ folder, isKnown: false })
  expect(findProjectFolder(start, [folder])).toEqual({ folder, isKnown: true })
})
