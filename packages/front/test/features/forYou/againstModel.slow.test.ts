/** Compares "For you" with the reference model while people act at random, also between two pages of a list. */
import { assert, inject, it } from "@effect/vitest"
import * as Score from "@rookery/domain/forYou/Score"
import * as Oracle from "@rookery/testkit/Oracle"
import * as Replay from "@rookery/testkit/Replay"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { firstPage, nextOf, options, people, type Ranked } from "../../fixtures/ForYou.ts"
import { type Client, type Someone, withFront } from "../../fixtures/FrontFixture.ts"

const seed = inject("oracleSeed")
const steps = 300
const names = ["ann", "bob", "cat", "dan", "eve", "fay", "gus", "hal"]
const words = ["rook", "crow", "jay"]

const actions = { post: 8, like: 8, repost: 3, remove: 1, follow: 4, block: 1, mute: 1, tag: 1, filter: 0.3, read: 7 }

/** Each action changes the model only if the server accepted it. */
const makeActions = (client: Client, oracle: Oracle.Oracle, random: Seeded.Seeded, all: ReadonlyArray<Someone>) => {
  const send = (by: Someone, method: string, path: string, json: object, then: (id: bigint) => void) =>
    Effect.map(client.call(method, `/api/${path}`, { token: by.token, json }), ({ body, status, text }) => {
      assert.include([200, 403, 404, 422], status, text)
      if (status === 200) then(/^[0-9]+$/.test(body.id) ? BigInt(body.id) : 0n)
    })
  const somePost = () => random.pick([...oracle.posts.values()].filter(({ repostOf }) => repostOf === null).slice(-25))
  const relate = (verb: string, share: number, set: typeof Oracle.setFollow) => (by: Someone) => {
    const [other, isOn] = [random.pick(all.filter((one) => one !== by)), random.chance(share)]
    const path = `v1/accounts/${other.id}/${isOn ? "" : "un"}${verb}`
    return send(by, "POST", path, {}, () => set(oracle, BigInt(by.id), BigInt(other.id), isOn))
  }
  return {
    post: (by: Someone) => {
      const visibility = random.weighted({ public: 5, unlisted: 1, private: 3, direct: 1 })
      const text = `${random.pick(words)} #${random.pick(words)}s${random.chance(0.3) ? ` @${random.pick(names)}` : ""}`
      const replyTo = oracle.posts.size > 0 && random.chance(0.25) ? somePost().id : null
      return send(
        by,
        "POST",
        "v1/statuses",
        { status: text, visibility, in_reply_to_id: replyTo?.toString() },
        (id) => Oracle.publish(oracle, { id, author: BigInt(by.id), visibility, replyTo, repostOf: null, text })
      )
    },
    like: (by: Someone) => {
      const { id } = somePost()
      return send(by, "POST", `v1/statuses/${id}/favourite`, {}, () => Oracle.setLike(oracle, BigInt(by.id), id, true))
    },
    repost: (by: Someone) => {
      const repostOf = somePost().id
      return send(
        by,
        "POST",
        `v1/statuses/${repostOf}/reblog`,
        {},
        (id) =>
          Oracle.publish(oracle, { id, author: BigInt(by.id), visibility: "public", replyTo: null, repostOf, text: "" })
      )
    },
    remove: () => {
      const { author, id } = somePost()
      return send(
        all.find((one) => BigInt(one.id) === author)!,
        "DELETE",
        `v1/statuses/${id}`,
        {},
        () => Oracle.remove(oracle, id)
      )
    },
    follow: relate("follow", 0.75, Oracle.setFollow),
    block: relate("block", 0.6, Oracle.setBlock),
    mute: relate("mute", 0.6, Oracle.setMute),
    tag: (by: Someone) => {
      const tag = `${random.pick(words)}s`
      return send(by, "POST", `v1/tags/${tag}/follow`, {}, () => Oracle.setTag(oracle, BigInt(by.id), tag, true))
    },
    filter: (by: Someone) => {
      const keywords_attributes = [{ keyword: "jay", whole_word: true }]
      const filter = { title: "jays", context: ["home"], filter_action: "hide", keywords_attributes }
      return send(by, "POST", "v2/filters", filter, () => oracle.hiddenWords.set(BigInt(by.id), new Set(["jay"])))
    }
  }
}

it.live("For you never has a post that the model hides, and names only followees who engaged", () => {
  let step = 0
  const run = withFront((client) =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const random = Seeded.make(seed)
      const oracle = Oracle.make()
      const all = Object.values(yield* people(30, ...names))
      all.forEach(({ id }, i) => Oracle.addAccount(oracle, BigInt(id), names[i]))
      const perform = makeActions(client, oracle, random, all)
      const lists = new Map<Someone, { readonly next: string | undefined; readonly shown: Set<string> }>()
      const sources = new Set<string>()

      /** Continues the reader's list, or starts a new one. Forgetting what they saw offers hidden posts again. */
      const read = Effect.fnUntraced(function*(reader: Someone) {
        const me = BigInt(reader.id)
        const list = random.chance(0.6) ? lists.get(reader) : undefined
        if (list?.next === undefined) yield* sql`DELETE FROM for_you_seen_parts WHERE account = ${me}`
        const { body, headers } = yield* list?.next === undefined
          ? firstPage(client, reader, random.pick([3, 40]))
          : client.call("GET", list.next.replace("limit=3", "limit=40"), { token: reader.token })
        const shown = list?.next === undefined ? new Set<string>() : list.shown
        lists.set(reader, { next: nextOf(headers), shown })
        for (const { for_you: { account, source }, id } of body as ReadonlyArray<Ranked>) {
          const post = oracle.posts.get(BigInt(id))!
          assert.isTrue(Oracle.mayBeRecommended(oracle, me, post), `${id} is hidden from ${me}`)
          assert.isFalse(shown.has(id), `${id} came twice`)
          shown.add(id)
          sources.add(source)
          if (account === undefined) continue
          const named = BigInt(account.id)
          const hasPosted = [...oracle.posts.values()].some((other) =>
            other.author === named && (other.repostOf ?? other.replyTo) === post.id
          )
          assert.isTrue(oracle.follows.get(me)!.has(named) && !Oracle.isHidden(oracle, me, named), `${named} is named`)
          assert.isTrue(hasPosted || oracle.likes.get(post.id)!.has(named), `${named} did not engage with ${id}`)
        }
      })

      for (; step < steps; step++) {
        const action = oracle.posts.size === 0 ? "post" : random.weighted(actions)
        yield* action === "read" ? read(random.pick(all)) : perform[action](random.pick(all))
      }
      assert.isAtLeast(Score.sources.filter((source) => sources.has(source)).length, 3, "the lists were not empty")
    }), { ...options, auditsCaches: true })
  return Replay.nameSeedOnFailure(Replay.fromSeed(seed), run, () => `step ${step}`)
}, 120_000)
