/** The privacy policy and the terms in the API, and the routes with which admins write all documents. */
import { dayOf, kinds, textMax, type Version, versionsMax } from "@rookery/domain/community/Documents"
import * as IsoTime from "@rookery/domain/text/IsoTime"
import type { DocumentStore } from "@rookery/store/community/DocumentStore"
import { Clock, Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { notFound } from "../../http/Errors.ts"
import { refuse } from "../../http/input/Checks.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import { documented, open, type Request, type Route, route } from "../../http/Route.ts"
import { actOf, administrative, decodeReason } from "../moderation/AdminAccess.ts"
import { found } from "../RouteSteps.ts"
import type { Community } from "./Community.ts"
import * as CommunitySchemas from "./CommunitySchemas.ts"
import * as Documents from "./Documents.ts"
import * as Markdown from "./Markdown.ts"

interface Needs extends Pick<Deps, "accounts" | "settings"> {
  readonly community: Community
  readonly documents: DocumentStore["Service"]
}

/** Of the Markdown and the HTML together, as JSON. A replicated row cannot hold much more. */
const bytesMax = 240_000

const decode = Input.decoder(Schema.Struct({ text: Input.Text, effective_date: Input.maybe(Input.Text) }))

/** Whether it is a day as versions store it, such as `2026-01-31`. */
const isDay = (text: string): boolean => /^\d{4}-\d\d-\d\d$/.test(text) && IsoTime.dayOf(text) !== undefined

const kindIn = ({ params }: Request) => found(kinds.find((kind) => kind === params[0]))

const read = Effect.fnUntraced(function*(request: Request) {
  const kind = yield* kindIn(request)
  const input = yield* decode(request.fields)
  const today = dayOf(yield* Clock.currentTimeMillis)
  const start = IsoTime.dayOf(input.effective_date || today)
  if (start === undefined) return yield* refuse("Effective date must be a date such as 2026-01-31")
  if (kind === "about" && dayOf(start) > today) return yield* refuse("The page about the server always applies at once")
  const day = kind === "about" ? today : dayOf(start)
  if (day < today) {
    return yield* refuse(`Effective date must be ${today} or later, since earlier versions cannot change`, "too_early")
  }
  const text = Markdown.withPlainBreaks(input.text).trim()
  if (text === "") return yield* refuse("Text can't be blank", "blank")
  if (text.length > textMax) {
    return yield* refuse(`Text is too long (maximum is ${textMax} characters)`, "too_long", textMax)
  }
  const html = yield* Markdown.toHtml(text)
  if (Buffer.byteLength(JSON.stringify([text, html])) > bytesMax) {
    return yield* refuse(`Text is too large (maximum is ${bytesMax / 1_000} kB together with its HTML)`, "too_large")
  }
  return { kind, day, text, html }
})

const adminEntity = (version: Version) => ({
  effective_date: version.day,
  text: version.text,
  ...Documents.entity(version)
})

const answer = Output.json(Output.list(CommunitySchemas.DocumentVersion), "The document's versions, newest first")

export const routes = (deps: Needs): ReadonlyArray<Route> => {
  const { community, documents, settings } = deps
  const terms = ({ params: [day] }: Request) =>
    Effect.map(
      found(Documents.find(settings, "terms", day)),
      (version) => Answer.json(Documents.termsEntity(settings, version))
    )
  const versions = Effect.fnUntraced(function*(request: Request) {
    const kind = yield* kindIn(request)
    yield* community.documents.reload
    return Answer.json(Documents.versionsOf(settings, kind).map(adminEntity))
  })
  return [
    documented(
      route(
        "GET",
        "/api/v1/instance/privacy_policy",
        open,
        () =>
          Effect.map(found(Documents.find(settings, "privacy")), (version) => Answer.json(Documents.entity(version)))
      ),
      { summary: "The privacy policy", answer: CommunitySchemas.ServerText, errors: { 404: "The server has none" } }
    ),
    documented(route("GET", "/api/v1/instance/terms_of_service", open, terms), {
      summary: "The terms that apply today",
      answer: CommunitySchemas.TermsOfService,
      errors: { 404: "The server has none" }
    }),
    documented(route("GET", "/api/v1/instance/terms_of_service/:date", open, terms), {
      summary: "One version of the terms",
      fields: { date: "Its first day, such as 2026-01-31" },
      answer: CommunitySchemas.TermsOfService
    }),
    administrative(deps, "GET", "documents/:kind", "admin:read", {
      summary: "A document: `about`, `privacy` or `terms`",
      answer
    }, versions),
    administrative(
      deps,
      "POST",
      "documents/:kind",
      "admin:write",
      {
        summary: "Publish a version of a document. It replaces one with the same date. `about` has only one version",
        input: [decode, decodeReason],
        fields: {
          text: `Markdown, at most ${textMax} characters`,
          effective_date: "The day from which it applies, in UTC. Default: today"
        },
        answer
      },
      Effect.fnUntraced(function*(request, me) {
        const isSaved = yield* documents.save(yield* read(request), yield* actOf(request, me))
        return yield* isSaved
          ? versions(request)
          : refuse(`A document can have at most ${versionsMax} versions`, "limit_reached", versionsMax)
      })
    ),
    administrative(
      deps,
      "DELETE",
      "documents/:kind/:date",
      "admin:write",
      {
        summary: "Delete a version of a document",
        input: decodeReason,
        answer
      },
      Effect.fnUntraced(function*(request, me) {
        const day = yield* found(request.params.find(isDay))
        const isRemoved = yield* documents.remove(yield* kindIn(request), day, yield* actOf(request, me))
        return yield* isRemoved ? versions(request) : Effect.fail(notFound())
      })
    )
  ]
}
