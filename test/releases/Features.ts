/** Stores what each later release added, and reads it back. To cover a feature, add an entry to `features`. */
import { assert, vi } from "@effect/vitest"
import { Effect } from "effect"
import { createHash } from "node:crypto"
import { png, twoColours } from "../cluster/Pictures.ts"
import { callOn, signUpOn } from "./Community.ts"
import { allScopes, makeOwner, signedToken } from "./Credentials.ts"
import type { Receiver } from "./Receiver.ts"
import { isAtLeast, type Version } from "./Releases.ts"

/** Sends "METHOD path", where the path begins after `/api/`. */
// oxlint-disable-next-line typescript/no-explicit-any -- an answer of any release
type Send = (token: string, request: string, body?: object) => Promise<any>

interface Server {
  readonly send: Send
  /** Returns the checksum of a file, by the URL that an answer has for it. */
  readonly download: (fileUrl: string) => Promise<string>
}

/** Asks the release, and later today's code. Both must give the same answer. */
export type Probe = (server: Server) => Promise<unknown>

interface Context extends Server {
  /** Tokens. These people have nothing to do with those of `Community.ts`. */
  readonly ivy: string
  readonly joe: string
  readonly owner: string
  readonly receiver: Receiver
  /** Returns the token of one more member. */
  readonly signUp: (name: string) => Promise<string>
  readonly upload: (
    token: string,
    path: string,
    form: Record<string, string | Blob>,
    method?: string
  ) => ReturnType<Send>
}

const get = (token: string, ...paths: ReadonlyArray<string>): Array<Probe> =>
  paths.map((path) => ({ send }) => send(token, `GET ${path}`))

/** A second of silence as MP3, which needs no conversion: frames of 417 bytes at 128 kbit/s and 44.1 kHz. */
const silence = new Blob(
  Array.from({ length: 40 }, () => Uint8Array.from({ ...[0xff, 0xfb, 0x90, 0xc4], length: 417 }))
)

const features: Record<string, { since: Version; store: (context: Context) => Promise<ReadonlyArray<Probe>> }> = {
  "polls, lists, filters and scheduled posts": {
    since: "0.2",
    store: async ({ ivy, joe, send }) => {
      const draft = { status: "Tea?", poll: { options: ["yes", "no"], expires_in: 3_600 } }
      const { account, poll } = await send(ivy, "POST v1/statuses", draft)
      await send(joe, `POST v1/polls/${poll.id}/votes`, { choices: [1] })
      await send(joe, `POST v1/accounts/${account.id}/follow`)
      const list = await send(joe, "POST v1/lists", { title: "Near" })
      await send(joe, `POST v1/lists/${list.id}/accounts`, { account_ids: [account.id] })
      const keywords_attributes = [{ keyword: "crow" }]
      await send(joe, "POST v2/filters", { title: "Crows", context: ["home"], keywords_attributes })
      await send(joe, "POST v1/statuses", { status: "Later", scheduled_at: "2099-01-01T00:00:00Z" })
      return get(joe, `v1/polls/${poll.id}`, `v1/lists/${list.id}/accounts`, "v2/filters", "v1/scheduled_statuses")
    }
  },
  "quotes and the controls of For you": {
    since: "0.3",
    store: async ({ ivy, joe, send }) => {
      const { id } = await send(ivy, "POST v1/statuses", { status: "Quote me" })
      const quote = await send(joe, "POST v1/statuses", { status: "Look", quoted_status_id: id })
      await send(joe, "PUT x/timelines/for-you/controls", { strangers: 20, languages: ["de"] })
      return get(joe, `v1/statuses/${quote.id}`, "x/timelines/for-you/controls")
    }
  },
  "rules, documents, announcements, emoji and invitations": {
    since: "0.3",
    store: async ({ owner, send, upload }) => {
      await send(owner, "POST x/admin/rules", { text: "Be kind" })
      await send(owner, "POST x/admin/documents/about", { text: "Rooks are *social*." })
      await send(owner, "POST x/admin/announcements", { text: "Tea at five" })
      await send(owner, "POST x/invitations", { max_uses: 2 })
      const emoji = await upload(owner, "x/admin/emoji", { shortcode: "rook", image: new Blob([png]) })
      const lists = ["rules", "documents/about", "announcements", "emoji"].map((name) => `x/admin/${name}`)
      return [...get(owner, ...lists, "x/invitations"), ({ download }) => download(emoji.url)]
    }
  },
  "audio, which gives the backup format 2": {
    since: "0.3",
    store: async ({ ivy, send, upload }) => {
      const { id } = await upload(ivy, "v1/media", { file: silence })
      const post = await send(ivy, "POST v1/statuses", { status: "Listen", media_ids: [id] })
      return [...get(ivy, `v1/statuses/${post.id}`), ({ download }) => download(post.media_attachments[0].url)]
    }
  },
  groups: {
    since: "0.4",
    store: async ({ ivy, joe, owner, send }) => {
      const probes: Array<Probe> = []
      for (const visibility of ["public", "private"]) {
        const group = { username: `${visibility}_club`, visibility, joining: "open", rules: "No engines" }
        const { id } = await send(ivy, "POST x/groups", group)
        const path = `x/groups/${id}`
        await send(joe, `POST ${path}/join`)
        const post = await send(joe, "POST v1/statuses", { status: "e4", group_id: id })
        await send(ivy, `PUT ${path}/members/${post.account.id}`, { role: "moderator" })
        await send(ivy, `PUT ${path}/pins/${post.id}`)
        probes.push(...get(joe, path, `${path}/members`, `${path}/timeline`, `${path}/timeline?pinned=true`))
        if (visibility === "public") continue
        // The status with which an outsider is refused.
        probes.push(({ send }) => send(owner, `GET v1/statuses/${post.id}`).then(assert.fail, (error) => error.actual))
      }
      return probes
    }
  },
  "apps, their keys, and custom fields": {
    since: "0.4",
    store: async ({ owner, send }) => {
      const { id } = await send(owner, "POST x/admin/apps", { name: "Recipes" })
      const { secret } = await send(owner, `POST x/admin/apps/${id}/keys`, { kind: "server" })
      const signed = await signedToken(await send(owner, `POST x/admin/apps/${id}/keys`, { kind: "signing" }), "guest")
      await send(secret, "POST x/app/accounts", { external_id: "42", username: "cook" })
      const draft = { status: "Soup", custom: { minutes: 40 }, external_id: "recipe/17" }
      return [
        ...get(owner, "x/admin/apps"),
        ...get(secret, "x/app/accounts/42"),
        ...get(signed, "v1/accounts/verify_credentials"),
        // Only the first request creates the post.
        ({ send }) => send(`${secret}:42`, "POST v1/statuses", draft)
      ]
    }
  },
  webhooks: {
    since: "0.4",
    store: async ({ owner, receiver, send }) => {
      const hook = { url: receiver.url, events: ["status.created"] }
      const { id, secret } = await send(owner, "POST x/admin/webhooks", hook)
      // This event needs a trigger that exists only while a hook wants it.
      const delivers: Probe = async ({ send }) => {
        const post = await send(owner, "POST v1/statuses", { status: "Hook me" })
        const isNext = async () => JSON.parse(await receiver.take("status.created", secret)).data.id === post.id
        return vi.waitUntil(isNext, { timeout: 60_000, interval: 1 })
      }
      return [...get(owner, `x/admin/webhooks/${id}`), delivers]
    }
  },
  "formatting, files and reactions": {
    since: "0.5",
    store: async ({ ivy, joe, send, upload }) => {
      const file = await upload(ivy, "v2/media", { file: new File(["Page 1"], "notes.txt") })
      const draft = { status: "**Read** this", content_type: "text/markdown", media_ids: [file.id] }
      const { id, media_attachments } = await send(ivy, "POST v1/statuses", draft)
      await send(joe, `PUT x/statuses/${id}/reaction`, { emoji: "🎉" })
      return [
        ...get(joe, `v1/statuses/${id}`, `x/statuses/${id}/reacted_by?emoji=🎉`),
        ({ download }) => download(media_attachments[0].url)
      ]
    }
  },
  "reply rules, locks and join links": {
    since: "0.5",
    store: async ({ ivy, joe, owner, send }) => {
      const group = await send(ivy, "POST x/groups", { username: "hedgers", visibility: "public", joining: "open" })
      const path = `x/groups/${group.id}`
      await send(ivy, `POST ${path}/link`)
      await send(joe, `POST ${path}/join`)
      const { id } = await send(ivy, "POST v1/statuses", { status: "Which hedge?", group_id: group.id })
      const reply = await send(joe, "POST v1/statuses", { status: "None", in_reply_to_id: id })
      await send(ivy, `PUT x/statuses/${reply.id}/hidden`)
      await send(ivy, `PUT ${path}/locks/${id}`)
      const limited = await send(ivy, "POST v1/statuses", { status: "Hush", reply_policy: "mentioned" })
      return [
        ...get(ivy, `${path}/link`),
        ...get(joe, `v1/statuses/${id}`, `v1/statuses/${limited.id}`),
        ...get(owner, `v1/statuses/${id}/context`)
      ]
    }
  },
  "feeds, activities, and custom fields of accounts": {
    since: "0.5",
    store: async ({ owner, send }) => {
      const { id } = await send(owner, "POST x/admin/apps", { name: "Shop" })
      const { secret } = await send(owner, `POST x/admin/apps/${id}/keys`, { kind: "server" })
      await send(secret, "POST x/app/accounts", { external_id: "7", username: "seller" })
      await send(secret, "PATCH x/app/accounts/7/custom", { custom: { stall: 4 } })
      const seller = `${secret}:7`
      await send(seller, "POST x/feeds/shop:1/follow")
      await send(seller, "POST v1/statuses", { custom: { kilos: 2 }, activity_type: "offer", feeds: ["shop:1"] })
      return get(seller, "x/followed_feeds", "x/feeds/shop:1/statuses?activity_type=offer")
    }
  },
  "important posts, and threads of groups": {
    since: "0.6",
    store: async ({ ivy, joe, owner, send }) => {
      const group = await send(ivy, "POST x/groups", { username: "parents", visibility: "public", joining: "open" })
      const path = `x/groups/${group.id}`
      for (const member of [joe, owner]) await send(member, `POST ${path}/join`)
      const status = "# Monday\n\n| class | room |\n|---|---|\n| 5b | 12 |"
      const { id } = await send(ivy, "POST v1/statuses", { status, content_type: "text/markdown", group_id: group.id })
      await send(joe, "POST v1/statuses", { status: "All day?", in_reply_to_id: id })
      await send(ivy, `PUT ${path}/important/${id}`)
      await send(joe, `POST ${path}/important/${id}/acknowledge`)
      return [...get(owner, `${path}/important`, `${path}/threads`), ...get(ivy, `${path}/important/${id}/waiting`)]
    }
  },
  "personal invitations": {
    since: "0.6",
    store: async ({ owner, send }) => {
      await send(owner, "POST x/groups", { username: "choir", visibility: "private" })
      const people = [{ email: "gus@example.org", name: "Gus Birk", groups: "@choir" }]
      await send(owner, "POST x/admin/personal_invitations", { people })
      return get(owner, "x/admin/personal_invitations")
    }
  },
  "the quota, and the sizes of uploads": {
    since: "0.6",
    store: async ({ owner, send }) => {
      await send(owner, "PATCH x/admin/settings", { quota_megabytes: 50 })
      return [
        async ({ send }) => (await send(owner, "GET x/admin/settings")).quota_megabytes,
        async ({ send }) => (await send(owner, "GET x/admin/storage")).accounts
      ]
    }
  },
  "top replies, and the stems of words": {
    since: "0.7",
    store: async ({ ivy, joe, owner, send }) => {
      const { id } = await send(ivy, "POST v1/statuses", { status: "Trees for gardens?", language: "en" })
      await send(joe, "POST v1/statuses", { status: "Oak", in_reply_to_id: id })
      const liked = await send(joe, "POST v1/statuses", { status: "Elm", in_reply_to_id: id })
      await send(owner, `POST v1/statuses/${liked.id}/favourite`)
      const top = `v1/statuses/${id}/context?order=top`
      const search = "v2/search?type=statuses&q=gardening&word_forms=true"
      const isIndexed = async () =>
        (await send(ivy, `GET ${top}`)).descendants[0]?.id === liked.id &&
        (await send(ivy, `GET ${search}`)).statuses.length > 0
      await vi.waitUntil(isIndexed, { timeout: 60_000 })
      return get(ivy, top, search)
    }
  },
  "exclusive invitations": {
    since: "0.7",
    store: async ({ joe, owner, send }) => {
      await send(owner, "POST x/groups", { username: "quartet", visibility: "private" })
      const list = { people: [{ email: "lea@example.org", name: "Lea", groups: "@quartet" }], exclusive: true }
      const { people } = await send(owner, "POST x/admin/personal_invitations", list)
      const path = `x/join/${people[0].invitation.url.split("/").at(-1)}`
      const refusal: Probe = ({ send }) => send(joe, `POST ${path}`).then(assert.fail, (error) => error.actual)
      return [...get(joe, `${path}/invitee`), refusal]
    }
  },
  "safety mode, a held message, a batch and a hold on sign-ups": {
    since: "0.8",
    store: async ({ joe, owner, send, signUp }) => {
      const sue = await signUp("sue")
      await send(sue, "PUT x/safety_mode", { duration: "week" })
      await send(joe, "POST v1/statuses", { status: "@sue Hello", visibility: "direct" })
      const { id } = await send(sue, "GET v1/accounts/verify_credentials")
      const batch = await send(owner, "POST x/admin/batches", { action: "approve", account_ids: [id] })
      await send(owner, "PUT x/admin/sign_up_hold", { hours: 6 })
      return [
        ...get(sue, "x/safety_mode", "v1/notifications/requests"),
        async ({ send }) => (await send(owner, `GET x/admin/batches/${batch.id}`)).action,
        async ({ send }) => (await send(owner, "GET v2/instance")).registrations.approval_required
      ]
    }
  },
  "a held message whose notification was cleared, vouching, and an invisible separator of words": {
    since: "0.9",
    store: async ({ ivy, joe, owner, send }) => {
      await send(ivy, "PUT v1/notifications/policy", { filter_not_following: true })
      const { account } = await send(joe, "POST v1/statuses", { status: "@ivy Psst", visibility: "direct" })
      await send(joe, "POST v1/statuses", { status: "Moss\u200bfern" })
      const [requests, search] = ["x/conversations/requests", "v2/search?type=statuses&q=fern"]
      const isStored = async () =>
        (await send(ivy, `GET ${requests}`)).length > 0 && (await send(joe, `GET ${search}`)).statuses.length > 0
      await vi.waitUntil(isStored, { timeout: 60_000 })
      await send(ivy, "POST v1/notifications/clear")
      const batch = await send(owner, "POST x/admin/batches", { action: "vouch", account_ids: [account.id] })
      return [
        ...get(ivy, requests, "v1/notifications/policy"),
        ...get(joe, search),
        async ({ send }) => (await send(owner, `GET x/admin/batches/${batch.id}`)).action
      ]
    }
  },
  "a cropped avatar, and an unread conversation": {
    since: "0.10",
    store: async ({ joe, owner, send, upload }) => {
      const form = { avatar: new Blob([await twoColours()]), avatar_crop: "0,0,0.5,1" }
      const { id } = await upload(owner, "v1/accounts/update_credentials", form, "PATCH")
      await send(joe, `POST v1/accounts/${id}/follow`)
      await send(owner, "POST v1/statuses", { status: "@joe Hello", visibility: "direct" })
      const unread = "v1/conversations?only_unread=true"
      await vi.waitUntil(async () => (await send(joe, `GET ${unread}`)).length > 0, { timeout: 60_000 })
      const avatar: Probe = async ({ download, send }) => download((await send(joe, `GET v1/accounts/${id}`)).avatar)
      return [avatar, ...get(joe, unread)]
    }
  },
  "a former username, and presence": {
    since: "0.11",
    store: async ({ ivy, joe, owner, send }) => {
      const { id } = await send(joe, "GET v1/accounts/verify_credentials")
      await send(owner, `POST x/admin/accounts/${id}/rename`, { username: "joseph" })
      await send(joe, "PUT x/presence", { visible: true })
      await send(ivy, "PUT x/presence", { visible: false })
      return [...get(joe, "v1/accounts/lookup?acct=joe", "x/presence"), ...get(ivy, "x/presence")]
    }
  },
  "an app's suspension, and a post that the staff has deleted": {
    since: "0.11",
    store: async ({ joe, owner, send }) => {
      const app = await send(owner, "POST x/admin/apps", { name: "Forum" })
      const key = { kind: "server", scopes: "read write moderate" }
      const { secret } = await send(owner, `POST x/admin/apps/${app.id}/keys`, key)
      await send(secret, "POST x/app/accounts", { external_id: "9", username: "troll" })
      await send(secret, "POST x/app/accounts/9/suspension", { text: "Spam" })
      const { id } = await send(joe, "POST v1/statuses", { status: "Buy now" })
      await send(owner, `DELETE x/admin/posts/${id}`)
      const told = "v1/notifications?types[]=moderation_warning"
      await vi.waitUntil(async () => (await send(joe, `GET ${told}`)).length > 0, { timeout: 60_000 })
      return [...get(secret, "x/app/accounts/9/suspension"), ...get(joe, "x/sanctions", told)]
    }
  }
}

const serverAt = (url: string): Server => ({
  send: (token, request, body) => {
    const [method, path] = request.split(" ") as [string, string]
    return callOn(url)(token, method, `/api/${path}`, body)
  },
  download: async (fileUrl) => {
    const response = await fetch(url + new URL(fileUrl).pathname)
    assert.strictEqual(response.status, 200, fileUrl)
    return createHash("sha256").update(await response.bytes()).digest("hex")
  }
})

export type Probes = Readonly<Record<string, ReadonlyArray<Probe>>>

/** Stores all that the release can. From 0.3 on, the server gets the owner `olga`. */
export const fill = (version: Version, url: string, databaseUrl: string, receiver: Receiver) =>
  Effect.promise(async (): Promise<Probes> => {
    const known = Object.entries(features).filter(([, { since }]) => isAtLeast(version, since))
    if (known.length === 0) return {}
    const hasOwner = isAtLeast(version, "0.3")
    const signUp = await signUpOn(url, hasOwner ? allScopes : "read write follow")
    const [ivy, joe, owner] = [await signUp("ivy"), await signUp("joe"), await signUp("olga")]
    if (hasOwner) await makeOwner(databaseUrl, "olga")
    const upload: Context["upload"] = async (token, path, form, method) => {
      const body = new FormData()
      for (const [name, value] of Object.entries(form)) body.set(name, value)
      const headers = { authorization: `Bearer ${token}` }
      const response = await fetch(`${url}/api/${path}`, { method: method ?? "POST", body, headers })
      assert.strictEqual(response.status, 200, await response.clone().text())
      return response.json()
    }
    const context = { ...serverAt(url), ivy, joe, owner, receiver, signUp, upload }
    const probes: Record<string, ReadonlyArray<Probe>> = {}
    for (const [name, feature] of known) probes[name] = await feature.store(context)
    return probes
  })

/** Counters follow in the background. The others depend on the version, as in `Community.ts`. */
const isLeftOut = (key: string): boolean =>
  key.endsWith("_count") && !key.startsWith("vote") || key.startsWith("avatar") || key.startsWith("header") ||
  ["last_status_at", "quote_approval", "role", "roles"].includes(key)

/** Returns the answers by feature. */
export const read = (url: string, probes: Probes) =>
  Effect.promise(async () => {
    const answers: Record<string, Array<unknown>> = {}
    for (const [name, some] of Object.entries(probes)) {
      answers[name] = []
      for (const probe of some) {
        const text = JSON.stringify(await probe(serverAt(url)), (key, value) => isLeftOut(key) ? undefined : value)
        assert.notInclude(["[]", "{}"], text, name)
        answers[name].push(JSON.parse(text))
      }
    }
    return answers
  })

/** 0.11 shows a mention of the renamed `joe` with his former name. */
export const withCurrentNames = (version: Version, shown: object): object =>
  version === "0.11" ? JSON.parse(JSON.stringify(shown).replaceAll(/\bjoe\b/g, "joseph")) : shown
