/**
 * Derives what a front says about the server until its owner saves something else, and what the owner cannot change.
 */
import type { Configuration } from "@rookery/config/Load"
import { settings } from "@rookery/config/Settings"
import * as InstanceSettings from "@rookery/domain/instance/InstanceSettings"
import type { FrontSettings } from "@rookery/front/Settings"

const keys = {
  title: "instanceTitle",
  description: "instanceDescription",
  contactEmail: "instanceContactEmail"
} as const

type Derived = Pick<FrontSettings, InstanceSettings.Name | "fixedBy">

export const instanceSettings = (configuration: Configuration): Derived => ({
  title: configuration[keys.title],
  description: configuration[keys.description],
  contactEmail: configuration[keys.contactEmail],
  fixedBy: Object.fromEntries(
    InstanceSettings.names.filter((name) => configuration.given.has(keys[name]))
      .map((name) => [name, settings[keys[name]].name])
  )
})
