/**
 * Edits a post. An edit with `status` replaces it, since Mastodon's apps remove a poll or a content warning by leaving
 * it out. Language, media and quote stay. An edit without `status` changes only what it names.
 */
import * as Groups from "@rookery/domain/groups/Groups"
import type { PostId } from "@rookery/domain/ids/Ids"
import * as Limits from "@rookery/domain/Limits"
import * as Audience from "@rookery/domain/posts/Audience"
import * as Narrowing from "@rookery/domain/posts/Narrowing"
import type { Post } from "@rookery/domain/posts/Post"
import * as Quotes from "@rookery/domain/quotes/Quotes"
import { editedMeanwhile } from "@rookery/protocol/PostOwner"
import type { StoreError } from "@rookery/store/StoreError"
import { Clock, Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import { type ApiError, notFound } from "../../http/Errors.ts"
import { refuse } from "../../http/input/Checks.ts"
import * as Input from "../../http/input/Input.ts"
import * as CustomInput from "../activities/CustomInput.ts"
import type { Account, Identity } from "../auth/Identity.ts"
import * as FeedInput from "../feeds/FeedInput.ts"
import * as GroupInput from "../groups/GroupInput.ts"
import * as HandedBack from "../groups/HandedBack.ts"
import * as MediaInput from "../media/MediaInput.ts"
import * as Screening from "../moderation/held/Screening.ts"
import * as QuirkEdits from "../phoneApps/QuirkEdits.ts"
import * as PollInput from "../polls/PollInput.ts"
import * as QuoteInput from "../quotes/QuoteInput.ts"
import * as ReplyInput from "../replies/ReplyInput.ts"
import * as ClipsInPosts from "../video/ClipsInPosts.ts"
import * as FormatInput from "./formatting/FormatInput.ts"
import * as AllowedMentions from "./mentions/AllowedMentions.ts"
import * as MeantPeople from "./mentions/MeantPeople.ts"
import * as MentionChecks from "./mentions/MentionChecks.ts"
import type * as NewMembers from "./mentions/NewMembers.ts"
import * as PartsInput from "./PartsInput.ts"
import * as PostChanges from "./PostChanges.ts"
import * as StatusInput from "./StatusInput.ts"

type Needs =
  & ClipsInPosts.Needs
  & GroupInput.Needs
  & NewMembers.Needs
  & Screening.Needs
  & Pick<Deps, "accounts" | "calls" | "hydration" | "reader" | "settings">

const replaces = (input: StatusInput.StatusInput): boolean => typeof input.status === "string"

/** Fills the missing fields from the post. Empty texts remove the content warning and the language. */
const completed = (input: StatusInput.StatusInput, current: Post, needsNoText: boolean): StatusInput.StatusInput => {
  const language = input.language === "" ? null : Input.languageOf(input.language ?? "") ?? current.language
  if (replaces(input)) return { ...input, language }
  const status = current.text
  // A content warning that is sent alone becomes the text. An old one must not.
  const oldWarning = status.trim() === "" && !needsNoText ? "" : current.spoiler
  const warning = input.spoiler_text === undefined ? oldWarning : input.spoiler_text ?? ""
  return {
    ...input,
    status,
    spoiler_text: warning,
    // A first content warning makes the post sensitive, as in a new post.
    sensitive: input.sensitive ?? (current.sensitive || (current.spoiler === "" && warning !== "")),
    language
  }
}

type Given = StatusInput.StatusInput

const editOnce = Effect.fnUntraced(function*(deps: Needs, me: Account, id: PostId, sent: Given, identity: Identity) {
  const { postCharactersMax, publicUrl } = deps.settings
  const item = yield* deps.reader.one(me, id)
  const current = item.rendered.post
  if (current.author !== me.id) return yield* Effect.fail(notFound())
  yield* deps.reader.checkAct(me, item)
  yield* StatusInput.checkExternalId(sent.external_id, current)
  const group = Input.idOf(sent.group_id)
  if (group !== undefined && group !== Groups.of(current)) {
    return yield* refuse("An edit cannot move a post into a group. Write a new post there instead", "other_group")
  }
  // The phone apps send the visibility that they last saw, which is never narrower, unless their user has chosen another.
  if (sent.visibility && Narrowing.isAskedBy(sent.visibility, current)) {
    return yield* refuse("An edit cannot change who reads a post. Change its audience instead", "cannot_narrow")
  }
  const now = yield* Clock.currentTimeMillis
  const given = QuirkEdits.translate(identity.quirks, sent, current, now)
  const input = typeof given.status === "string"
    ? { ...given, status: HandedBack.restoredIn(given.status, current, item.group?.row.username, publicUrl) }
    : given
  const media = yield* MediaInput.editsOf(input, current.media.map((one) => one.id))
  const hasMedia = (media ?? current.media).length > 0
  const givenPoll = replaces(input) ? PollInput.asReplacement(input.poll) : input.poll
  const poll = yield* PollInput.editOf(givenPoll, current.poll, hasMedia, now)
  if (poll === undefined && !replaces(input)) yield* PollInput.checkKept(input.poll, current.poll)
  const quoting = yield* QuoteInput.ofEdit(input, current)
  const replying = yield* ReplyInput.ofChange(input, current)
  // An import can make a post that has only custom fields and a content warning.
  const warnsOfCustom = current.text.trim() === "" && current.spoiler !== "" &&
    CustomInput.replacesText({ ...input, spoiler_text: "" }, current)
  const needsNoText = hasMedia || warnsOfCustom || Quotes.quotedBy(current) !== null
  const whole = completed(input, current, needsNoText)
  const mayBeBlank = needsNoText || CustomInput.replacesText(whole, current)
  const { language, sensitive, spoiler, text } = yield* StatusInput.contentOf(whole, postCharactersMax, mayBeBlank)
  const { parts: formatParts, ...format } = yield* FormatInput.of(deps.settings, input, text, current)
  // A name in the old text may belong to somebody by now, who must not become a recipient unasked.
  const before = { ...current, mentions: Groups.linkedPeople(current) }
  const earlier = before.mentions.map(({ username }) => username.toLowerCase())
  const mentions = replaces(input) ? yield* MeantPeople.namesAfterEdit(deps, { text, ...format }, before) : earlier
  if (replaces(input)) yield* MentionChecks.check(deps, { text, ...format, visibility: current.visibility }, current)
  yield* deps.awaitMentioned(mentions.filter((name) => !earlier.includes(name)), Audience.shownAs(Audience.of(current)))
  const refusal = yield* AllowedMentions.refusalOf(deps, me.id, input.allowed_mentions, mentions, before.mentions)
  if (refusal !== undefined) return refusal
  const placed = yield* GroupInput.ofEdit(deps, me, current, { mentions, spoiler, text, ...format })
  const feeds = yield* FeedInput.partsOf(identity, input, current.visibility)
  const decided = { ...feeds, ...formatParts, ...quoting, ...replying, ...placed.parts }
  const parts = yield* PartsInput.patchOf(deps, { identity, before: current.parts }, input, decided)
  const newPoll = poll === undefined ? current.poll : poll ?? undefined
  yield* Screening.checkEdit(deps, current, { text, ...format, spoiler, poll: newPoll }, media)
  return yield* deps.calls.edit(id, {
    by: me.id,
    basedOn: current.version,
    text,
    spoiler,
    sensitive,
    language,
    mentions: placed.mentions,
    ...(media === undefined
      ? {}
      : { media: yield* ClipsInPosts.edited(deps, me.id, media, MediaInput.thumbnailsOf(input)) }),
    ...(poll === undefined ? {} : { poll }),
    ...(parts === undefined ? {} : { parts })
  })
})

const isStale = (error: ApiError | StoreError): boolean => error._tag === "ApiError" && error.error === editedMeanwhile

/**
 * Returns the edited post, or the refusal of `allowed_mentions`.
 *
 * The unchanged fields come from the cache. If that is behind, or another edit comes first, the post's actor refuses,
 * and the edit starts again from the new version. That cannot happen more often than a post can be edited.
 */
export const editPost = (
  deps: Needs,
  me: Account,
  id: PostId,
  input: StatusInput.StatusInput,
  identity: Identity
) =>
  editOnce(deps, me, id, input, identity).pipe(
    Effect.tapError((error) => isStale(error) ? Effect.sync(() => PostChanges.edited(deps, id)) : Effect.void),
    Effect.retry({ while: isStale, times: Limits.editsMax })
  )
