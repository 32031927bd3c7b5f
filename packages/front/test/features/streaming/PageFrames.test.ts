import { assert, describe, it } from "@effect/vitest"
import { streamEventKinds } from "@rookery/store/streaming/StreamEventStore"
import { Effect } from "effect"
import * as NotificationSubjects from "../../../src/features/notifications/NotificationSubjects.ts"
import * as Frames from "../../../src/features/streaming/Frames.ts"
import * as PageFrames from "../../../src/features/streaming/resumable/PageFrames.ts"
import * as Hydration from "../../../src/read/Hydration.ts"
import * as Presentation from "../../../src/read/Presentation.ts"
import * as RemotePosts from "../../../src/read/RemotePosts.ts"
import { emptyState } from "../../../src/read/ViewerState.ts"
import { defaultLimits } from "../../../src/Settings.ts"
import { plain } from "../../fixtures/Posts.ts"
import { rowOf } from "../../fixtures/RemotePost.ts"

const viewer = { id: 999n, no: 999, shard: 1 }
const quote = { ...plain, id: plain.id + 1n, text: "look", parts: `{"quote":"${plain.id}"}` }
const mention = { id: 5n, kind: "mention", fromNo: plain.authorNo, object: plain.id, createdAt: 0 }
const events = {
  edit: { kind: streamEventKinds.edit, id: plain.id },
  quote: { kind: streamEventKinds.update, id: quote.id },
  mention: { kind: streamEventKinds.notification, id: mention.id }
}

const hydrationOf = (stored) => {
  const stores = {
    posts: { byIds: (ids) => Effect.sync(() => stored().filter(({ id }) => ids.includes(id))) },
    accounts: { byNos: (nos) => Effect.succeed(nos.map(rowOf)) }
  }
  return Hydration.make(stores, { publicUrl: "http://localhost" }, defaultLimits, RemotePosts.none)
}

/** With `isEdited`, the post gets a new version before and after each load of viewer states. */
const showPage = Effect.fnUntraced(function*(names, isEdited) {
  let version = 1
  let notificationReads = 0
  const stored = () => [{ ...plain, version, text: `version${version}` }, quote]
  const hydration = yield* hydrationOf(stored)
  const edit = () => {
    if (isEdited) version++
    hydration.dropPost(plain.id)
  }
  const statesOf = Effect.fnUntraced(function*() {
    edit()
    const [quoted] = yield* hydration.posts([plain.id])
    edit()
    return new Map([[quote.id, { ...emptyState, quote: { json: Presentation.one(quoted, new Map()) } }]])
  })
  const deps = {
    unreadCounts: { outdate: () => Effect.void },
    hydration,
    notificationSubjects: NotificationSubjects.make({ publicUrl: "https://rookery.example" }),
    notifications: { byIds: () => Effect.as(Effect.sync(() => notificationReads++), [mention]) },
    reader: {
      isRepeat: () => Effect.succeed(false),
      visible: (_viewer, ids) => hydration.posts(ids),
      presentEach: (_viewer, items) => Effect.succeed(items.map((item) => Presentation.one(item, new Map())))
    },
    viewerStates: { of: statesOf },
    blocksAndMutes: { of: () => Effect.succeed(new Map()) }
  }
  const page = names.map((name) => ({ ...events[name] }))
  const { frames } = yield* PageFrames.show(deps, viewer, page, true, undefined)
  const versions = page.map((event) => Number(/version(\d+)/.exec(Frames.serverSent(frames.get(event)).toString())[1]))
  return { notificationReads, versions }
})

describe("a page of the resumable stream", () => {
  it.effect.each([
    { names: ["mention", "edit"] },
    { names: ["quote", "edit"] },
    { names: ["mention", "quote"] }
  ])(
    "shows no older text after a newer text: $names (I6)",
    ({ names }) => Effect.map(showPage(names, true), ({ versions: [first, second] }) => assert.isAtLeast(second, first))
  )

  it.effect("evicts a deleted post ahead of the invalidation, so that no later quote shows the text (I3)", () =>
    Effect.gen(function*() {
      const stored = [plain]
      const hydration = yield* hydrationOf(() => stored)
      yield* hydration.posts([plain.id])
      stored.pop()
      yield* PageFrames.show({ hydration }, viewer, [{ kind: streamEventKinds.delete, id: plain.id }], true, undefined)
      assert.isUndefined((yield* hydration.posts([plain.id]))[0])
    }))

  it.effect("is loaded as one batch if no post changes", () =>
    Effect.map(
      showPage(["mention", "quote", "mention", "edit"], false),
      (shown) => assert.deepStrictEqual(shown, { notificationReads: 1, versions: [1, 1, 1, 1] })
    ))
})
