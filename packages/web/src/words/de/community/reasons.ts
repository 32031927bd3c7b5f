/** Why a post is shown. */
import type { AreaTexts } from "../../en.ts"

export const reasons: AreaTexts["reasons"] = {
  whyOwn: "Du hast es geschrieben.",
  whyFollow: (name: string) => `Du folgst ${name}.`,
  whyRepost: (name: string) => `Du folgst ${name}, und ${name} hat es geteilt.`,
  whyOwnRepost: "Du hast es geteilt.",
  whyFeed: (name: string) => `Du folgst dem Feed „${name}“.`,
  whyTag: (tag: string) => `Du folgst dem Hashtag #${tag}.`,
  whyTagPage: (tag: string) => `Es hat den Hashtag #${tag}.`,
  whyList: (name: string) => `${name} ist in dieser Liste.`,
  whyPublic: "Diese Seite zeigt die neuesten öffentlichen Beiträge von allen.",
  whyPopular: "Viele sprechen gerade darüber.",
  whyCommunity: "Er ist bei Leuten beliebt, die ähnlichen Personen folgen wie du.",
  whySearch: "Es passt zu deiner Suche.",
  whyBookmark: "Du hast ein Lesezeichen gesetzt.",
  whyLike: "Es gefällt dir.",
  whyProfile: (name: string) => `Du hast das Profil von ${name} geöffnet.`,
  whyThread: "Es gehört zu der Unterhaltung, die du geöffnet hast.",
  whyUnknown: "Es steht auf der Seite, die du geöffnet hast."
}
