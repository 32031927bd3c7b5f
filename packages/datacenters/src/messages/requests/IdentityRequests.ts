/**
 * Requests between the fronts of two datacenters, about usernames, client apps, e-mail addresses and profiles. Requests
 * and answers are JSON.
 */
import { mailKinds } from "@rookery/domain/words/Words"
import { Schema } from "effect"
import { Id } from "../JsonMessage.ts"

const Text = (lengthMax: number) => Schema.String.check(Schema.isMaxLength(lengthMax))

/** A normalized username. It may be longer than the name, since normalization expands some letters. */
const Key = Text(200)

/** Most usernames in one request. With long names, fewer fit. */
export const reservationsMax = 1_000

const UsernameReservation = Schema.Struct({ key: Key, account: Id })
export type UsernameReservation = typeof UsernameReservation.Type
const Reservations = Schema.Array(UsernameReservation).check(Schema.isMaxLength(reservationsMax))

/** One boolean for each reservation, in order. */
const Answers = Schema.fromJsonString(
  Schema.Struct({ yes: Schema.Array(Schema.Boolean).check(Schema.isMaxLength(reservationsMax)) })
)

/**
 * Reserves usernames, or confirms or releases reservations. Goes to the datacenter that decides who gets the names;
 * only the owner of the accounts may send it. The answer is false if another account has the name.
 */
export const usernameReservation = {
  name: "claim",
  request: Schema.fromJsonString(
    Schema.Struct({ step: Schema.Literals(["reserve", "confirm", "release"]), claims: Reservations })
  ),
  answer: Answers
}

/**
 * Asks the owner of accounts whether they exist, after their username reservations expired. If an account does not
 * exist then, it never will.
 */
export const reservedAccounts = {
  name: "claimed",
  request: Schema.fromJsonString(Schema.Struct({ claims: Reservations })),
  answer: Answers
}

/** Takes a use of an invitation or gives it back, in the datacenter that made the invitation. Safe to repeat. */
export const invitationUse = {
  name: "invitation",
  request: Schema.fromJsonString(Schema.Struct({ invitation: Id, account: Id, isUsed: Schema.Boolean })),
  answer: Schema.fromJsonString(Schema.Struct({ isValid: Schema.Boolean }))
}

/** Fetches a client app from the datacenter where it was registered. Apps never change. */
export const oauthApp = {
  name: "program",
  readsFrom: "fronts" as const,
  request: Schema.fromJsonString(Schema.Struct({ clientId: Text(200) })),
  answer: Schema.fromJsonString(Schema.NullOr(Schema.Struct({
    clientId: Text(200),
    secretHash: Text(64),
    name: Text(3_000),
    website: Schema.NullOr(Text(2_000)),
    redirectUris: Schema.Array(Text(2_000)).check(Schema.isMaxLength(20)),
    scopes: Text(10_000)
  })))
}

/** Asks every other datacenter whether an account there has this e-mail address. */
export const emailAddress = {
  name: "address",
  readsFrom: "fronts" as const,
  request: Schema.fromJsonString(Schema.Struct({ email: Text(320) })),
  answer: Schema.fromJsonString(
    Schema.Struct({ known: Schema.Boolean, isOtherSpelling: Schema.optionalKey(Schema.Boolean) })
  )
}

/**
 * Gives a mail about an account to another datacenter, which sends it if it has the account. `login` is a username or
 * an e-mail address.
 */
export const accountMail = {
  name: "mail",
  request: Schema.fromJsonString(
    Schema.Struct({ kind: Schema.Literals(mailKinds), login: Text(320), language: Text(20) })
  ),
  answer: Schema.fromJsonString(Schema.Struct({ known: Schema.Boolean }))
}

const Saved = Schema.NullOr(Text(2_000))

/** Asks whether a datacenter has an owner's account, and for the newest settings of the server that it knows. */
export const instance = {
  name: "instance",
  readsFrom: "fronts" as const,
  /** `mayShare` allows an answer that was read for another datacenter, up to a second ago. */
  request: Schema.fromJsonString(Schema.Struct({ mayShare: Schema.optionalKey(Schema.Boolean) })),
  answer: Schema.fromJsonString(Schema.Struct({
    hasOwner: Schema.Boolean,
    settings: Schema.NullOr(
      Schema.Struct({ title: Saved, description: Saved, contactEmail: Saved, changedAt: Schema.Int })
    )
  }))
}

/** Maximum featured people in one answer. */
export const featuredPeopleMax = 80

/** Fetches what an account features on its profile. Only the owner of the account knows it. */
export const featured = {
  name: "featured",
  readsFrom: "fronts" as const,
  request: Schema.fromJsonString(Schema.Struct({ account: Id })),
  answer: Schema.fromJsonString(Schema.Struct({
    tags: Schema.Array(
      Schema.Struct({ id: Id, tag: Text(200), posts: Schema.Int, lastPostAt: Schema.NullOr(Schema.Number) })
    ).check(Schema.isMaxLength(100)),
    people: Schema.Array(Id).check(Schema.isMaxLength(featuredPeopleMax)),
    pins: Schema.Array(Id).check(Schema.isMaxLength(100))
  }))
}
