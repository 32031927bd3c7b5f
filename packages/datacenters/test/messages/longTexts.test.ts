/** Tests that the longest texts that the API accepts fit into the messages between datacenters. */
import { assert, describe, it } from "@effect/vitest"
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { usualSettings } from "@rookery/store/accounts/AccountStore"
import { longestEmoji } from "@rookery/testkit/AwkwardText"
import * as Datacenters from "../../src/Datacenters.ts"
import { answerBytesMax } from "../../src/links/LinkBounds.ts"
import * as GossipMessage from "../../src/messages/GossipMessage.ts"
import * as PostContentCodec from "../../src/messages/PostContentCodec.ts"
import * as PostHistoryCodec from "../../src/messages/PostHistoryCodec.ts"
import type { ReplicatedAccount } from "../../src/messages/ReplicatedChange.ts"

const south = Datacenters.make([
  { name: "north", machines: { first: 10, last: 19 } },
  { name: "south", machines: { first: 20, last: 29 } }
], "south")
const emoji = (count: number) => longestEmoji.repeat(count)

const profile: ReplicatedAccount = {
  _tag: "Account",
  id: Snowflake.make(Date.now(), 10, 0) as AccountId,
  version: 1,
  username: "ann",
  displayName: emoji(30),
  note: emoji(230),
  fields: [{ name: emoji(230), value: emoji(230) }],
  locked: false,
  bot: false,
  discoverable: false,
  avatar: null,
  header: null,
  suspended: false,
  gone: false,
  settings: usualSettings
}

const received = (change: ReplicatedAccount) => {
  const decoded = GossipMessage.decode(south, 0, GossipMessage.pack("north", [change])[0]!)
  return decoded._tag === "Changes" ? decoded.changes[0] as ReplicatedAccount : assert.fail(decoded.reason)
}

describe("texts of the longest emoji", () => {
  it("reach other datacenters in a profile, shortened only if they do not fit", () => {
    assert.deepStrictEqual(received(profile), profile)
    const long = { ...profile, note: emoji(500) }
    assert.deepStrictEqual(received(long), long)
    const settings = { ...usualSettings, avatarDescription: emoji(1_500), headerDescription: emoji(1_500) }
    const largest = JSON.stringify({ a: "é".repeat(2_044) })
    const { custom, displayName, note } = received({
      ...profile,
      custom: largest,
      note: emoji(500),
      fields: Array.from({ length: 4 }, () => profile.fields[0]!),
      settings
    })
    assert.deepStrictEqual([displayName, custom], [profile.displayName, largest])
    assert.strictEqual(note.replaceAll(longestEmoji, ""), "…")
  })

  it("reach them in posts at the highest limit, and in their history", () => {
    const content = (id: bigint, count: number) => ({
      id: id as PostId,
      version: 1,
      text: emoji(count),
      spoiler: "",
      language: null,
      mentions: [],
      media: []
    })
    for (const first of [content(5n, 8_000), content(5n, 10_000)]) {
      const bytes = PostContentCodec.encodeAnswer({ contents: [first, content(6n, 10_000)], later: [] })
      assert.isBelow(bytes.length, answerBytesMax)
      assert.deepStrictEqual(PostContentCodec.decodeAnswer(bytes), { contents: [first], later: [6n as PostId] })
    }
    const edits = [{ at: 1, sensitive: false, text: emoji(10_000), spoiler: "", media: [], poll: null }]
    assert.deepStrictEqual(PostHistoryCodec.decodeAnswer(PostHistoryCodec.encodeAnswer(edits)), edits)
  })
})
