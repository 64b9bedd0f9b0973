/** Follows `docs/tutorial.md`. A `text` block is the output of the commands before it, with … for any text. */
import fs from 'node:fs'
import path from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { skipUnless } from '#broker/testing/requirements'
import { scaleTimeout } from '#broker/testing/time-limits'
import { readLocalAddress } from '../../electron/platform/local-address.ts'
import { repositoryRoot, UserProject } from '../install/user-project.ts'

const OPTIONS = {
  ...skipUnless(process.platform !== 'win32', 'this test uses bash and signals'),
  timeout: scaleTimeout(400_000),
}

it('runs the commands of the tutorial, which print what it says', OPTIONS, async () => {
  const project = new UserProject()
  onTestFinished(() => project.remove())
  const home = path.join(project.parentFolder, 'data')
  Object.assign(project.env, {
    LOUPE_HOME: home,
    npm_config_pack_destination: project.folder,
    npm_config_prefix: project.parentFolder,
    PATH: `${project.parentFolder}/bin:${project.env['PATH']}`,
  })
  const run = async (line: string) => {
    if (line !== 'loupe')
      return project.run(['bash', '-c', line], line === 'npm pack' ? repositoryRoot : undefined)
    await project.start(['loupe', 'app', '--headless', '--cluster-port', '0']).waitFor(/Loupe is ready/)
    const bootstrap = () => readLocalAddress(home)?.bootstrapServers
    await expect.poll(bootstrap, { timeout: scaleTimeout(60_000) }).toBeTruthy()
    project.env['KAFKA_BOOTSTRAP_SERVERS'] = bootstrap()
    return ''
  }
  const tutorial = fs.readFileSync(path.join(repositoryRoot, 'docs/tutorial.md'), 'utf8')
  let output = ''
  let checkCount = 0
  for (const [, language, code = ''] of tutorial.matchAll(/```(\w+)\n([^]*?)\n```/g)) {
    if (language === 'js') project.write('depot.mjs', code)
    else if (language === 'sh') for (const line of code.split('\n')) output = await run(line)
    else {
      const parts = code.split(/\s*…\s*/).map((part) => part.replaceAll(/[^\w\s]/g, '\\$&'))
      expect(output).toMatch(new RegExp(`^${parts.join('.*')}$`, 's'))
      checkCount += 1
    }
  }
  expect(checkCount).toBe(5)
})
