/** How to call the operations for accounts and relations. */
import { Effect } from "effect"
import { open, personal, type Rows } from "./Row.ts"
import { act, newcomer, type Person, requested, type WalkFixture } from "./WalkFixture.ts"

const theAuthor = ({ author }: WalkFixture) => ({ path: { id: author.id } })
const theFan = ({ fan }: WalkFixture) => ({ path: { id: fan.id } })
const somebodyNew = ({ client }: WalkFixture) => Effect.map(newcomer(client), ({ id }) => ({ path: { id } }))
const twoOf = ({ author, fan }: WalkFixture) => ({ query: `id[]=${author.id}&id[]=${fan.id}` })

/** Reads a list of accounts after the caller has done `verb` to one. */
const listAfter = (verb: string) =>
  personal((fixture, me) =>
    Effect.gen(function*() {
      const { id } = yield* newcomer(fixture.client)
      yield* act(fixture, me, `/api/v1/accounts/${id}/${verb}`)
      return {}
    })
  )

const followRequest = (fixture: WalkFixture, me: Person) =>
  Effect.map(requested(fixture, me), (id) => ({ path: { account_id: id } }))

const endorsing = (fixture: WalkFixture, me: Person) => act(fixture, me, `/api/v1/accounts/${fixture.fan.id}/endorse`)

/** Features a hashtag on the profile, and returns its entity. */
const featuring = ({ client }: WalkFixture, me: Person) =>
  client.ok("POST", "/api/v1/featured_tags", { token: me.token, json: { name: "walk" } })

const theHashtag = () => ({ path: { id: "walk" } })

export const rows: Rows = {
  "GET /api/v1/accounts": open(twoOf),
  "GET /api/v1/accounts/{id}": open(theAuthor),
  "GET /api/v1/accounts/lookup": open(({ author }) => ({ query: `acct=${author.username}` })),
  "GET /api/v1/accounts/search": personal(({ author }) => ({ query: `q=${author.username}` })),
  "GET /api/v1/accounts/relationships": personal(twoOf),
  "GET /api/v1/accounts/familiar_followers": personal(twoOf),
  "GET /api/v1/accounts/{id}/statuses": open(theAuthor),
  "GET /api/v1/accounts/{id}/followers": open(theAuthor),
  "GET /api/v1/accounts/{id}/following": open(theAuthor),
  "GET /api/v1/accounts/{id}/endorsements": open((fixture) =>
    Effect.as(endorsing(fixture, fixture.author), theAuthor(fixture))
  ),
  "GET /api/v1/accounts/{id}/featured_tags": open((fixture) =>
    Effect.as(featuring(fixture, fixture.author), theAuthor(fixture))
  ),
  "GET /api/v1/featured_tags": personal((fixture, me) => Effect.as(featuring(fixture, me), {})),
  "GET /api/v1/featured_tags/suggestions": personal((fixture, me) =>
    Effect.as(fixture.client.post(me, "a #stroll"), {})
  ),
  "POST /api/v1/featured_tags": personal(() => ({ json: { name: "walk" } })),
  "DELETE /api/v1/featured_tags/{id}": personal((fixture, me) =>
    Effect.map(featuring(fixture, me), ({ id }) => ({ path: { id } }))
  ),
  "POST /api/v1/tags/{id}/feature": personal(theHashtag),
  "POST /api/v1/tags/{id}/unfeature": personal(theHashtag),
  "GET /api/v1/accounts/{id}/identity_proofs": open(theAuthor),
  "POST /api/v1/accounts/{id}/follow": personal(somebodyNew),
  "POST /api/v1/accounts/{id}/unfollow": personal(somebodyNew),
  "POST /api/v1/accounts/{id}/remove_from_followers": personal(somebodyNew),
  "POST /api/v1/accounts/{id}/block": personal(somebodyNew),
  "POST /api/v1/accounts/{id}/unblock": personal(somebodyNew),
  "POST /api/v1/accounts/{id}/mute": personal(somebodyNew),
  "POST /api/v1/accounts/{id}/unmute": personal(somebodyNew),
  "POST /api/v1/accounts/{id}/note": personal((fixture) => ({
    ...theFan(fixture),
    json: { comment: "met on a walk" }
  })),
  "POST /api/v1/accounts/{id}/endorse": personal(theFan),
  "POST /api/v1/accounts/{id}/unendorse": personal(theFan),
  "POST /api/v1/accounts/{id}/pin": personal(theFan),
  "POST /api/v1/accounts/{id}/unpin": personal(theFan),
  "DELETE /api/v1/suggestions/{account_id}": personal(({ fan }) => ({ path: { account_id: fan.id } })),
  "GET /api/v1/blocks": listAfter("block"),
  "GET /api/v1/mutes": listAfter("mute"),
  "GET /api/v1/endorsements": personal((fixture, me) => Effect.as(endorsing(fixture, me), {})),
  "GET /api/v1/follow_requests": personal((fixture, me) => Effect.as(requested(fixture, me), {})),
  "POST /api/v1/follow_requests/{account_id}/authorize": personal(followRequest),
  "POST /api/v1/follow_requests/{account_id}/reject": personal(followRequest),
  "PATCH /api/v1/accounts/update_credentials": personal((_, { name }) => ({ json: { display_name: `The ${name}` } })),
  "PATCH /api/v1/profile": personal((_, { name }) => ({ json: { note: `I am the ${name}` } }))
}
