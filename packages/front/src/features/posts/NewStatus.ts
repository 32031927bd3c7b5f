/** The steps from a request to the draft of a new post, in the order in which `StatusRoutes.ts` takes them. */
import * as PostText from "@rookery/domain/formatting/PostText"
import { AppId } from "@rookery/domain/ids/Ids"
import * as Audience from "@rookery/domain/posts/Audience"
import * as ExternalIds from "@rookery/domain/posts/ExternalIds"
import { isVisibleToAnyone, type PostDraft } from "@rookery/domain/posts/Post"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import { hostOf } from "../../http/Addresses.ts"
import { refuse } from "../../http/input/Checks.ts"
import * as Input from "../../http/input/Input.ts"
import type { Request } from "../../http/Route.ts"
import * as CustomInput from "../activities/CustomInput.ts"
import * as AudienceInput from "../audience/AudienceInput.ts"
import type { Account } from "../auth/Identity.ts"
import * as FeedInput from "../feeds/FeedInput.ts"
import * as GroupInput from "../groups/GroupInput.ts"
import * as MediaInput from "../media/MediaInput.ts"
import * as QuirkEdits from "../phoneApps/QuirkEdits.ts"
import { pollOf } from "../polls/PollInput.ts"
import * as QuoteInput from "../quotes/QuoteInput.ts"
import * as DefaultVisibility from "../replies/DefaultVisibility.ts"
import * as ReplyInput from "../replies/ReplyInput.ts"
import * as ClipsInPosts from "../video/ClipsInPosts.ts"
import * as FormatInput from "./formatting/FormatInput.ts"
import * as MeantPeople from "./mentions/MeantPeople.ts"
import * as MentionChecks from "./mentions/MentionChecks.ts"
import type * as NewMembers from "./mentions/NewMembers.ts"
import * as PartsInput from "./PartsInput.ts"
import * as RequestKeys from "./RequestKeys.ts"
import * as StatusInput from "./StatusInput.ts"

export interface Needs
  extends
    AudienceInput.Needs,
    ClipsInPosts.Needs,
    Pick<Deps, "accounts" | "calls" | "follows" | "hydration" | "reader" | "settings">,
    GroupInput.Needs,
    NewMembers.Needs,
    QuoteInput.Needs
{}

export const noShownTime = refuse("A scheduled post cannot have shown_at")

/** Decodes the fields, and fills in the author's preferences. */
export const readRequest = Effect.fnUntraced(function*(deps: Needs, request: Request, me: Account) {
  const preferences = (yield* deps.hydration.accounts([me.no]))[0]?.row
  const sent = QuirkEdits.translateNew(request.identity?.quirks, yield* StatusInput.decodeStatus(request.fields))
  const given = StatusInput.withDefaults(sent, preferences)
  const input = yield* GroupInput.withRoomForName(deps, me, given)
  if (input.shown_at && input.scheduled_at) return yield* noShownTime
  const app = AppId.make(request.identity!.appId)
  const externalId = input.external_id || undefined
  const requestKey = externalId === undefined ? RequestKeys.of(request) : ExternalIds.requestKey(app, externalId)
  const namesVisibility = Boolean(sent.visibility)
  return { me, identity: request.identity!, preferences, input, namesVisibility, app, externalId, requestKey }
})

type Asked = Effect.Success<ReturnType<typeof readRequest>>

/** Returns the post that a field names, or its original if it is a repost. 404 if the author may not see it, 403 if they may not react to it. */
const originalOf = (deps: Needs, me: Account, field: bigint | "" | null | undefined) => {
  const id = Input.idOf(field)
  return id === undefined
    ? Effect.undefined
    : deps.reader.toActOn(me, id).pipe(
      Effect.map((item) => item.inner ?? item),
      Effect.tap((item) => deps.reader.checkAct(me, item))
    )
}

/** Checks the text, the attachments and the poll, and finds the posts and names that the post refers to. */
export const checkContent = Effect.fnUntraced(
  function*(deps: Needs, { input, me, namesVisibility, preferences }: Asked) {
    const media = (yield* MediaInput.idsOf(input)) ?? []
    yield* ClipsInPosts.check(deps, me.id, media)
    const needsNoText = media.length > 0 || Input.idOf(input.quoted_status_id) !== undefined ||
      CustomInput.replacesText(input)
    const written = yield* StatusInput.contentOf(input, deps.settings.postCharactersMax, needsNoText)
    const quoted = yield* originalOf(deps, me, input.quoted_status_id)
    const poll = yield* pollOf(input.poll, media.length > 0)
    const parent = yield* originalOf(deps, me, input.in_reply_to_id)
    const marking = yield* AudienceInput.ofNew(deps, {
      author: me.id,
      choice: input.visibility || "public",
      isNamed: namesVisibility,
      asComment: input.as_comment ?? preferences?.repliesAsComments === true,
      parent: parent?.rendered.post
    })
    const inheritsVisibility = !namesVisibility && !marking && parent !== undefined && parent.group === undefined
    const visibility = marking
      ? Audience.storedWithMark
      : inheritsVisibility
      ? DefaultVisibility.of(parent, written.visibility)
      : written.visibility
    const meant = marking || isVisibleToAnyone(visibility)
      ? []
      : [...[parent, quoted].flatMap(MeantPeople.of), ...Input.asList<unknown>(input.allowed_mentions ?? [])]
    const typed = yield* FormatInput.of(deps.settings, input, written.text)
    const status = yield* MeantPeople.withCurrentNames(deps, { text: written.text, format: typed.format }, meant)
    // A longer name can make the text too long.
    if (status !== written.text) {
      yield* StatusInput.contentOf({ ...input, status }, deps.settings.postCharactersMax, true)
    }
    const text = { ...written, text: status, visibility }
    const { parts, ...format } = status === written.text ? typed : yield* FormatInput.of(deps.settings, input, status)
    const mentions = PostText.namesOf({ text: text.text, format: format.format }, hostOf(deps.settings.publicUrl))
    yield* MentionChecks.check(deps, { ...text, ...format })
    yield* deps.awaitMentioned(mentions, marking ? "private" : text.visibility)
    return { text, format, parts, media, poll, parent, quoted, mentions, marking, inheritsVisibility }
  }
)

type Content = Effect.Success<ReturnType<typeof checkContent>>

/** Decides the group and the visibility, which a quote may narrow. Who may reply, and the feeds, depend on these. */
export const decideAudience = Effect.fnUntraced(function*(
  deps: Needs,
  { identity, input, me, preferences }: Asked,
  { format, inheritsVisibility, marking, mentions, parent, quoted, text }: Content
) {
  const groupId = Input.idOf(input.group_id)
  const placed = yield* GroupInput.ofNew(deps, me, { ...text, ...format, groupId, marking, mentions, parent, quoted })
  const quoting = yield* QuoteInput.ofPlaced(deps, me, input, quoted, placed, preferences?.defaultQuotePolicy)
  if (inheritsVisibility && parent !== undefined) {
    yield* DefaultVisibility.checkReaches(deps, me, parent, { mentions, visibility: quoting.visibility })
  }
  const audience = Audience.from(quoting.visibility, placed.mark)
  const replying = yield* ReplyInput.ofNew(input, audience, parent !== undefined)
  const feeds = yield* FeedInput.partsOf(identity, input, quoting.visibility)
  return { placed, quoting, replying, feeds }
})

export const buildDraft = Effect.fnUntraced(function*(
  deps: Needs,
  { app, before, externalId, identity, input }: Asked & { readonly before?: PostDraft["parts"] },
  { media, parent, parts: formatParts, poll, text }: Content,
  { feeds, placed, quoting, replying }: Effect.Success<ReturnType<typeof decideAudience>>
) {
  const decided = { ...feeds, ...formatParts, ...quoting.parts, ...replying, ...placed.parts, externalId }
  const parts = yield* PartsInput.blobOf(deps, { identity, before }, input, decided)
  yield* QuoteInput.checkMentions(deps, quoting, placed.mentions)
  const draft: PostDraft = {
    ...text,
    visibility: quoting.visibility,
    media,
    replyTo: parent?.rendered.id ?? null,
    repostOf: null,
    mentions: placed.mentions,
    app,
    ...(poll === null ? {} : { poll }),
    ...(parts === undefined ? {} : { parts })
  }
  return draft
})
