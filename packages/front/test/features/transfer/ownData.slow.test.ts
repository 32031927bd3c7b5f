/** Tests what a person takes with them, and what remains when they leave. */
import { assert, describe, it } from "@effect/vitest"
import { AccountId } from "@rookery/domain/ids/Ids"
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import * as Catalog from "@rookery/store/catalog/Catalog"
import { OutboxStore } from "@rookery/store/outbox/OutboxStore"
import { parse } from "csv-parse/sync"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { type Client, eventually, type Someone, withFront, withFronts } from "../../fixtures/FrontFixture.ts"
import * as Groups from "../../fixtures/Groups.ts"
import * as Moderators from "../../fixtures/Moderators.ts"
import { added } from "../../fixtures/Pictures.ts"
import { download } from "../../fixtures/Unzip.ts"

const as = (client: Client, { token }: Someone) => (method: string, path: string, json?: object) =>
  client.ok(method, `/api/${path}`, { token, json })

const poll = { options: ["yes", "no"], expires_in: 3_600 }

/** Gives the person a value for each personal column that the story below leaves empty. */
const fillTheRest = Effect.fnUntraced(function*(client: Client, person: Someone, other: Someone, post: string) {
  const sql = yield* SqlClient.SqlClient
  const call = as(client, person)
  yield* client.post(person, "coffee?", { poll })
  yield* call("POST", `v1/statuses/${post}/bookmark`)
  yield* call("POST", `v1/accounts/${(yield* client.signUp("blocked")).id}/block`)
  yield* call("POST", "v1/markers", { home: { last_read_id: post } })
  yield* call("POST", "v2/filters", { title: "Sport", context: ["home"], keywords_attributes: [{ keyword: "golf" }] })
  yield* as(client, other)("POST", `v1/accounts/${person.id}/follow`)
  const group = yield* Groups.make(client, other, "club", { visibility: "public" })
  yield* group.add(person)
  const important = yield* client.post(other, "@club read this")
  yield* group.ok(other, "PUT", `/important/${important.id}`)
  yield* group.ok(person, "POST", `/important/${important.id}/acknowledge`)
  for (const statement of [
    `UPDATE accounts SET custom = '{"level":3}' WHERE id = $1`,
    "INSERT INTO invitations (code, account) VALUES ('welcome', $1)",
    "INSERT INTO sanctions (account, kind) VALUES ($1, 'none')",
    "INSERT INTO login_methods (account, kind, secret, name) VALUES ($1, 'passkey', 'hidden', 'Phone')",
    `INSERT INTO left_chats (account, people) VALUES ($1, '{1,${other.id}}')`,
    "INSERT INTO safety_modes VALUES ($1, now())",
    "INSERT INTO active_days VALUES ($1, '2026-01-01', 1)",
    "INSERT INTO app_active_days VALUES ($1, '2026-01-01', 1 << 30)"
  ]) yield* sql.unsafe(statement, [BigInt(person.id)])
})

/** The columns that the catalogue promises and the files lack. Most CSV files have no header, so only rows count. */
const missingIn = (files: ReadonlyMap<string, Buffer>) =>
  Catalog.entries.flatMap(({ personal }) => personal).filter(({ download: file, key }) => {
    const text = files.get(file)?.toString("utf8") ?? ""
    return file.endsWith(".json") ? !text.includes(`"${key}":`) : file.endsWith(".csv") && text === ""
  }).map(({ column, table }) => `${table}.${column}`)

describe("the download of a person's data", () => {
  it.live("has everything that they made, in files that parse", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const [ann, bob, cat] = [yield* client.signUp("ann"), yield* client.signUp("bob"), yield* client.signUp("cat")]
        const call = as(client, ann)
        const [replaced, later, unposted] = yield* Effect.replicateEffect(
          added(client, ann, { description: "a rook" }),
          3
        )
        const sql = yield* SqlClient.SqlClient
        yield* sql`INSERT INTO former_usernames VALUES (DEFAULT, ${BigInt(ann.id)}, 'Anna', 'anna', true)`
        const edited = yield* client.post(ann, "first", { media_ids: [replaced.id] })
        yield* call("PUT", `v1/statuses/${edited.id}`, { status: "second", media_ids: [] })
        yield* call("POST", `v1/statuses/${edited.id}/pin`)
        yield* call("POST", `v1/statuses/${edited.id}/mute`)
        yield* client.post(ann, "later", {
          scheduled_at: "2099-01-01T00:00:00Z",
          media_ids: [later.id],
          in_reply_to_id: edited.id
        })
        const theirs = yield* client.post(bob, "tea?", { poll })
        yield* call("POST", `v1/polls/${theirs.id}/votes`, { choices: [1] })
        yield* call("PUT", `x/statuses/${theirs.id}/reaction`, { emoji: "🎉" })
        yield* as(client, cat)("PATCH", "v1/accounts/update_credentials", { locked: true })
        for (const path of [
          `accounts/${bob.id}/follow`,
          `accounts/${cat.id}/follow`,
          `accounts/${bob.id}/endorse`,
          "tags/birds/follow"
        ]) yield* call("POST", `v1/${path}`)
        yield* call("POST", `v1/accounts/${bob.id}/note`, { comment: "met in May" })
        yield* call("POST", `v1/accounts/${cat.id}/mute`, { duration: 3_600 })
        yield* call("POST", "v1/featured_tags", { name: "rooks" })
        yield* call("POST", "v1/reports", {
          account_id: bob.id,
          comment: "too much tea",
          category: "spam",
          status_ids: [theirs.id]
        })
        const news = yield* as(client, yield* Moderators.make(client))("POST", "x/admin/announcements", {
          text: "news"
        })
        yield* call("PUT", `v1/announcements/${news.id}/reactions/🎉`)
        yield* call("POST", `v1/announcements/${news.id}/dismiss`)
        yield* call("DELETE", `v1/suggestions/${cat.id}`)
        yield* call("PUT", "v2/notifications/policy", { for_not_following: "filter" })
        yield* call("POST", "v1/lists", { title: "Empty" })
        const list = yield* call("POST", "v1/lists", { title: "=cmd|' /C calc'!A0" })
        yield* call("POST", `v1/lists/${list.id}/accounts`, { account_ids: [bob.id] })
        yield* as(client, bob)("POST", `v1/accounts/${cat.id}/note`, { comment: "not hers" })
        // More than the API gives relationships for at once.
        for (let n = 0; n < 41; n++) yield* call("POST", `v1/accounts/${(yield* client.signUp(`more_${n}`)).id}/follow`)
        const stranger = yield* client.signUp("stranger")
        yield* client.post(stranger, "@ann hello")
        const [request] = yield* eventually(call("GET", "v1/notifications/requests"), (found) => found.length > 0)
        yield* call("POST", `v1/notifications/requests/${request.id}/accept`)

        const files = yield* download(client, ann)
        const text = (name: string) => files.get(name)!.toString("utf8")
        const read = (name: string) => name.endsWith(".csv") ? parse(text(name)) : JSON.parse(text(name))
        for (const name of [...files.keys()].filter((one) => one !== "README.txt")) {
          assert.match(name, /^(pictures\/[\w-]+\.\w+|[a-z_]+\.(csv|json))$/)
          if (!name.startsWith("pictures/")) {
            assert.deepStrictEqual([typeof read(name), text("README.txt").includes(name)], ["object", true], name)
          }
        }
        const [bobs, cats] = [{ account: "bob@rookery.example" }, { account: "cat@rookery.example" }]
        const only: Record<string, object> = {
          posts: { content: "<p>second</p>", pinned: true },
          scheduled_posts: { scheduled_at: "2099-01-01T00:00:00.000Z" },
          unposted_pictures: { description: "a rook" },
          follow_requests: cats,
          temporary_mutes: cats,
          muted_conversations: { post_id: edited.id },
          notes: { ...bobs, note: "met in May" },
          followed_hashtags: { name: "birds" },
          featured_hashtags: { name: "rooks" },
          featured_accounts: bobs,
          votes: { post_id: theirs.id, choices: ["no"] },
          reports: { ...bobs, comment: "too much tea", category: "spam", post_ids: [theirs.id] },
          notification_senders: { account: "stranger@rookery.example", accepted: true },
          dismissed_suggestions: cats,
          reactions: { post_id: theirs.id, emoji: "🎉" },
          announcement_reactions: { announcement_id: news.id, emoji: ["🎉"] },
          read_announcements: { announcement_id: news.id },
          sign_up: { locale: "en", reason: "" },
          logins: { app: { name: "test", website: null } }
        }
        for (const [name, expected] of Object.entries(only)) {
          assert.lengthOf(read(`${name}.json`), 1, name)
          assert.deepInclude(read(`${name}.json`)[0], expected, name)
        }
        assert.deepStrictEqual(read("posts.json")[0].history.map(({ content }: { content: string }) => content), [
          "<p>first</p>",
          "<p>second</p>"
        ])
        assert.include(text("scheduled_posts.json"), `"in_reply_to_id":${edited.id}`)
        for (const picture of [replaced, later, unposted]) {
          assert.isTrue(files.has(`pictures/${new URL(picture.url).pathname.split("/").at(-1)}`))
        }
        assert.strictEqual(read("settings.json").notification_policy.for_not_following, "filter")
        assert.lengthOf(read("lists.json"), 2)
        assert.deepStrictEqual(read("lists.csv"), [["'=cmd|' /C calc'!A0", "bob@rookery.example"]])
        assert.lengthOf(read("following_accounts.csv"), 1 + 42)

        yield* fillTheRest(client, ann, bob, theirs.id)
        const full = yield* download(client, ann)
        assert.deepStrictEqual(missingIn(full), [])
        assert.deepStrictEqual(JSON.parse(String(full.get("left_chats.json")))[0].people, ["bob"])
        assert.notInclude(String(full.get("login_methods.json")), "hidden")
        assert.deepInclude(JSON.parse(String(full.get("active_days.json"))), { month: "2026-01", days: [1, 31] })
      })
    ))
})

describe("a deleted account", () => {
  it.live("is counted in no front's cache, also if a process without a bus deleted it", () =>
    withFronts(2, (fronts) =>
      Effect.gen(function*() {
        const client = fronts[0]!
        const [ann, bob] = [yield* client.signUp("ann"), yield* client.signUp("bob")]
        const call = as(client, bob)
        // One post for each counter, so that no invalidation covers for another.
        const posts = (yield* Effect.replicateEffect(client.post(ann, "tea?", { poll }), 4)).map(({ id }): string => id)
        yield* call("POST", `v1/statuses/${posts[0]}/favourite`)
        yield* call("POST", `v1/statuses/${posts[1]}/reblog`)
        yield* client.post(bob, "yes", { in_reply_to_id: posts[2] })
        yield* call("POST", `v1/polls/${posts[3]}/votes`, { choices: [0] })
        const cat = yield* client.signUp("cat")
        const cats = yield* client.post(cat, "hello")
        yield* call("POST", `v1/accounts/${ann.id}/follow`)
        yield* as(client, cat)("POST", `v1/accounts/${bob.id}/follow`)
        const counts = Effect.map(
          Effect.forEach(
            fronts,
            (front) =>
              Effect.map(
                Effect.forEach([...posts, cats.id], (id) => front.ok("GET", `/api/v1/statuses/${id}`)),
                (
                  [liked, reposted, replied, voted, other]
                ) => [
                  liked.favourites_count,
                  reposted.reblogs_count,
                  replied.replies_count,
                  voted.poll.votes_count,
                  liked.account.followers_count,
                  other.account.following_count
                ]
              )
          ),
          (found) => found.flat().join("")
        )
        const drained = eventually((yield* OutboxStore).backlog, ({ rows }) => rows === 0)
        yield* drained
        // A change of the profile loads the accounts afresh on both fronts.
        for (const one of [ann, cat]) yield* as(client, one)("PATCH", "v1/accounts/update_credentials", {})
        yield* eventually(counts, (found) => found === "111111111111")
        yield* (yield* AccountStore).remove(AccountId.make(BigInt(bob.id)))
        yield* eventually(counts, (found) => found === "000000000000")
        yield* drained
      }), { limits: { accountMillis: 600_000 } }))
})

describe("a sign-up", () => {
  it.live("is refused with an address whose mail would reach somebody else", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const form = { username: "ann", email: "x,victim@example.org", password: "correct horse", agreement: "1" }
        const { body, status } = yield* client.call("POST", "/api/v1/accounts", {
          token: yield* client.appToken(),
          form
        })
        assert.deepStrictEqual([status, body.details.email[0].error], [422, "ERR_INVALID"])
      })
    ))
})
