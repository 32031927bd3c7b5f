/** What a person reads about their sanctions, on their page and in mails. */
import { statusPath } from "@rookery/domain/moderation/Sanctions"
import type { Words } from "@rookery/domain/words/Words"
import type { Sanction } from "@rookery/store/moderation/sanctions/SanctionStore"

/** The server does not know the person's time zone. */
export const timeOf = (millis: number, words: Words): string => {
  const format = { dateStyle: "medium", timeStyle: "short", timeZone: "UTC" } as const
  return `${new Date(millis).toLocaleString(words.language.code, format)} UTC`
}

/** Says how long a sanction lasts. */
export const termOf = ({ endsAt, isActive, liftedAt }: Sanction, words: Words): string => {
  const texts = words.sanctions
  if (!isActive) return liftedAt === null ? texts.ended : texts.lifted
  return endsAt === null ? texts.forGood : texts.until(timeOf(endsAt, words))
}

/** The mail about a sanction, or about the decision on its appeal if there is one. */
export const mailOf = (
  sanction: Sanction,
  words: Words,
  username: string,
  server: { readonly title: string; readonly publicUrl: string }
): { readonly subject: string; readonly body: string } => {
  const texts = words.sanctions
  const { appeal, isActive, kind, rules, text } = sanction
  const { effect, title } = texts.kinds[kind]
  const decision = appeal === null || appeal.state === "pending" ? undefined : texts.appeals[appeal.state]
  const parts = [
    words.accountStatus.mailIntro(username),
    decision ?? "",
    // The approval of an appeal may arrive from another datacenter before the end of its sanction.
    appeal?.state === "approved" ? title : `${title} · ${termOf(sanction, words)}`,
    isActive && appeal?.state !== "approved" ? effect : "",
    text,
    rules.length === 0 ? "" : [texts.rules, ...rules].join("\n- "),
    `${words.accountStatus.mailLink}\n${server.publicUrl}${statusPath}`
  ]
  return { subject: `${decision ?? title} · ${server.title}`, body: parts.filter((part) => part !== "").join("\n\n") }
}
