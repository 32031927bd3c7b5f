/**
 * Tests what others see of a profile: texts with links, featured hashtags and people, hidden lists, and the directory.
 */
import { assert, describe, it } from "@effect/vitest"
import * as Limits from "@rookery/domain/Limits"
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import { StaffStore } from "@rookery/store/moderation/sanctions/StaffStore"
import { Effect } from "effect"
import { problems } from "../../fixtures/Contract.ts"
import { type Client, eventually, type Someone, withFront } from "../../fixtures/FrontFixture.ts"

const ids = (list: ReadonlyArray<{ readonly id: string }>): ReadonlyArray<string> => list.map(({ id }) => id)
const names = (list: ReadonlyArray<{ readonly name: string }>): ReadonlyArray<string> => list.map(({ name }) => name)

const three = (client: Client) => Effect.all([client.signUp("Ann"), client.signUp("bob"), client.signUp("eve")])

const change = (client: Client, by: Someone, json: object) =>
  client.ok("PATCH", "/api/v1/accounts/update_credentials", { token: by.token, json })

const act = (client: Client, by: Someone, other: Someone, verb: string) =>
  client.ok("POST", `/api/v1/accounts/${other.id}/${verb}`, { token: by.token })

const settings = {
  indexable: false,
  hide_collections: true,
  show_media: false,
  show_media_replies: false,
  show_featured: false,
  avatar_description: "a cat",
  header_description: "a hill"
}

describe("a profile", () => {
  it.live("links the people, hashtags and addresses in its texts, but not names without an account", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const [ann, bob] = yield* three(client)
        const seen = yield* change(client, bob, {
          note: "With @ANN of #Łódź, not @nobody.\nann.example (https://b.example/x).",
          fields_attributes: [{ name: "Partner", value: "@ann@rookery.example" }, { name: "@ann", value: "#tea" }]
        })
        assert.deepStrictEqual(problems("CredentialAccount", seen), [])
        const toAnn =
          '<span class="h-card" translate="no"><a href="https://rookery.example/@Ann" class="u-url mention">@<span>Ann</span></a></span>'
        assert.include(
          seen.note,
          `With ${toAnn} of <a href="https://rookery.example/tags/lodz" class="mention hashtag" rel="tag">#<span>Łódź</span></a>, not @nobody.<br`
        )
        assert.match(seen.note, /ann\.example \(<a href="https:\/\/b\.example\/x" [^(]*<\/a>\)\.<\/p>$/)
        assert.deepStrictEqual(seen.fields.map((field: { name: string }) => field.name), ["Partner", "@ann"])
        assert.strictEqual(seen.fields[0].value, toAnn)
        assert.include(seen.fields[1].value, "/tags/tea")
        assert.deepStrictEqual((yield* client.ok("GET", `/api/v1/accounts/${bob.id}`)).note, seen.note)
        const { account } = yield* client.post(bob, "a post")
        assert.strictEqual(account.note, seen.note)
        const turned = yield* change(client, ann, { display_name: "\u202eevil\u2069 \u2066one" })
        assert.deepStrictEqual([turned.display_name, turned.source.note], ["\u202eevil \u2066one\u2069\u202c", ""])
      })
    ))

  it.live("keeps all its settings, and hides whom it follows and who follows it", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const [ann, bob, eve] = yield* three(client)
        for (const [by, other] of [[ann, bob], [bob, eve], [eve, bob]] as const) yield* act(client, by, other, "follow")
        const lists = (viewer: Someone) =>
          Effect.forEach(
            ["followers", "following"],
            (name) => Effect.map(client.ok("GET", `/api/v1/accounts/${bob.id}/${name}`, { token: viewer.token }), ids)
          )
        const familiar = Effect.map(
          client.ok("GET", `/api/v1/accounts/familiar_followers?id=${eve.id}`, { token: ann.token }),
          ([row]) => ids(row.accounts)
        )
        assert.deepStrictEqual([yield* lists(ann), yield* familiar], [[[eve.id, ann.id], [eve.id]], [bob.id]])
        const changed = yield* change(client, bob, {
          ...settings,
          attribution_domains: ["https://Example.org/", "*.b.example", "example.org", ""]
        })
        assert.deepInclude(changed, { ...settings, noindex: true })
        assert.deepStrictEqual(problems("CredentialAccount", changed), [])
        assert.deepInclude(changed.source, {
          indexable: false,
          hide_collections: true,
          attribution_domains: ["example.org", "b.example"]
        })
        assert.deepInclude(yield* client.ok("GET", "/api/v1/profile", { token: bob.token }), {
          ...settings,
          attribution_domains: ["example.org", "b.example"]
        })
        assert.deepStrictEqual(
          [yield* lists(ann), yield* lists(bob), yield* familiar],
          [[[], []], [[eve.id, ann.id], [eve.id]], []]
        )
        for (const json of [
          { attribution_domains: ["no domain"] },
          { attribution_domains: Array.from({ length: 11 }, (_, i) => `a${i}.example`) },
          { avatar_description: "x".repeat(1_501) }
        ]) {
          const refused = yield* client.call("PATCH", "/api/v1/profile", {
            token: bob.token,
            json: { indexable: true, ...json }
          })
          assert.deepStrictEqual(
            [refused.status, problems("Error", refused.body)],
            [422, []],
            JSON.stringify(json).slice(0, 100)
          )
        }
        assert.isFalse((yield* client.ok("GET", `/api/v1/accounts/${bob.id}`)).indexable)
      })
    ))

  it.live("that hides its follows is in no list of another account for strangers, and leaves no gap there", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const [ann, bob, eve] = yield* three(client)
        const [shy, mona, stranger] = yield* Effect.forEach(["shy", "mona", "stranger"], client.signUp)
        yield* (yield* StaffStore).setRole(BigInt(mona.id), "moderator")
        const group = yield* client.ok("POST", "/api/x/groups", {
          token: bob.token,
          json: { username: "chess", visibility: "public" }
        })
        for (const person of [ann, shy, eve]) {
          yield* act(client, person, bob, "follow")
          yield* act(client, bob, person, "follow")
          yield* act(client, bob, person, "endorse")
          yield* client.ok("POST", `/api/x/groups/${group.id}/join`, { token: person.token })
        }
        yield* change(client, shy, { hide_collections: true })
        const ofBob = ["followers", "following", "endorsements"].map((name) => `v1/accounts/${bob.id}/${name}`)
        const ofGroup = [`v1/accounts/${group.id}/followers`, `x/groups/${group.id}/members`]
        for (
          const [paths, knowing, others] of [
            [ofBob, [bob, shy, mona], [ann, stranger, undefined]],
            [ofGroup, [bob, shy, mona, ann], [stranger, undefined]]
          ] as const
        ) {
          for (const path of paths) {
            for (const viewer of [...knowing, ...others]) {
              const page = yield* client.ok("GET", `/api/${path}?limit=2`, { token: viewer?.token })
              assert.deepStrictEqual(ids(page), [eve.id, knowing.includes(viewer) ? shy.id : ann.id], path)
            }
          }
        }
        assert.strictEqual((yield* client.ok("GET", `/api/v1/accounts/${bob.id}`)).followers_count, 3)
      })
    ))

  it.live("features hashtags up to a limit, with the posts that others can see, and people", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const [ann, bob] = yield* three(client)
        for (const [text, visibility] of [
          ["#Tea", "public"],
          ["#tea two", "unlisted"],
          ["#tea three", "private"],
          ["#café", "public"]
        ]) yield* client.post(ann, text!, { visibility })
        const feature = (name: string) =>
          client.call("POST", "/api/v1/featured_tags", { token: ann.token, json: { name } })
        assert.deepStrictEqual(
          names(yield* client.ok("GET", "/api/v1/featured_tags/suggestions", { token: ann.token })),
          ["tea", "cafe"]
        )
        const tea = (yield* feature("#TEA")).body
        assert.deepStrictEqual(problems("FeaturedTag", tea), [])
        assert.deepInclude(tea, {
          name: "tea",
          url: "https://rookery.example/@Ann/tagged/tea",
          last_status_at: new Date().toISOString().slice(0, 10)
        })
        assert.strictEqual(Number(tea.statuses_count), 2)
        assert.strictEqual((yield* feature("tea")).body.id, tea.id)
        assert.strictEqual((yield* feature("no hashtag")).status, 422)
        assert.isTrue((yield* client.ok("POST", "/api/v1/tags/Café/feature", { token: ann.token })).featuring)
        assert.deepStrictEqual(yield* client.ok("GET", "/api/v1/featured_tags/suggestions", { token: ann.token }), [])
        const shown = Effect.map(client.ok("GET", `/api/v1/accounts/${ann.id}/featured_tags`), names)
        assert.deepStrictEqual(yield* shown, ["tea", "cafe"])
        assert.isFalse((yield* client.ok("POST", "/api/v1/tags/café/unfeature", { token: ann.token })).featuring)
        assert.strictEqual(
          (yield* client.call("DELETE", `/api/v1/featured_tags/${tea.id}`, { token: bob.token })).status,
          404
        )
        assert.deepStrictEqual(yield* client.ok("DELETE", `/api/v1/featured_tags/${tea.id}`, { token: ann.token }), {})
        assert.deepStrictEqual(yield* shown, [])
        const relations = (verb: string) =>
          Effect.map(
            client.ok(verb === "" ? "GET" : "POST", `/api/v1/tags/tea${verb}`, { token: ann.token }),
            ({ featuring, following }) => [featuring, following]
          )
        const steps = yield* Effect.forEach(["/feature", "/follow", "", "/unfeature", "/unfollow"], relations)
        assert.deepStrictEqual(steps, [[true, false], [true, true], [true, true], [false, true], [false, false]])
        const results = yield* Effect.forEach(
          Array.from({ length: Limits.featuredTagsMax + 2 }, (_, i) => `tag${i}`),
          feature,
          { concurrency: "unbounded" }
        )
        assert.lengthOf(results.filter(({ status }) => status === 200), Limits.featuredTagsMax)
        assert.lengthOf(yield* shown, Limits.featuredTagsMax)

        yield* act(client, ann, bob, "follow")
        yield* act(client, ann, bob, "endorse")
        assert.deepStrictEqual(ids(yield* client.ok("GET", `/api/v1/accounts/${ann.id}/endorsements`)), [bob.id])
      })
    ))
})

describe("the directory", () => {
  it.live("lists people who want to be found: by their last post or the newest first, without people whom the viewer blocks", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const [ann, bob, eve] = yield* three(client)
        const shy = yield* client.signUp("shy")
        yield* change(client, shy, { discoverable: false })
        yield* client.post(bob, "first")
        yield* client.post(ann, "second")
        const read = (query: string, viewer?: Someone) =>
          Effect.map(
            client.ok("GET", `/api/v1/directory?${query}`, viewer === undefined ? {} : { token: viewer.token }),
            (list) => {
              for (const one of list) assert.deepStrictEqual(problems("Account", one), [])
              return ids(list)
            }
          )
        assert.deepStrictEqual(yield* read("order=new&local=true"), [eve.id, bob.id, ann.id])
        yield* eventually(read("local=0"), (found) => found.join() === [ann.id, bob.id, eve.id].join())
        assert.deepStrictEqual(yield* read("offset=1&limit=1"), [bob.id])
        yield* act(client, ann, bob, "block")
        assert.deepStrictEqual([yield* read("", ann), yield* read("offset=1", ann)], [[ann.id, eve.id], [eve.id]])
        assert.strictEqual((yield* client.call("GET", "/api/v1/directory?order=old")).status, 422)
      })
    ))
})

describe("the name of a deleted account", () => {
  it.live("stays taken in upper and lower case, until an operator frees it", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const [ann] = yield* three(client)
        const accounts = yield* AccountStore
        const row = yield* accounts.byUsername("ann")
        assert.strictEqual(String(row?.id), ann.id)
        yield* accounts.remove(row!.id)
        const token = yield* client.appToken()
        const json = {
          username: "ANN",
          email: "new@rookery.example",
          password: "correct horse",
          agreement: true,
          locale: "en"
        }
        const refused = yield* client.call("POST", "/api/v1/accounts", { token, json })
        assert.deepStrictEqual([refused.status, refused.body.details.username[0].error], [422, "ERR_TAKEN"])
        assert.deepStrictEqual(
          [yield* accounts.freeUsername("aNN"), yield* accounts.freeUsername("ann")],
          [true, false]
        )
        assert.strictEqual((yield* client.call("POST", "/api/v1/accounts", { token, json })).status, 200)
      })
    ))
})
