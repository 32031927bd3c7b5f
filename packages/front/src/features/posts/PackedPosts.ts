/** The packed form of a cached post has no JSON, which is five times as large. A read renders the post again. */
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

export const packing = (addresses: Addresses): PackedValues.Packing<bigint, StatusJson.RenderedPost, PackedPost> => ({
  unpackedShare: 1 / 8,
  idOf: (id) => id,
  keyOf: (id) => id,
  toData: ({ groupName, groupNo, post, reposters, username }) => [post, username, groupNo, groupName, reposters],
  fromData: ([post, username, groupNo, groupName, reposters]) => {
    const group = groupNo === undefined ? undefined : { id: Groups.of(post)!, no: groupNo, username: groupName! }
    const rendered = StatusJson.render(post, username, addresses, group)
    return reposters === undefined ? rendered : { ...rendered, reposters }
  }
})
