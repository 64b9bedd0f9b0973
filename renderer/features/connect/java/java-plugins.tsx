import { Ellipsis } from 'lucide-react'
import { useState } from 'react'
import { plural } from '#broker/data'
import { TRACE_PHRASES } from '#broker/model'
import { type JavaPlugin, type JavaStatus } from '#contract/app/java-plugins'
import { TESTED_PLUGINS } from '#logic/connect/tested-plugins'
import { useAction } from '../../../bridge/actions/use-action.ts'
import { mutationProps } from '../../../domain/requests/describe-error.tsx'
import { StateDot } from '../../../ui/badge.tsx'
import { Button, IconButton } from '../../../ui/button.tsx'
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx'
import { Dialog } from '../../../ui/dialog.tsx'
import { Section } from '../../../ui/layout/section.tsx'
import { MenuButton } from '../../../ui/menu.tsx'
import { PlainTable } from '../../../ui/plain-table.tsx'
import { describeClass, matchesSearch } from '../catalogue/connector-kinds.ts'
import { shortClassName } from '../connector-state.tsx'
import { AddDialog, AddPlugin } from './add-plugin.tsx'
import { JavaWorkerBar } from './java-worker-bar.tsx'

type Choose = (className: string) => void

export function JavaPlugins({
  status,
  search,
  onChoose,
}: {
  readonly status: JavaStatus
  readonly search: string
  readonly onChoose: Choose
}) {
  const plugins = status.plugins.filter(({ source, classes }) =>
    matchesSearch(search, [source, ...classes.map(({ name }) => name)]),
  )
  const [addedSource, setAddedSource] = useState<string | null>(null)
  const offers = TESTED_PLUGINS.filter(
    ({ title, summary, source, classPrefix }) =>
      matchesSearch(search, [title, summary, source, classPrefix]) &&
      !status.plugins.some(({ classes }) =>
        classes.some(
          ({ name, type }) => (type === 'source' || type === 'sink') && name.startsWith(classPrefix),
        ),
      ),
  )
  return (
    <Section
      title="Java plugins"
      remark="Any other Kafka Connect plugin. Plugins run on a Java worker that Loupe starts and stops"
      help="Java connectors appear in Connect beside the built-in ones."
    >
      <JavaWorkerBar status={status} />
      {plugins.length > 0 && (
        <PlainTable label="Java plugins" className="java-plugins" headers={['Plugin', 'State', '']}>
          {plugins.map((plugin) => (
            <PluginRow key={plugin.id} plugin={plugin} onChoose={onChoose} />
          ))}
        </PlainTable>
      )}
      {offers.length > 0 && (
        <PlainTable
          label="Tested plugins"
          className="java-plugins"
          headers={['Tested, from Maven Central', 'Use', '']}
        >
          {offers.map(({ title, summary, source }) => (
            <tr key={source}>
              <td data-wraps>
                {title}
                <div className="mono muted">{source}</div>
              </td>
              <td data-wraps className="secondary">
                {summary}
              </td>
              <td>
                <div className="row java-plugin-actions">
                  <Button isSmall aria-label={`Get ${title}`} onClick={() => setAddedSource(source)}>
                    Get
                  </Button>
                </div>
              </td>
            </tr>
          ))}
        </PlainTable>
      )}
      {addedSource !== null && <AddDialog source={addedSource} onClose={() => setAddedSource(null)} />}
    </Section>
  )
}

function PluginRow({ plugin, onChoose }: { readonly plugin: JavaPlugin; readonly onChoose: Choose }) {
  const { id, source, problem, isChecked, connectors } = plugin
  const [dialog, setDialog] = useState<'extend' | 'remove' | null>(null)
  const close = () => setDialog(null)
  const remove = useAction({ run: ({ client }) => client.javaPlugins.remove({ id }), onSuccess: close })
  const classes = plugin.classes.filter(({ type }) => type === 'source' || type === 'sink')
  const hasOnePerType = new Set(classes.map(({ type }) => type)).size === classes.length
  const entries = [
    { id: 'extend', label: 'Add a jar, such as a driver', onSelect: () => setDialog('extend') },
    { id: 'remove', label: 'Remove', isDanger: true, onSelect: () => setDialog('remove') },
  ]
  return (
    <tr>
      <td>
        {describeClass((classes[0] ?? plugin.classes[0])?.name).title}
        <div className="mono muted">{source}</div>
      </td>
      <td data-wraps>
        {problem === null ? (
          <StateDot tone={isChecked ? 'good' : 'unknown'} label={isChecked ? 'Ready' : 'Not loaded yet'} />
        ) : (
          <StateDot tone="bad" label="Cannot be loaded" />
        )}
        <div className="section-help">
          {problem?.split(TRACE_PHRASES.pluginNeeds)[1]?.replace(/^/, 'It needs ') ??
            problem ??
            `Used by ${plural(connectors.length, 'connector')}`}
        </div>
      </td>
      <td>
        <div className="row java-plugin-actions">
          {problem === null ? (
            classes.map(({ name, type }) => (
              <Button key={name} isSmall data-choice onClick={() => onChoose(name)}>
                New {hasOnePerType ? type : shortClassName(name)}
              </Button>
            ))
          ) : (
            <Button isSmall onClick={() => setDialog('extend')}>
              Add the missing jar
            </Button>
          )}
          <MenuButton position="bottom-end" label="Plugin menu" entries={entries}>
            <IconButton isSmall label={`Menu of ${source}`} icon={<Ellipsis size={14} />} />
          </MenuButton>
        </div>
        <Dialog
          name="connect/add-jar"
          isOpen={dialog === 'extend'}
          title={`Add a jar to ${source}`}
          onClose={close}
        >
          <AddPlugin extending={id} onAdded={close} />
        </Dialog>
        {dialog === 'remove' && (
          <ConfirmDialog
            name="connect/remove-plugin"
            title="Remove plugin"
            confirmLabel="Remove"
            isDanger
            {...mutationProps(remove)}
            onCancel={close}
            onConfirm={() => remove.mutate()}
          >
            Connectors that need {source} will fail on every cluster, but keep their configs and offsets.{' '}
            {connectors.length > 0 && `Here: ${connectors.join(', ')}.`}
          </ConfirmDialog>
        )}
      </td>
    </tr>
  )
}
