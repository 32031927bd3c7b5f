/** Lets people download their data. The app asks for a link, which a browser can open without a token. */
import type { AccountRow } from "@rookery/store/accounts/AccountStore"
import type { RateLimits } from "@rookery/store/admission/RateLimits"
import type { OAuthStore } from "@rookery/store/auth/OAuthStore"
import type { MediaStore } from "@rookery/store/media/MediaStore"
import type { NotificationPolicyStore } from "@rookery/store/notifications/NotificationPolicyStore"
import type { PostStore } from "@rookery/store/posts/PostStore"
import { Clock, Effect, Exit } from "effect"
import type { Deps } from "../../Deps.ts"
import { hostOf } from "../../http/Addresses.ts"
import * as Answer from "../../http/Answer.ts"
import { networkOf } from "../../http/ClientAddress.ts"
import { tooMany } from "../../http/Errors.ts"
import * as Output from "../../http/Output.ts"
import type { ReadAs } from "../../http/PublicApi.ts"
import {
  alsoFor,
  documented,
  type Handler,
  open,
  personal,
  type Request,
  type Route,
  route,
  withRateClass
} from "../../http/Route.ts"
import * as Scopes from "../auth/Scopes.ts"
import * as Secrets from "../auth/Secrets.ts"
import { html, page } from "../pages/Html.ts"
import { remainingAccount } from "../RouteSteps.ts"
import { contentsOf, type Sources } from "./DownloadContents.ts"
import { zipOf } from "./Zip.ts"

interface Needs extends Pick<Deps, "accounts" | "hydration" | "reader" | "settings"> {
  readonly notificationPolicies: Pick<NotificationPolicyStore["Service"], "presenceShown">
  readonly oauth: OAuthStore["Service"]
  readonly objects: { readonly get: (key: string) => ReturnType<MediaStore["Service"]["get"]> }
  readonly posts: PostStore["Service"]
  readonly rateLimits: RateLimits["Service"]
}

/** Links that a person can get in a day. */
const linksPerDay = 5
/** How long a link works, in milliseconds. A download that has begun may take longer. */
const linkMillis = 3_600_000
/** Downloads at the same time from one front. Each reads from the database without a pause. */
const downloadsMax = 4
/** Downloads of one account in a day. A link works more than once, since a download may break off. */
export const downloadsPerDay = 10
const postsPerPage = 100
const recordsPerPage = 100

export const downloadPath = "/archive/:key"

/** Returns the function that makes a link. */
export const makeLinks = (deps: Pick<Needs, "accounts" | "oauth" | "rateLimits" | "settings">) => {
  const links = deps.rateLimits.limiter({ name: "archives of an account", limit: linksPerDay, windowSeconds: 86_400 })
  return Effect.fnUntraced(function*(account: AccountRow["id"]) {
    yield* remainingAccount(deps, account)
    const usage = yield* links.take(String(account))
    if (!usage.isAllowed) return yield* Effect.fail(tooMany(usage.limit, usage.resetAt))
    const secret = Secrets.mintFor(account, deps.settings.secretPrefix)
    const expiresAt = (yield* Clock.currentTimeMillis) + linkMillis
    yield* deps.oauth.createKey({ keyHash: Secrets.digest(secret), account, purpose: "archive", expiresAt })
    return { path: downloadPath.replace(":key", secret), expiresAt }
  })
}

/** Creates the link. */
export const routes = (deps: Needs): ReadonlyArray<Route> => {
  const makeLink = makeLinks(deps)
  const create = personal("POST", "/api/x/account/archive", "read", (_, me) =>
    Effect.map(
      makeLink(me.id),
      ({ expiresAt, path }) =>
        Answer.json({ url: deps.settings.publicUrl + path, expires_at: new Date(expiresAt).toISOString() })
    ))
  return [
    documented(alsoFor("lockedOut")(create), {
      summary: "Get a link to download all my data, also while I am suspended or frozen. Five times a day",
      answer: Output.object({
        url: Output.about(Output.Url, "Of a ZIP file. It works without a token"),
        expires_at: Output.Time
      })
    })
  ]
}

/** Everything that the download of one person is made from. */
const sourcesOf = (deps: Needs, readAs: ReadAs, request: Request, row: AccountRow) =>
  Effect.gen(function*() {
    const { id, no, shard } = row
    const me = { id, no, shard, isDownloading: true } as const
    const { publicUrl, title } = deps.settings
    const run = Effect.runPromiseWith(yield* Effect.context<never>())
    const sources: Sources = {
      id: String(id),
      email: (yield* deps.accounts.credentials(row.username))?.email ?? null,
      title,
      host: hostOf(publicUrl),
      read: readAs(request, {
        tokenHash: "",
        appId: 0n,
        scopes: new Set(Scopes.all),
        account: me,
        suspended: false,
        isLimited: false
      }),
      posts: (before) =>
        run(Effect.gen(function*() {
          const ids = yield* deps.posts.ofAuthor(id, before, postsPerPage)
          if (ids.length === 0) return undefined
          const items = yield* deps.reader.visible(me, ids, "named", null)
          return { json: (yield* deps.reader.present(me, items)).toString("utf8"), last: ids.at(-1)! }
        })),
      records: (file, after) => run(deps.accounts.records(id, { file, after, limit: recordsPerPage })),
      showsPresence: yield* deps.notificationPolicies.presenceShown(id),
      profilePictures: [row.avatar, row.header].filter((key) => key !== null),
      picture: (key) => run(Effect.map(deps.objects.get(key), (found) => found?.bytes))
    }
    return sources
  })

const problem = (deps: Needs, status: number, title: string, text: string): Answer.Answer =>
  page({ title: `${title} · ${deps.settings.title}`, status, body: html`<h1>${title}</h1><p>${text}</p>` })

/** Why a download does not begin. */
type Refusal = "busy" | { readonly limit: number; readonly resetAt: number }

/** Returns the function that sends a download. Routes that share it share its limits. */
export const makeSender = (deps: Needs) => {
  const allowed = deps.rateLimits.limiter({
    name: "downloads of an account",
    limit: downloadsPerDay,
    windowSeconds: 86_400
  })
  /**
   * The network of each download, by account. A network gets half of the places, or one client could hold all of them
   * for hours.
   */
  const active = new Map<bigint, string>()

  const download = Effect.fnUntraced(function*(request: Request, id: AccountRow["id"], readAs: ReadAs) {
    const row = yield* remainingAccount(deps, id)
    const sources = yield* sourcesOf(deps, readAs, request, row)
    const log = Effect.runForkWith(yield* Effect.context<never>())
    const bytes = zipOf(
      contentsOf(sources),
      (error) => void log(Effect.logWarning("a download of somebody's data broke off", error))
    )
    const name = `${row.username}-${new Date().toISOString().slice(0, 10)}.zip`
    return {
      status: 200,
      body: "",
      type: "application/zip",
      stream: { size: undefined, bytes },
      headers: ["content-disposition", `attachment; filename="${name}"`]
    }
  })

  return Effect.fnUntraced(function*(
    request: Request,
    id: AccountRow["id"],
    readAs: ReadAs,
    refuse: (why: Refusal) => ReturnType<Handler>
  ) {
    const network = networkOf(request.address())
    if (
      active.has(id) || active.size >= downloadsMax ||
      [...active.values()].filter((other) => other === network).length >= downloadsMax / 2
    ) return yield* refuse("busy")
    // Take the place before anything waits, so that simultaneous requests do not all pass the check.
    return yield* Effect.acquireUseRelease(
      Effect.sync(() => active.set(id, network)),
      Effect.fnUntraced(function*() {
        const usage = request.method === "GET" ? yield* allowed.take(String(id)) : undefined
        const answer: Answer.Answer = usage?.isAllowed === false
          ? yield* refuse(usage)
          : yield* download(request, id, readAs)
        return answer
      }),
      (_, exit) =>
        Effect.sync(() => {
          if (Exit.isSuccess(exit) && exit.value.stream !== undefined) {
            exit.value.stream.bytes.once("close", () => active.delete(id))
          } else active.delete(id)
        })
    )
  })
}

export type Sender = ReturnType<typeof makeSender>

const refusalPage = (deps: Needs, why: Refusal): Answer.Answer =>
  why === "busy"
    ? problem(
      deps,
      503,
      "One moment",
      "The server is busy with other downloads, or with an earlier one of yours. Reload this page in a few minutes."
    )
    : problem(
      deps,
      429,
      "Too many downloads",
      `You can download your data ${downloadsPerDay} times a day. Try again tomorrow.`
    )

/** Sends the download of a link. `readAs` reads the API for a person. */
export const downloads = (deps: Needs, readAs: ReadAs, send: Sender = makeSender(deps)): ReadonlyArray<Route> => {
  const download = route("GET", downloadPath, open, (request) =>
    Effect.gen(function*() {
      const id = yield* deps.oauth.keyOwner(Secrets.digest(request.params[0]!), "archive")
      return id === undefined
        ? problem(deps, 410, "This link does not work any more", "Get a new one in the settings of your account.")
        : yield* send(request, id, readAs, (why) => Effect.succeed(refusalPage(deps, why)))
    }))
  return [
    documented(withRateClass("file", download), {
      summary: "All data of an account. The link comes from `POST /api/x/account/archive`",
      answer: [Output.file("application/zip"), Output.problemPage]
    })
  ]
}
