/** Texts about replies, threads, emoji and who reacted to a post. */
import type { Words } from "../en.ts"
import { counted } from "../Grammar.ts"

export const threads: Words["threads"] = {
  add: "Weiteren Beitrag hinzufügen",
  remove: (number: number) => `Beitrag ${number} entfernen`,
  text: (number: number) => `Beitrag ${number} des Threads`,
  placeholder: "Setze deinen Thread fort",
  postAll: "Alle posten",
  continues: counted("de", {
    one: "# Beitrag dieses Threads ist schon veröffentlicht. Der Rest schließt daran an.",
    other: "# Beiträge dieses Threads sind schon veröffentlicht. Der Rest schließt daran an."
  }),
  held:
    "Ein Beitrag deines Threads wartet auf die Freigabe. Die späteren Beiträge liegen in deinen Entwürfen. Sobald er erscheint, kopier sie in Antworten darauf.",
  scheduledGone:
    "Der geplante Beitrag wurde inzwischen veröffentlicht oder gelöscht. Deine Änderungen sind noch hier, und du kannst sie als neuen Beitrag senden.",
  postedEarlier:
    "Deine frühere Fassung wurde doch veröffentlicht. Deine Änderungen sind noch hier: Poste sie zusätzlich oder entferne sie.",
  postBy: (name: string) => `Beitrag von ${name}`,
  addEmoji: "Emoji einfügen",
  react: "Reagieren",
  reactions: "Reaktionen",
  noLikes: "Das gefällt noch niemandem",
  noReposts: "Noch nicht geteilt",
  hiddenPeople: "Diese Personen sind für dich nicht sichtbar"
}
