/** Tests that a remote post is as complete as a local one, for people who follow nobody. */
import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import { WebSocket } from "ws"
import * as People from "./People.ts"
import { cut, heal, metric, runnerOf, twoDatacenters } from "./TwoDatacenters.ts"

const { at, soon, until } = People

const startMillis = 200_000

const ids = (statuses: ReadonlyArray<People.Status>) => statuses.map((status) => status.id)

const timeline = (reader: People.Person, path: string) =>
  at(reader).api<ReadonlyArray<People.Status>>(`/timelines/${path}`)

const shows = (reader: People.Person, path: string, expected: ReadonlyArray<string>) =>
  until(
    `${path} shows ${expected.join(", ")}`,
    timeline(reader, path),
    (list) => String(ids(list)) === String(expected)
  )

const found = (reader: People.Person, text: string) =>
  Effect.flatMap(
    People.call(`${reader.frontsUrl}/api/v2/search?type=statuses&q=${encodeURIComponent(text)}`, {
      token: reader.token
    }),
    ({ json, status }) =>
      status === 200
        ? Effect.succeed(ids((json as { readonly statuses: ReadonlyArray<People.Status> }).statuses))
        : Effect.fail(new Error(`${status}`))
  )

const finds = (reader: People.Person, text: string, expected: ReadonlyArray<string>) =>
  until(`${text} finds ${expected.join(", ")}`, found(reader, text), (list) => String(list) === String(expected))

interface Version {
  readonly content: string
  readonly media_attachments: ReadonlyArray<People.Picture>
}

interface Poll {
  readonly voted: boolean
  readonly voters_count: number
  readonly own_votes: ReadonlyArray<number>
  readonly options: ReadonlyArray<{ readonly title: string; readonly votes_count: number }>
}

interface Quoting {
  readonly quote: {
    readonly state: string
    readonly quoted_status: {
      readonly quotes_count: number
      readonly quote_approval: { readonly current_user: string }
    } | null
  }
}

const history = (reader: People.Person, id: string) =>
  Effect.map(
    People.call(`${reader.frontsUrl}/api/v1/statuses/${id}/history`, { token: reader.token }),
    ({ json, status }) => ({ status, versions: json as ReadonlyArray<Version> })
  )

const bytesAt = (url: string) =>
  Effect.tryPromise(async () => {
    const response = await fetch(url)
    if (response.status !== 200) throw new Error(`${url}: ${response.status}`)
    return Buffer.from(await response.arrayBuffer())
  })

/** Returns the events of a stream, such as `update 123`. */
const stream = (reader: People.Person, path: string) =>
  Effect.acquireRelease(
    Effect.callback<{ readonly socket: WebSocket; readonly events: Array<string> }, Error>((resume) => {
      const socket = new WebSocket(`${reader.frontsUrl.replace("http", "ws")}/api/v1/streaming?${path}`, {
        headers: { authorization: `Bearer ${reader.token}` }
      })
      const events: Array<string> = []
      socket.on("message", (data) => {
        const { event, payload }: { event: string; payload: string } = JSON.parse(String(data))
        if (event === "notifications_changed") return
        const id: string = event === "delete" ? payload : JSON.parse(payload).id
        events.push(`${event} ${id}`)
      })
      socket.on("error", (error) => resume(Effect.fail(error)))
      socket.on("open", () => resume(Effect.succeed({ socket, events })))
    }),
    ({ socket }) => Effect.sync(() => socket.terminate())
  )

const hears = (what: string, events: ReadonlyArray<string>, expected: string) =>
  until(`${what} receives ${expected}`, Effect.sync(() => events), (list) => list.includes(expected))

describe("a post of another datacenter", () => {
  it.live(
    "has pictures, hashtags, edit history and search results, and none of them after its deletion",
    () =>
      Effect.scoped(Effect.gen(function*() {
        // As after an upgrade. `sparse.release.test.ts` has the other default.
        const datacenters = yield* twoDatacenters({ REMOTE_POST_DAYS: "0" })
        const [east, west] = [datacenters.datacenter("east"), datacenters.datacenter("west")]
        const ann = yield* soon("sign-up in the east", People.signUp(east.frontsUrl, "ann"))
        const bob = yield* soon("sign-up in the west", People.signUp(west.frontsUrl, "bob"))
        const tagged = yield* stream(bob, "stream=hashtag&tag=rook")
        const open = yield* stream(bob, "stream=public")
        const local = yield* stream(bob, "stream=public:local")
        const list = yield* at(bob).api<{ readonly id: string }>("/lists", { body: { title: "the east" } })
        yield* soon(
          "the west knows her",
          at(bob).api(`/lists/${list.id}/accounts`, { body: { account_ids: [ann.id] } })
        )
        const listed = yield* stream(bob, `stream=list&list=${list.id}`)

        // The avatar and the post's picture load through the fronts of the west.
        const { avatar } = yield* People.setAvatar(ann)
        const media = yield* People.upload(ann, "a rook")
        const post = yield* at(ann).post("the #rook over the ocean", { media_ids: [media.id] })
        const near = yield* at(bob).post("the #rook of the west")
        yield* shows(bob, "tag/rook", [near.id, post.id])
        const [, shown] = yield* timeline(bob, "tag/rook")
        assert.deepStrictEqual(
          { ...shown!.media_attachments[0], url: "", preview_url: "" },
          { ...media, url: "", preview_url: "" }
        )
        const { url } = shown!.media_attachments[0]!
        assert.notStrictEqual(new URL(url).origin, new URL(media.url).origin)
        assert.deepStrictEqual(yield* bytesAt(url), yield* bytesAt(media.url))
        const theirs = yield* until(
          "the west knows her picture",
          at(bob).api<{ readonly avatar: string }>(`/accounts/${ann.id}`),
          (account) => new URL(account.avatar).pathname === new URL(avatar).pathname
        )
        assert.deepStrictEqual(yield* bytesAt(theirs.avatar), yield* bytesAt(avatar))

        // Timelines and streams distinguish local and remote posts.
        yield* shows(bob, "public", [near.id, post.id])
        yield* shows(bob, "public?local=true", [near.id])
        yield* shows(bob, "public?remote=true", [post.id])
        yield* shows(bob, "tag/rook?local=true", [near.id])
        yield* shows(bob, "public?only_media=true", [post.id])
        yield* shows(bob, `list/${list.id}`, [post.id])
        yield* hears("the list", listed.events, `update ${post.id}`)
        yield* hears("the tag", tagged.events, `update ${post.id}`)
        yield* hears("the public timeline", open.events, `update ${post.id}`)
        yield* hears("the local timeline", local.events, `update ${near.id}`)
        assert.notInclude(local.events, `update ${post.id}`)

        // Search finds the words of the current text.
        yield* finds(bob, "ocean", [post.id])
        yield* at(ann).api(`/statuses/${post.id}`, {
          method: "PUT",
          body: { status: "the #crow over the sea", media_ids: [] }
        })
        yield* finds(bob, "sea", [post.id])
        yield* finds(bob, "ocean", [])
        yield* hears("the list", listed.events, `status.update ${post.id}`)
        yield* shows(bob, "tag/crow", [post.id])
        yield* shows(bob, "tag/rook", [near.id])
        const { versions } = yield* history(bob, post.id)
        assert.deepStrictEqual(versions.map(({ content }) => /ocean|sea/.exec(content)?.[0]), ["ocean", "sea"])
        assert.deepStrictEqual(versions.map(({ media_attachments: [picture] }) => picture?.description), [
          "a rook",
          undefined
        ])

        // The owner counts the votes in a poll, and everybody sees the same totals.
        const asked = yield* at(ann).post("east or west?", { poll: { options: ["east", "west"], expires_in: 3_600 } })
        const pollFor = (reader: People.Person) => at(reader).api<Poll>(`/polls/${asked.id}`)
        yield* until("the west has the poll", pollFor(bob), (poll) => poll.options.length === 2)
        const voted = yield* at(bob).api<Poll>(`/polls/${asked.id}/votes`, { method: "POST", body: { choices: [1] } })
        assert.deepInclude(voted, { voted: true, own_votes: [1], voters_count: 1 })
        const again = yield* People.call(`${bob.frontsUrl}/api/v1/polls/${asked.id}/votes`, {
          token: bob.token,
          body: { choices: [0] }
        })
        assert.strictEqual(again.status, 422)
        for (const reader of [ann, bob]) {
          const poll = yield* until("the vote counts", pollFor(reader), ({ voters_count: voters }) => voters === 1)
          assert.deepStrictEqual(poll.options, [{ title: "east", votes_count: 0 }, { title: "west", votes_count: 1 }])
        }
        yield* at(ann).remove(asked.id)

        // A quote is counted, notified and revoked across datacenters.
        const quoting = yield* at(bob).post("look", { quoted_status_id: post.id })
        const quoteFor = (reader: People.Person) =>
          Effect.map(at(reader).api<Quoting>(`/statuses/${quoting.id}`), ({ quote }) => quote)
        const notified = (reader: People.Person, type: string) =>
          until(
            type,
            at(reader).api<ReadonlyArray<unknown>>(`/notifications?types[]=${type}`),
            (all) => all.length === 1
          )
        yield* until("the east counts it", quoteFor(ann), (quote) => quote.quoted_status?.quotes_count === 1)
        yield* notified(ann, "quote")
        yield* at(ann).api(`/statuses/${post.id}`, {
          method: "PUT",
          body: { sensitive: true, quote_approval_policy: "nobody" }
        })
        yield* notified(bob, "quoted_update")
        yield* until(
          "the west has the policy",
          quoteFor(bob),
          (quote) => quote.quoted_status?.quote_approval.current_user === "denied"
        )
        yield* at(ann).api(`/statuses/${post.id}/quotes/${quoting.id}/revoke`, { method: "POST" })
        for (const reader of [ann, bob]) {
          yield* until("it is revoked", quoteFor(reader), ({ state }) => state === "revoked")
        }

        // A quote with a mention notifies once.
        const quotable = yield* at(ann).post("quote me")
        const both = yield* at(bob).post(`@${ann.name} look`, { quoted_status_id: quotable.id })
        yield* until(
          "its row has arrived",
          at(ann).api<{ quotes_count: number }>(`/statuses/${quotable.id}`),
          (status) => status.quotes_count === 1
        )
        const about = Effect.map(
          at(ann).api<ReadonlyArray<{ type: string; status: { id: string } | null }>>("/notifications"),
          (all) => all.filter(({ status }) => status?.id === both.id).map(({ type }) => type)
        )
        assert.deepStrictEqual(yield* until("it notifies", about, (types) => types.includes("mention")), ["mention"])
        yield* at(bob).remove(both.id)

        // A reply notifies without the name, also after an edit has removed it.
        const replying = { in_reply_to_id: quotable.id }
        const named = yield* at(bob).post(`@${ann.name} one`, replying)
        const replies = (count: number) =>
          until(
            `${count} replies notify`,
            at(ann).api("/notifications?types[]=mention"),
            (all) => all.length === count
          )
        yield* replies(1)
        yield* at(bob).api(`/statuses/${named.id}`, { method: "PUT", body: { status: "one" } })
        const plain = yield* at(bob).post("two", replying)
        yield* until(
          "the east has the edit",
          at(ann).api(`/statuses/${named.id}`),
          ({ edited_at }) => edited_at !== null
        )
        yield* replies(2)
        for (const { id } of [named, plain]) yield* at(bob).remove(id)
        yield* at(ann).remove(quotable.id)

        // While the link is cut, local data is available, and other requests get status 503.
        yield* cut(datacenters)
        yield* until("the history is unavailable", history(bob, post.id), ({ status }) => status === 503)
        yield* heal(datacenters)
        yield* until("the history is back", history(bob, post.id), ({ status }) => status === 200)

        // Repair finds an announcement that got lost, together with its hashtags.
        const sentChanges = metric(runnerOf(east), 'rookery_gossip_shipped_total{to="all"}')
        yield* west.stopNats
        const before = yield* sentChanges
        const lost = yield* at(ann).post("#lost at sea")
        yield* until("the east's stream has it", sentChanges, (facts) => facts >= before + 2)
        yield* east.stopNats
        yield* east.wipeNats
        yield* east.startNats
        yield* west.startNats
        yield* shows(bob, "tag/lost", [lost.id])
        yield* finds(bob, "sea", [lost.id, post.id])

        // These streams may have missed events while NATS was down, so the front closes them (I9).
        for (const { socket } of [listed, open]) {
          yield* until("the stream is closed", Effect.sync(() => socket.readyState), (is) => is === WebSocket.CLOSED)
        }
        const { listedAgain, openAgain } = yield* soon(
          "new streams receive an edit",
          Effect.gen(function*() {
            const listedAgain = yield* stream(bob, `stream=list&list=${list.id}`)
            const openAgain = yield* stream(bob, "stream=public")
            yield* at(ann).edit(lost.id, `#lost at sea ${Date.now()}`)
            const heard = Effect.sync(() => [listedAgain.events, openAgain.events])
            yield* until(
              "the edit",
              heard,
              (all) => all.every((events) => events.includes(`status.update ${lost.id}`)),
              10
            )
            return { listedAgain, openAgain }
          })
        )

        // The deletion.
        yield* at(ann).remove(post.id)
        yield* shows(bob, "tag/crow", [])
        yield* finds(bob, "sea", [lost.id])
        yield* shows(bob, `list/${list.id}`, [lost.id])
        yield* hears("the list", listedAgain.events, `delete ${post.id}`)
        yield* hears("the public timeline", openAgain.events, `delete ${post.id}`)
        assert.strictEqual((yield* history(bob, post.id)).status, 404)
      })),
    startMillis
  )
})
