/** The about page, the privacy policy and the terms of service. */

export const kinds = ["about", "privacy", "terms"] as const
export type Kind = (typeof kinds)[number]

export interface Version {
  readonly kind: Kind
  /** The day from which it applies, in UTC, as in 2026-01-31. */
  readonly day: string
  /** Markdown. */
  readonly text: string
  readonly html: string
  /** In milliseconds since 1970. */
  readonly updatedAt: number
}

/** In UTF-16 code units. */
export const textMax = 50_000

/** For each kind. */
export const versionsMax = 50

/** The pages that show them. */
export const paths: Readonly<Record<Kind, string>> = {
  about: "/about",
  privacy: "/privacy-policy",
  terms: "/terms-of-service"
}

export const dayOf = (millis: number): string => new Date(millis).toISOString().slice(0, 10)

/** Returns the version that applies on a day, or else the first that will. `versions` has the newest first. */
export const applying = <V extends Pick<Version, "day">>(versions: ReadonlyArray<V>, today: string): V | undefined =>
  versions.find(({ day }) => day <= today) ?? versions.at(-1)
