/** The people of the story, and what they often do. */
import { vi } from "@effect/vitest"
import * as DefaultAvatar from "@rookery/front/features/accounts/DefaultAvatar"
import type { Json } from "../Answers.ts"
import { patience } from "../Background.ts"
import { publicUrl, type Servers } from "../Servers.ts"
import type { Actor, Stage } from "../Stage.ts"
import type { Surroundings } from "../Surroundings.ts"

export const password = "correct horse"
export const scope = "read write follow push admin:read admin:write"
export const outOfBand = "urn:ietf:wg:oauth:2.0:oob"

export const emailOf = (name: string) => `${name}@rookery.example`

const picture = new Blob([Buffer.from(await DefaultAvatar.draw(1))], { type: "image/png" })

/** A form with a picture in each of `files`. */
export const upload = (files: ReadonlyArray<string>, fields: Record<string, string> = {}) => {
  const form = new FormData()
  for (const [name, value] of Object.entries(fields)) form.set(name, value)
  for (const name of files) form.set(name, picture, "picture.png")
  return form
}

export const idOf = ({ self }: Actor) => self.id

/** Give each post its own first words: reports of differences name it by them. */
export const post = (by: Actor, status: string, more: object = {}) => by("POST v1/statuses", { status, ...more })

export const make = (stage: Stage, servers: Servers, around: Surroundings) => {
  const { actor, settle } = stage
  const client = { client_id: "", client_secret: "", token: "" }
  const [ann, bob, cat] = [actor("ann"), actor("bob"), actor("cat")]
  const visitors = [0, 1, 2].map((cell) => () => actor(`a visitor of cell ${cell}`, cell))

  /** Signs up through the API. The account may have to wait for something. */
  const apply = async (person: Actor, cell: number, more: object = {}) => {
    const { username } = person.self
    await servers.openOnly(cell)
    person.self.token = client.token
    const form = { username, email: emailOf(username), password, agreement: true, locale: "en", ...more }
    person.self.token = (await person("POST v1/accounts", form)).access_token
    return person
  }
  const join = async (person: Actor, cell: number, more: object = {}) => {
    await apply(person, cell, more)
    person.self.id = (await person("GET v1/accounts/verify_credentials")).id
    return person
  }
  /** Reads as each of these, once all writes have settled. Returns the last answer. */
  const readAs = (readers: () => ReadonlyArray<Actor>) => async (...[request, ...rest]: Parameters<Actor>) => {
    await settle()
    let body: Json
    for (const reader of readers()) body = await reader(request, ...rest)
    return body
  }
  const [olga, mona, max] = [actor("olga"), actor("mona"), actor("max")]

  return {
    ...around,
    actor,
    settle,
    servers,
    client,
    apply,
    join,
    /** In cell 0, with the owner olga. */
    ann,
    dan: actor("dan"),
    olga,
    /** In cell 1, with the admin mona. */
    bob,
    eve: actor("eve"),
    mona,
    /** In cell 2, with the admin max. */
    cat,
    fay: actor("fay"),
    max,
    /** One member, one of the staff, and one client without a token in each cell. */
    members: readAs(() => [ann, bob, cat]),
    staff: readAs(() => [olga, mona, max]),
    visitors: readAs(() => visitors.map((visitor) => visitor())),
    /** Waits for a mail to this address with a link to `path`, and returns the link. */
    mailedLink: async (to: string, path: string) => {
      await settle()
      const isIt = (mail: typeof around.mails[number]) => mail.to === to && mail.text.includes(publicUrl + path)
      await vi.waitUntil(() => around.mails.some(isIt), patience)
      const [mail] = around.mails.splice(around.mails.findLastIndex(isIt), 1)
      return mail!.text.split(/\s/).find((word) => word.startsWith(publicUrl + path))!
    }
  }
}

export type Cast = ReturnType<typeof make>
