/** How to call the operations for statuses, timelines and conversations. */
import { Effect } from "effect"
import { open, personal, type Rows } from "./Row.ts"
import { act, conversation, own, type Person, type WalkFixture } from "./WalkFixture.ts"

const thePost = ({ post }: WalkFixture) => ({ path: { id: post } })
const theTag = () => ({ path: { name: "walk" } })
const onesOwn = (fixture: WalkFixture, me: Person) => Effect.map(own(fixture, me), (id) => ({ path: { id } }))

/** Reads a list that contains the post after the caller has done `verb` to it. */
const listAfter = (verb: string) =>
  personal((fixture, me) => Effect.as(act(fixture, me, `/api/v1/statuses/${fixture.post}/${verb}`), {}))

const poll = { options: ["left", "right"], expires_in: 3_600 }

/** Publishes a poll by the fan, so that the caller can vote. */
const asked = (fixture: WalkFixture) => Effect.map(own(fixture, fixture.fan, { poll }), (id) => ({ path: { id } }))

const edited = ({ author, client, post }: WalkFixture) =>
  client.ok("PUT", `/api/v1/statuses/${post}`, { token: author.token, json: { status: "the #walk goes on" } })

const replied = ({ client, fan, post }: WalkFixture) => client.post(fan, "wait for me", { in_reply_to_id: post })

const quoted = (fixture: WalkFixture, id: string) =>
  Effect.map(own(fixture, fixture.fan, { quoted_status_id: id }), (quoting) => ({
    path: { id, quoting_status_id: quoting }
  }))

/** This test fetches no pages, so the link is known, but no post shows its card. */
const sharedLink = ({ author, post, sql }: WalkFixture) =>
  sql`INSERT INTO post_links VALUES (${BigInt(post)}, ${
    BigInt(author.id)
  }, link_id('https://example.org/'), 'example.org')
    ON CONFLICT DO NOTHING`.pipe(Effect.as({ query: "url=https://example.org" }), Effect.orDie)

const talking = (fixture: WalkFixture, me: Person) => Effect.map(conversation(fixture, me), (id) => ({ path: { id } }))

/** Creates a scheduled post of the caller. */
const scheduled = (fixture: WalkFixture, me: Person) =>
  Effect.map(own(fixture, me, { scheduled_at: "2040-01-01T12:00:00Z", in_reply_to_id: fixture.post }), (id) => ({
    path: { id }
  }))

export const rows: Rows = {
  "GET /api/v1/statuses": open(({ post }) => ({ query: `id[]=${post}` })),
  "POST /api/v1/statuses": personal((_, { name }) => ({
    json: { status: `by the ${name} #walk`, spoiler_text: "cw", visibility: "unlisted" }
  })),
  "GET /api/v1/statuses/{id}": open(thePost),
  "PUT /api/v1/statuses/{id}": personal((fixture, me) =>
    Effect.map(onesOwn(fixture, me), (given) => ({ ...given, json: { status: "changed" } }))
  ),
  "DELETE /api/v1/statuses/{id}": personal(onesOwn),
  "GET /api/v1/statuses/{id}/context": open((fixture) => Effect.as(replied(fixture), thePost(fixture))),
  "GET /api/v1/statuses/{id}/history": open((fixture) => Effect.as(edited(fixture), thePost(fixture))),
  "GET /api/v1/statuses/{id}/source": personal(onesOwn),
  "GET /api/v1/statuses/{id}/favourited_by": open(thePost),
  "GET /api/v1/statuses/{id}/reblogged_by": open(thePost),
  "GET /api/v1/statuses/{id}/quotes": personal((fixture) => quoted(fixture, fixture.post)),
  "POST /api/v1/statuses/{id}/quotes/{quoting_status_id}/revoke": personal((fixture, me) =>
    Effect.flatMap(own(fixture, me), (id) => quoted(fixture, id))
  ),
  "PUT /api/v1/statuses/{id}/interaction_policy": personal((fixture, me) =>
    Effect.map(onesOwn(fixture, me), (given) => ({ ...given, json: { quote_approval_policy: "followers" } }))
  ),
  "POST /api/v1/statuses/{id}/favourite": personal(thePost),
  "POST /api/v1/statuses/{id}/unfavourite": personal(thePost),
  "POST /api/v1/statuses/{id}/reblog": personal(thePost),
  "POST /api/v1/statuses/{id}/unreblog": personal(thePost),
  "POST /api/v1/statuses/{id}/bookmark": personal(thePost),
  "POST /api/v1/statuses/{id}/unbookmark": personal(thePost),
  "POST /api/v1/statuses/{id}/mute": personal(thePost),
  "POST /api/v1/statuses/{id}/unmute": personal(thePost),
  "POST /api/v1/statuses/{id}/pin": personal(onesOwn),
  "POST /api/v1/statuses/{id}/unpin": personal(onesOwn),
  "GET /api/v1/scheduled_statuses": personal((fixture, me) => Effect.as(scheduled(fixture, me), {})),
  "GET /api/v1/scheduled_statuses/{id}": personal(scheduled),
  "PUT /api/v1/scheduled_statuses/{id}": personal((fixture, me) =>
    Effect.map(scheduled(fixture, me), (given) => ({ ...given, json: { scheduled_at: "2041-01-01T12:00:00Z" } }))
  ),
  "DELETE /api/v1/scheduled_statuses/{id}": personal(scheduled),
  "GET /api/v1/polls/{id}": open(asked),
  "POST /api/v1/polls/{id}/votes": personal((fixture) =>
    Effect.map(asked(fixture), (given) => ({ ...given, json: { choices: [1] } }))
  ),
  "GET /api/v1/bookmarks": listAfter("bookmark"),
  "GET /api/v1/favourites": listAfter("favourite"),
  "GET /api/v1/timelines/public": open(),
  "GET /api/v1/timelines/tag/{hashtag}": open(() => ({ path: { hashtag: "walk" } })),
  "GET /api/v1/timelines/link": open(sharedLink),
  "GET /api/v1/tags/{name}": open(theTag),
  "POST /api/v1/tags/{name}/follow": personal(theTag),
  "POST /api/v1/tags/{name}/unfollow": personal(theTag),
  "GET /api/v1/followed_tags": personal((fixture, me) => Effect.as(act(fixture, me, "/api/v1/tags/walk/follow"), {})),
  "GET /api/v1/conversations": personal((fixture, me) => Effect.as(conversation(fixture, me), {})),
  "POST /api/v1/conversations/{id}/read": personal(talking),
  "DELETE /api/v1/conversations/{id}": personal(talking)
}
