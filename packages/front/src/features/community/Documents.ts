/** The server's documents, as a front has them in memory. */
import { applying, dayOf, type Kind, paths, type Version } from "@rookery/domain/community/Documents"
import type { FrontSettings } from "../../Settings.ts"

type Settings = Pick<FrontSettings, "documents" | "publicUrl">

/** Returns the newest first. */
export const versionsOf = (settings: Settings, kind: Kind): ReadonlyArray<Version> =>
  settings.documents?.().filter((version) => version.kind === kind) ?? []

/** Returns the version of a day. Without a day, it is the one that applies. */
export const find = (settings: Settings, kind: Kind, day?: string): Version | undefined => {
  const versions = versionsOf(settings, kind)
  return day === undefined ? applying(versions, dayOf(Date.now())) : versions.find((version) => version.day === day)
}

export interface Urls {
  readonly privacy: string | null
  readonly terms: string | null
}

/** Returns the addresses of the pages. Null for a document that the server does not have. */
export const urlsOf = (settings: Settings): Urls => {
  const urlOf = (kind: Kind) => versionsOf(settings, kind).length > 0 ? settings.publicUrl + paths[kind] : null
  return { privacy: urlOf("privacy"), terms: urlOf("terms") }
}

/** The entities `ExtendedDescription` and `PrivacyPolicy`. */
export const entity = ({ html, updatedAt }: Version) => ({
  updated_at: new Date(updatedAt).toISOString(),
  content: html
})

/** The `TermsOfService` entity. */
export const termsEntity = (settings: Settings, { day, html }: Version) => {
  const today = dayOf(Date.now())
  const next = versionsOf(settings, "terms").findLast((other) => other.day > day)?.day ?? null
  return {
    effective_date: day,
    effective: day <= today && (next === null || next > today),
    content: html,
    succeeded_by: next
  }
}
