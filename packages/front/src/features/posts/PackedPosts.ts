/** The packed form of a cached post has no JSON, which is five times as large. A read renders the post again. */
import type { CurrentNames } from "@rookery/domain/accounts/CurrentNames"
import * as Groups from "@rookery/domain/groups/Groups"
import type { LocalNo } from "@rookery/domain/ids/Ids"
import type { Post } from "@rookery/domain/posts/Post"
import type * as PackedValues from "../../cache/PackedValues.ts"
import type { Addresses } from "../../http/Addresses.ts"
import * as StatusJson from "./StatusJson.ts"

export type PackedPost = readonly [
  post: Post,
  username: string,
  groupNo: LocalNo | undefined,
  groupName: string | undefined,
  reposters: BigInt64Array | undefined
]

const unpack = (
  [post, username, groupNo, groupName, reposters]: PackedPost,
  addresses: Addresses,
  changedNames?: CurrentNames
): StatusJson.RenderedPost => {
  const group = groupNo === undefined ? undefined : { id: Groups.of(post)!, no: groupNo, username: groupName! }
  const rendered = StatusJson.render(post, username, addresses, group, changedNames)
  return reposters === undefined ? rendered : { ...rendered, reposters }
}

/** Renders a cached post again after its author has been renamed. */
export const withUsername = (
  rendered: StatusJson.RenderedPost,
  username: string,
  addresses: Addresses
): StatusJson.RenderedPost =>
  unpack([rendered.post, username, rendered.groupNo, rendered.groupName, rendered.reposters], addresses)

/** Renders a cached post again after somebody whom it mentions has been renamed or deleted. */
export const withMentionedNames = (
  { groupName, groupNo, post, reposters, username }: StatusJson.RenderedPost,
  changedNames: CurrentNames,
  addresses: Addresses
): StatusJson.RenderedPost => unpack([post, username, groupNo, groupName, reposters], addresses, changedNames)

export const packing = (addresses: Addresses): PackedValues.Packing<bigint, StatusJson.RenderedPost, PackedPost> => ({
  unpackedShare: 1 / 8,
  idOf: (id) => id,
  keyOf: (id) => id,
  toData: ({ groupName, groupNo, post, reposters, username }) => [post, username, groupNo, groupName, reposters],
  fromData: (data) => unpack(data, addresses)
})

/** Estimated overheads, in bytes. */
const objectsBytes = 600
const typedArrayBytes = 200

/** The memory that a post takes while it is not packed, in bytes. */
export const sizeOf = ({ emojis, post, prefix, reposters, slots, tail }: StatusJson.RenderedPost): number => {
  const textBytes = (post.text.length + (post.parts?.length ?? 0)) * 2
  // Its own tail, and the objects of the emoji.
  const emojiBytes = emojis === undefined ? 0 : 3 * tail.length
  const reposterBytes = reposters === undefined ? 0 : typedArrayBytes + reposters.byteLength
  return objectsBytes + prefix.length + slots.length + textBytes + emojiBytes + reposterBytes
}
