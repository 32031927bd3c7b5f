/** Renders hashtags as JSON entities of the client API. */
import type { TagUsageDay } from "@rookery/store/timelines/PublicTimelineStore"
import * as TextHtml from "../posts/TextHtml.ts"

/** The `Tag` entity for people who neither follow nor feature the tag. Days are in seconds since 1970. */
export const historyOf = (days: ReadonlyArray<TagUsageDay>) =>
  days.map(({ accounts, day, uses }) => ({ day: String(day / 1_000), uses: String(uses), accounts: String(accounts) }))

export const entity = (name: string, days: ReadonlyArray<TagUsageDay>, publicUrl: string) => ({
  id: name,
  name,
  url: TextHtml.tagUrl(publicUrl, name),
  history: historyOf(days),
  following: false,
  featuring: false
})

export type Tag = ReturnType<typeof entity>
