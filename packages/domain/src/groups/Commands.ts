/**
 * What only the datacenter that owns a group can answer or do. The asking front has checked the caller's rights. These
 * travel between datacenters as JSON, so add optional keys and new tags only.
 */
import { Schema } from "effect"
import { AccountId, PostId } from "../ids/Ids.ts"
import { joinings, postings, roles } from "./Groups.ts"

export const peopleLists = ["members", "requests", "invitations", "bans"] as const

export const Change = Schema.Struct({
  displayName: Schema.optionalKey(Schema.String),
  note: Schema.optionalKey(Schema.String),
  discoverable: Schema.optionalKey(Schema.Boolean),
  rules: Schema.optionalKey(Schema.String),
  joining: Schema.optionalKey(Schema.Literals(joinings)),
  posting: Schema.optionalKey(Schema.Literals(postings)),
  /** Object keys. The objects stay in the datacenter that took the upload. */
  avatar: Schema.optionalKey(Schema.NullOr(Schema.String)),
  header: Schema.optionalKey(Schema.NullOr(Schema.String))
})
export type Change = typeof Change.Type

const personActions = ["admit", "reject", "invite", "uninvite", "remove", "ban", "unban"] as const
export type PersonAction = (typeof personActions)[number]

export const Command = Schema.Union([
  Schema.TaggedStruct("List", {
    list: Schema.Literals(peopleLists),
    before: Schema.NullOr(Schema.BigInt),
    after: Schema.NullOr(Schema.BigInt),
    upwards: Schema.Boolean,
    limit: Schema.Int
  }),
  /** Lists the account if it is a member. */
  Schema.TaggedStruct("FindMember", { account: AccountId }),
  /** `by` is the moderator who acts. `linkMadeAt` is for an `invite` by a link, in milliseconds since 1970. */
  Schema.TaggedStruct("Act", {
    action: Schema.Literals(personActions),
    account: AccountId,
    by: Schema.optionalKey(AccountId),
    linkMadeAt: Schema.optionalKey(Schema.Int)
  }),
  /** A role that a stand-in gives `isTemporary`: it ends together with the stand-in's own. */
  Schema.TaggedStruct("SetRole", {
    account: AccountId,
    role: Schema.Literals(roles),
    isTemporary: Schema.optionalKey(Schema.Boolean)
  }),
  Schema.TaggedStruct("Change", { change: Change }),
  Schema.TaggedStruct("Pin", { post: PostId, isPinned: Schema.Boolean }),
  /** `author` wrote the post, and the moderator `by` marks it. */
  Schema.TaggedStruct("MarkImportant", { post: PostId, author: AccountId, by: AccountId }),
  Schema.TaggedStruct("UnmarkImportant", { post: PostId }),
  Schema.TaggedStruct("Delete", { by: Schema.optionalKey(AccountId) })
])
export type Command = typeof Command.Type

/** The people that a command lists, newest first. Empty for other commands. */
export const People = Schema.Array(Schema.Struct({ id: AccountId, cursor: Schema.BigInt }))
export type People = typeof People.Type
