/** An app's server sends its own notifications to its accounts. */
import * as Roles from "@rookery/domain/accounts/Roles"
import * as AppMessages from "@rookery/domain/apps/AppMessages"
import * as Apps from "@rookery/domain/apps/Apps"
import * as CustomFields from "@rookery/domain/posts/CustomFields"
import * as TextLength from "@rookery/domain/text/TextLength"
import type { AppMessage } from "@rookery/store/apps/AppStore"
import { Effect, Result, Schema } from "effect"
import { randomUUID } from "node:crypto"
import * as Answer from "../../http/Answer.ts"
import { invalid } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import type { Request, Route } from "../../http/Route.ts"
import * as CustomInput from "../activities/CustomInput.ts"
import * as NotificationSchemas from "../notifications/NotificationSchemas.ts"
import { found } from "../RouteSteps.ts"
import { accountIn, forServer, idField, type Needs } from "./AppAccountRoutes.ts"
import { notForStaff } from "./AppTokens.ts"

const entityOf = ({ appName, custom, id, text, url }: AppMessage) => ({
  id: String(id),
  app_name: appName,
  text,
  url,
  custom: custom === null ? null : CustomFields.valueOf(custom) ?? null
})

/** The entities for notifications, by id. */
export const byIds = ({ apps }: Pick<Needs, "apps">, ids: ReadonlyArray<bigint>) =>
  Effect.map(apps.messages(ids), (messages) => new Map(messages.map((message) => [message.id, entityOf(message)])))

const decode = Input.decoder(Schema.Struct({
  text: Input.orDigits(Input.Text),
  url: Input.maybe(Input.shortText(AppMessages.urlMax)),
  custom: Input.maybe(CustomInput.Custom),
  idempotency_key: Input.maybe(Input.orDigits(Schema.String))
}))

const textOf = (given: string): Result.Result<string, string> => {
  const text = given.trim()
  return text !== "" && TextLength.fits(text, AppMessages.textMax)
    ? Result.succeed(text)
    : Result.fail(`text must have 1 to ${AppMessages.textMax} characters`)
}

const urlOf = (given: string): Result.Result<string, string> => {
  const url = URL.parse(given)
  return (url?.protocol === "https:" || url?.protocol === "http:") && url.href.length <= AppMessages.urlMax
    ? Result.succeed(url.href)
    : Result.fail(`url must begin with https:// or http://, and have at most ${AppMessages.urlMax} bytes`)
}

const keyOf = (given: string): Result.Result<string, string> =>
  Apps.isExternalId(given) ? Result.succeed(given) : Result.fail(`idempotency_key ${Apps.externalIdRule}`)

const contentOf = Effect.fnUntraced(function*({ fields, headers }: Request) {
  const { custom, idempotency_key: key, text, url } = yield* decode(fields)
  const content = Result.all({
    text: textOf(text),
    url: url ? urlOf(url) : Result.succeed(null),
    custom: custom ? CustomFields.textOf(custom) : Result.succeed(null),
    // Without one, a key of our own still keeps a repeated statement from notifying twice.
    key: keyOf(key || String(headers["idempotency-key"] ?? "") || randomUUID())
  })
  return yield* Effect.mapError(Effect.fromResult(content), (reason) => invalid(`Validation failed: ${reason}`))
})

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  forServer(
    "POST",
    "/:external_id/notifications",
    {
      summary: `Notify an account of the app. The notification has the type \`${AppMessages.kind}\``,
      input: decode,
      fields: {
        ...idField,
        text: `Plain text of at most ${AppMessages.textMax} characters`,
        url: "The page that it leads to",
        custom: `Custom fields: a JSON object of at most ${CustomFields.bytesMax} bytes`,
        idempotency_key:
          "A later request with the same key for this account gets the first message, and notifies nobody"
      },
      headers: { "Idempotency-Key": "In place of `idempotency_key`" },
      answer: NotificationSchemas.AppMessage
    },
    Effect.fnUntraced(function*(request, app) {
      const content = yield* contentOf(request)
      const row = yield* accountIn(deps, request, app)
      if (Roles.of(row) !== "none") return yield* Effect.fail(notForStaff)
      const sent = yield* deps.apps.sendMessage({ ...content, app: app.id, account: row.id })
      return Answer.json(entityOf(yield* found(sent)))
    }),
    "write:notifications"
  )
]
