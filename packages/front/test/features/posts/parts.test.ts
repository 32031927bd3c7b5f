/** Tests that fronts and actors keep parts whose keys they do not know, and never show them. */
import { assert, it } from "@effect/vitest"
import { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as Limits from "@rookery/domain/Limits"
import * as PartsBlob from "@rookery/domain/posts/PartsBlob"
import { Author } from "@rookery/protocol/Author"
import { editedMeanwhile, PostOwner } from "@rookery/protocol/PostOwner"
import { PostStore } from "@rookery/store/posts/PostStore"
import { ScheduledPostStore } from "@rookery/store/posts/ScheduledPostStore"
import * as Drafts from "@rookery/testkit/Drafts"
import { Effect } from "effect"
import { problems } from "../../fixtures/Contract.ts"
import { eventually, withFront } from "../../fixtures/FrontFixture.ts"

const parts = PartsBlob.ofJson({ later: "unknown here" })!

it.live("unknown parts survive publishing, scheduling and edits, and the API shows the post without them", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const { id: account, token } = yield* client.signUp("ann")
      const [by, posts] = [AccountId.make(BigInt(account)), yield* PostStore]
      const storedOf = (id: bigint) => Effect.map(posts.byIds([PostId.make(id)]), ([post]) => post!)
      const author = (yield* Author.client)(account)
      const poll = { options: ["a", "b"], multiple: false, hideTotals: false, seconds: 600 }
      const plainKeys = Object.keys(yield* client.post({ id: account, token }, "plain")).toSorted()

      for (const more of [{}, { poll }]) {
        const { id } = yield* author.Publish({
          requestKey: crypto.randomUUID(),
          draft: Drafts.draft("first", { parts, ...more })
        })
        const path = `/api/v1/statuses/${id}`
        const { body, text } = yield* client.call("GET", path, { token })
        assert.deepStrictEqual([Object.keys(body).toSorted(), problems("Status", body)], [plainKeys, []])
        assert.strictEqual(body.poll === null, !("poll" in more))
        assert.lengthOf(text.match(/"card":/g)!, 1)
        yield* client.ok("PUT", path, { token, json: { status: "second" } })
        assert.deepInclude(yield* storedOf(id), { text: "second", parts })
        assert.notInclude((yield* client.call("GET", `${path}/history`, { token })).text, "unknown here")
      }

      const { id } = yield* author.Publish({ requestKey: "patched", draft: Drafts.draft("text", { parts }) })
      const owner = (yield* PostOwner.client)(String(id))
      const patch = (changes: PartsBlob.Patch) =>
        owner.Edit({ by, text: "text", spoiler: "", sensitive: false, language: null, parts: changes })
      const both = PartsBlob.ofJson({ added: 1, later: "unknown here" })!
      assert.deepInclude(yield* patch({ added: 1 }), { version: 2, parts: both })
      assert.deepInclude(yield* patch({ added: 1 }), { version: 2, parts: both })
      const refusal = yield* Effect.flip(patch({ large: "a".repeat(PartsBlob.bytesMax) }))
      assert.deepInclude(refusal, { reason: "Validation failed: The optional content exceeds 16384 bytes" })
      assert.notProperty(yield* patch({ added: null, later: null }), "parts")

      const edited = yield* storedOf(id)
      for (let n = 0; n <= Limits.editsMax; n++) yield* owner.SetParts({ parts: { n } })
      const last = { parts: { n: Limits.editsMax }, basedOn: 1 }
      const version = edited.version + Limits.editsMax + 1
      assert.deepInclude(yield* owner.SetParts(last), { version, editedAt: edited.editedAt })
      assert.deepInclude(yield* Effect.flip(owner.SetParts({ ...last, parts: { n: 0 } })), { reason: editedMeanwhile })
      assert.strictEqual((yield* Effect.flip(owner.SetParts({ ...last, by: AccountId.make(1n) })))._tag, "NotFound")
      yield* client.ok("PUT", `/api/v1/statuses/${id}`, { token, json: { status: "edits are left" } })
      assert.lengthOf(yield* posts.history(id), 4)

      const draft = Drafts.draft("scheduled", { parts })
      yield* (yield* ScheduledPostStore).create({
        account: by,
        draft,
        time: { scheduledAt: Date.now(), leadMillis: -60_000 },
        requestKey: "due"
      })
      const [newest] = yield* eventually(
        Effect.map(posts.ofAuthor(by, undefined, 1), (ids) => ids.map(String)),
        ([one]) => one !== String(id)
      )
      assert.deepInclude(yield* storedOf(BigInt(newest!)), { text: "scheduled", parts })
    })
  ))
