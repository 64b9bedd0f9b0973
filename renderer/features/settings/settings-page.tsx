import { type ReactNode, useEffect, useRef } from 'react'
import { z } from 'zod'
import { MAX_KEPT_RECORDS_MIB, type Settings } from '#contract/app/settings'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import { useConnections } from '../../domain/connection/connection-context.tsx'
import { openConnectionDialog } from '../../domain/connection/connection-dialog-store.ts'
import {
  connectionColor,
  connectionIndicator,
  ENVIRONMENT_LABELS,
  GUARD_LABELS,
} from '../../domain/connection/environment.ts'
import { useSearchState } from '../../navigation/navigation.tsx'
import { StateDot } from '../../ui/badge.tsx'
import { Button } from '../../ui/button.tsx'
import { NumberField } from '../../ui/fields/number-field.tsx'
import { Segmented } from '../../ui/fields/segmented.tsx'
import { Switch } from '../../ui/fields/text-field.tsx'
import { Page, PageScroll } from '../../ui/layout/page.tsx'
import { About } from './about.tsx'
import { AssistantAccessList, AssistantConfiguration } from './assistant-access.tsx'
import { DuplicateButton, ImportExportButtons } from './connection-buttons.tsx'
import { MaskingControls } from './masking-controls.tsx'
import { SETTING_LABELS } from './settings-list.ts'
import { TimeZoneField } from './time-zone-field.tsx'
import './settings.css'
import { Section } from '../../ui/layout/section.tsx'

export function SettingsPage() {
  const { settings, update } = useSettings()
  const updateSettings = (change: Partial<Settings>) => void update(change)
  return (
    <Page title="Settings">
      <PageScroll>
        <div data-form="settings/settings" className="settings">
          <Section title="Appearance">
            <Setting
              id="theme"
              label={SETTING_LABELS.Appearance.theme}
              help="“System” follows the light or dark mode of the operating system."
            >
              <Segmented
                label="Theme"
                value={settings.theme}
                onChange={(theme) => updateSettings({ theme })}
                options={[
                  { value: 'system', label: 'System' },
                  { value: 'light', label: 'Light' },
                  { value: 'dark', label: 'Dark' },
                ]}
              />
            </Setting>
            <Setting id="density" label={SETTING_LABELS.Appearance.density} help="Row height of all tables.">
              <Segmented
                label="Rows"
                value={settings.density}
                onChange={(density) => updateSettings({ density })}
                options={[
                  { value: 'compact', label: 'Compact' },
                  { value: 'comfortable', label: 'Comfortable' },
                ]}
              />
            </Setting>
            <Setting
              id="timeZone"
              label={SETTING_LABELS.Appearance.timeZone}
              help="The time zone in which you read and type times."
            >
              <TimeZoneField
                value={settings.timeZone}
                onChange={(timeZone) => updateSettings({ timeZone })}
              />
            </Setting>
          </Section>
          <Section title="Local cluster">
            <Setting id="startsLocalCluster" label={SETTING_LABELS['Local cluster'].startsLocalCluster}>
              <Switch
                ariaLabel="Start with Loupe"
                isChecked={settings.startsLocalCluster}
                onChange={(startsLocalCluster) => updateSettings({ startsLocalCluster })}
              />
            </Setting>
            <Setting
              id="localBrokerCount"
              label={SETTING_LABELS['Local cluster'].localBrokerCount}
              help="Takes effect the next time the local cluster starts. With fewer brokers, partitions that exist only on the others are offline."
            >
              <NumberField
                ariaLabel="Brokers"
                value={settings.localBrokerCount}
                min={1}
                max={9}
                width={80}
                isRequired
                waitsForEnter
                onChange={(localBrokerCount) => updateSettings({ localBrokerCount })}
              />
            </Setting>
            <Setting
              id="demoData"
              label={SETTING_LABELS['Local cluster'].demoData}
              help="Runs the producers and consumers of a demo shop in the local cluster."
            >
              <Switch
                ariaLabel="Demo data"
                isChecked={settings.demoData}
                onChange={(demoData) => updateSettings({ demoData })}
              />
            </Setting>
          </Section>
          <Section title="Messages">
            <Setting
              id="scanLimit"
              label={SETTING_LABELS.Messages.scanLimit}
              help="A scan stops after this number of records (10 to 100,000)."
            >
              <NumberField
                ariaLabel="Records per scan"
                value={settings.scanLimit}
                min={10}
                max={100_000}
                width={112}
                isRequired
                waitsForEnter
                onChange={(scanLimit) => updateSettings({ scanLimit })}
              />
            </Setting>
            <Setting
              id="keptRecords"
              label={SETTING_LABELS.Messages.keptRecords}
              help="In MiB. The next search of a topic reuses the records that the previous search fetched. 0 turns this cache off."
            >
              <NumberField
                ariaLabel="Memory for remote records, in MiB"
                value={settings.keptRecordsMib}
                min={0}
                max={MAX_KEPT_RECORDS_MIB}
                width={112}
                isRequired
                waitsForEnter
                onChange={(keptRecordsMib) => updateSettings({ keptRecordsMib })}
              />
            </Setting>
            <Setting
              id="masking"
              label={SETTING_LABELS.Messages.masking}
              help="Hides parts of records on the screen, in exports and in the clipboard."
            >
              <MaskingControls />
            </Setting>
          </Section>
          <Section title="Connections">
            <ConnectionList />
          </Section>
          <AssistantsSection />
          <Section title="About">
            <About />
          </Section>
        </div>
      </PageScroll>
    </Page>
  )
}

function AssistantsSection() {
  const { settings, update } = useSettings()
  const labels = SETTING_LABELS['Coding assistants']
  return (
    <Section title="Coding assistants">
      <Setting
        id="mcp"
        label={labels.mcp}
        help="Copy this into the MCP settings of your assistant. The assistant can see only the connections that you allow below. On a remote cluster, it can only stage changes for you to apply."
      >
        {null}
      </Setting>
      <AssistantConfiguration />
      <AssistantAccessList />
      <Setting
        id="masksForAssistants"
        label={labels.masksForAssistants}
        help="Applies the masking rules even while masking is off for you."
      >
        <Switch
          ariaLabel={labels.masksForAssistants}
          isChecked={settings.masksForAssistants}
          onChange={(masksForAssistants) => void update({ masksForAssistants })}
        />
      </Setting>
    </Section>
  )
}

const SearchParams = z.object({
  /** The setting that the user selected in the command palette. */
  setting: z.string().optional().catch(undefined),
})

interface SettingProps {
  readonly id: string
  readonly label: string
  readonly help?: string
  readonly children: ReactNode
}

function Setting({ id, label, help, children }: SettingProps) {
  const [{ setting }] = useSearchState(SearchParams)
  const element = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (setting !== id) return
    element.current?.scrollIntoView({ block: 'center' })
    element.current?.querySelector<HTMLElement>('[aria-checked="true"], input')?.focus()
  }, [setting, id])
  return (
    <div className="setting" ref={element}>
      <div>
        <div>{label}</div>
        {help !== undefined && <div className="setting-help">{help}</div>}
      </div>
      {children}
    </div>
  )
}

function ConnectionList() {
  const { profiles, states } = useConnections()
  return (
    <>
      {profiles.map((profile) => {
        const indicator = connectionIndicator(states.get(profile.id))
        return (
          <div key={profile.id} className="setting">
            <div className="row">
              <span
                className="settings-color"
                style={{ background: connectionColor(profile) }}
                aria-hidden="true"
              />
              <span>{profile.name}</span>
              <span className="setting-help">
                {ENVIRONMENT_LABELS[profile.environment]} · {GUARD_LABELS[profile.guard]}
              </span>
              <span className="setting-help">
                <StateDot tone={indicator.tone} label={indicator.label} />
              </span>
            </div>
            {profile.kind === 'remote' && (
              <div className="row">
                <DuplicateButton profile={profile} />{' '}
                <Button
                  isSmall
                  aria-label={`Edit ${profile.name}`}
                  onClick={() => openConnectionDialog(profile)}
                >
                  Edit
                </Button>
              </div>
            )}
          </div>
        )
      })}
      <div className="settings-more row">
        <Button onClick={() => openConnectionDialog(null)}>Add connection</Button>
        <ImportExportButtons />
      </div>
    </>
  )
}
