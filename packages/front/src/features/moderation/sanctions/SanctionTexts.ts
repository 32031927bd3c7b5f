/** What a person reads about their sanctions, on their page and in mails. */
import * as Groups from "@rookery/domain/groups/Groups"
import * as PastIds from "@rookery/domain/ids/PastIds"
import { statusPath } from "@rookery/domain/moderation/Sanctions"
import type { Words } from "@rookery/domain/words/Words"
import type { AccountRow } from "@rookery/store/accounts/AccountStore"
import type { Sanction } from "@rookery/store/moderation/sanctions/SanctionStore"

/** The server does not know the person's time zone. */
export const timeOf = (millis: number, words: Words): string => {
  const format = { dateStyle: "medium", timeStyle: "short", timeZone: "UTC" } as const
  return `${new Date(millis).toLocaleString(words.language.code, format)} UTC`
}

/** Says how long a sanction lasts. Empty for a deleted post, unless its appeal was approved. */
export const termOf = ({ endsAt, isActive, kind, liftedAt }: Sanction, words: Words): string => {
  const texts = words.sanctions
  if (!isActive) return liftedAt === null ? texts.ended : texts.lifted
  if (kind === "delete_statuses") return ""
  return endsAt === null ? texts.forGood : texts.until(timeOf(endsAt, words))
}

export const joined = (parts: ReadonlyArray<string>, separator: string): string =>
  parts.filter((part) => part !== "").join(separator)

/** A mail before the server's name is added to its subject. Empty paragraphs are left out. */
export interface Letter {
  readonly title: string
  readonly paragraphs: ReadonlyArray<string>
}

/** `target` is the sanctioned account: the reader's own, or their group. */
export type Write = (sanction: Sanction, target: AccountRow, words: Words, publicUrl: string) => Letter

const introOf = (target: AccountRow, { accountStatus }: Words): string =>
  (Groups.isPerson(target) ? accountStatus.mailIntro : accountStatus.mailIntroOfGroup)(target.username)

/** It does not repeat the accusation, so that nobody takes it for another sanction. */
export const ofLifted: Write = ({ appeal, kind }, target, words, publicUrl) => {
  const { accountStatus, sanctions: texts } = words
  const isRestricted = target.disabledAt !== null || target.frozen || target.limited || target.sensitized
  const outcome = isRestricted ? accountStatus.othersApply : texts.kinds.none.effect
  return {
    title: texts.kinds[kind].lifted,
    paragraphs: [
      introOf(target, words),
      appeal?.state === "approved" ? texts.appeals.approved : "",
      texts.kinds[kind].lifted,
      kind === "delete_statuses" ? accountStatus.postStaysDeleted : outcome,
      isRestricted && Groups.isPerson(target) ? publicUrl + statusPath : publicUrl
    ]
  }
}

/** About a new sanction, or about the rejection of its appeal. */
export const ofImposed: Write = (sanction, target, words, publicUrl) => {
  const texts = words.sanctions
  const { appeal, isActive, kind, posts, rules, text } = sanction
  if (appeal?.state === "approved") return ofLifted(sanction, target, words, publicUrl)
  const { effect, title } = texts.kinds[kind]
  const decision = appeal?.state === "rejected" ? texts.appeals.rejected : undefined
  return {
    title: decision ?? title,
    paragraphs: [
      introOf(target, words),
      decision ?? "",
      joined([title, termOf(sanction, words)], " · "),
      isActive ? effect : "",
      ...kind === "delete_statuses" ? posts.map((id) => texts.postOf(timeOf(PastIds.millisOf(id), words))) : [],
      text,
      rules.length === 0 ? "" : [texts.rules, ...rules].join("\n- "),
      Groups.isPerson(target) ? `${words.accountStatus.mailLink}\n${publicUrl}${statusPath}` : ""
    ]
  }
}
