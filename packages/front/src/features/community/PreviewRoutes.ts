/** Shows admins their Markdown as members will see it. */
import * as Announcements from "@rookery/domain/community/Announcements"
import * as Documents from "@rookery/domain/community/Documents"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { optionalText } from "../../http/input/Checks.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import { type Route, withRateClass } from "../../http/Route.ts"
import { administrative } from "../moderation/AdminAccess.ts"
import * as AnnouncementMarkdown from "./AnnouncementMarkdown.ts"
import * as CommunitySchemas from "./CommunitySchemas.ts"
import * as Emoji from "./Emoji.ts"
import * as Markdown from "./Markdown.ts"

const decode = Input.decoder(Schema.Struct({ text: Input.Text, kind: Schema.Literals(["announcement", "document"]) }))

const doc = {
  summary: "Convert Markdown to HTML, without saving it",
  input: decode,
  fields: { text: "Markdown" },
  answer: Output.object({ content: Output.Html, emojis: Output.list(CommunitySchemas.CustomEmoji) })
}

export const routes = (deps: Pick<Deps, "accounts" | "settings">): ReadonlyArray<Route> => [
  withRateClass(
    "read",
    administrative(deps, "POST", "preview", "admin:read", doc, (request) =>
      Effect.gen(function*() {
        const { kind, text: typed } = yield* decode(request.fields)
        const { textMax } = kind === "document" ? Documents : Announcements
        const text = yield* optionalText("Text", Markdown.withPlainBreaks(typed), textMax)
        if (kind === "document") return Answer.json({ content: yield* Markdown.toHtml(text), emojis: [] })
        yield* Markdown.check(text)
        return Answer.json({
          content: yield* AnnouncementMarkdown.toHtml(text, deps.settings.publicUrl),
          emojis: Emoji.of(deps.settings, [text], (texts) => texts)
        })
      }))
  )
]
