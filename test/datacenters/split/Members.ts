/** Members who write while their site is split, and who expect every acknowledged write to stay, and to happen once. */
import { assert } from "@effect/vitest"
import { smtpSink } from "@rookery/testkit/servers/SmtpSink"
import * as WebhookReceiver from "@rookery/testkit/servers/WebhookReceiver"
import { Effect, Fiber } from "effect"
import { at, createAccount, type Person, program, soon, type Status, until } from "../People.ts"
import type { Site } from "./Splitting.ts"

/** A mail server and a receiver of webhooks, with the settings that let a site reach them. */
export const makeOutside = Effect.gen(function*() {
  const [sink, receiver] = [yield* smtpSink, yield* WebhookReceiver.start]
  return { sink, receiver, settings: { SMTP_URL: sink.url, WEBHOOK_ALLOWED_NETWORKS: "127.0.0.1" } }
})

interface Written {
  readonly post: Status
  readonly author: Person
  readonly reader: Person
  readonly isDirect: boolean
  isLiked: boolean
}

export const makeMembers = Effect.fnUntraced(
  function*(site: Site, { receiver, sink }: Effect.Success<typeof makeOutside>) {
    yield* site.query("a", "INSERT INTO server_options VALUES ('confirm_emails', 'false')")
    const signUpApp = yield* program(site.fronts.get("a")!)
    yield* site.run("a", ["webhooks", "add", receiver.url, "--events", "status.created"])
    const people: Array<Person> = []
    const written: Array<Written> = []
    const through = (person: Person, cell: string) => at({ ...person, frontsUrl: site.fronts.get(cell)! })
    const atHome = (person: Person) => through(person, site.ownerOf(person.id))

    const join = Effect.fnUntraced(function*(count: number) {
      for (let i = 0; i < count; i++) {
        const name = `member${people.length}`
        people.push(yield* soon(`${name} signs up`, createAccount(site.fronts.get("a")!, name, signUpApp)))
      }
    })

    let turn = 0
    /** One member posts or sends a message, and its reader likes an earlier one. Only acknowledged writes are noted. */
    const writeOnce = Effect.gen(function*() {
      turn++
      const [author, other] = [people[turn % people.length]!, people[(turn * 7 + 3) % people.length]!]
      const reader = other === author ? people[(turn + 1) % people.length]! : other
      const isDirect = turn % 3 === 0
      const earlier = written.at(-4)
      if (earlier?.isLiked === false) {
        earlier.isLiked = yield* Effect.isSuccess(atHome(earlier.reader).like(earlier.post.id))
      }
      const post = yield* atHome(author).post(`@${reader.name} turn ${turn}`, {
        visibility: isDirect ? "direct" : "public"
      })
      const isMentioned = post.mentions.length === 1
      if (isMentioned) written.push({ post, author, reader, isDirect, isLiked: false })
    }).pipe(Effect.ignore)

    /** Writes in the background. Returns the effect that ends it. */
    const keepWriting = Effect.map(Effect.forkScoped(Effect.forever(Effect.delay(writeOnce, 400))), Fiber.interrupt)

    /** Queues a mail for each member of the cell, due in an hour. */
    const queueMails = (cell: string) =>
      site.query(
        cell,
        `
      INSERT INTO mails (kind, login, language, attempt_at)
      SELECT 'recovery', username, 'en', now() + interval '1 hour' FROM accounts WHERE NOT remote AND username LIKE 'member%'
      RETURNING login`
      )

    const notificationsOf = (person: Person) => Effect.gen(function*() {
      const all = []
      for (let query = "";;) {
        const page = yield* atHome(person).api(`/notifications?limit=80${query}`)
        if (page.length === 0) return all.map(({ account, status, type }) => `${type} ${status?.id ?? account.id}`)
        all.push(...page)
        query = `&max_id=${page.at(-1).id}`
      }
    })

    /** All acknowledged writes are there, have notified once, and no cell has refused a message. */
    const requireAll = Effect.fnUntraced(function*(cells: ReadonlyArray<string>) {
      for (const [i, { isDirect, post, reader }] of written.entries()) {
        const cell = cells[i % cells.length]!
        yield* until(
          `${post.content} through ${cell}`,
          through(reader, cell).status(post.id),
          ({ json }) => json?.content === post.content
        )
        const stranger = people.find((one) => one !== reader && one.id !== post.account.id)!
        if (isDirect) assert.strictEqual((yield* atHome(stranger).status(post.id)).status, 404)
      }
      for (const person of people) {
        const expected = written.flatMap(({ author, isLiked, post, reader }) => [
          ...reader === person ? [`mention ${post.id}`] : [],
          ...author === person && isLiked ? [`favourite ${post.id}`] : []
        ])
        const hasAll = (all) => expected.every((one) => all.includes(one))
        const found = yield* until(`${person.name} has ${expected.join()}`, notificationsOf(person), hasAll)
        assert.lengthOf(found, new Set(found).size, "a notification came twice")
      }
      for (const cell of cells) {
        assert.isEmpty(
          yield* site.query(cell, "SELECT origin, reason FROM gossip_refused"),
          `${cell} has refused messages`
        )
        assert.isEmpty(yield* site.query(cell, "SELECT FROM cluster_settings WHERE name LIKE 'splitHold%'"))
      }
    })

    /** Lets all that is queued go out. Each mail and each webhook must have come once. */
    const requireSentOnce = Effect.fnUntraced(
      function*(cells: ReadonlyArray<string>, queued: ReadonlyArray<{ login: string }>) {
        for (const cell of cells) yield* site.query(cell, "UPDATE mails SET attempt_at = now()")
        const isIdle = "SELECT FROM mails UNION ALL SELECT FROM webhook_deliveries WHERE state = 'pending'"
        for (const cell of cells) {
          yield* until(`${cell} has sent all`, site.query(cell, isIdle), (rows) => rows.length === 0, 120)
        }
        const recovered = sink.mails.filter(({ text }) => text.includes("/reset-password")).map(({ to }) =>
          to.split("@")[0]
        )
        assert.sameMembers(recovered, queued.map(({ login }) => login))
        // A delivery that a stop interrupts is repeated with the same id, as always.
        const byId = new Map(
          receiver.requests.map(({ body, headers }) => [headers["webhook-id"], JSON.parse(body).data.id])
        )
        const announced = [...byId.values()]
        assert.lengthOf(announced, new Set(announced).size, "a post was announced twice")
        assert.includeMembers(announced, written.filter(({ isDirect }) => !isDirect).map(({ post }) => post.id))
      }
    )

    return {
      signUpApp,
      people,
      written,
      through,
      atHome,
      join,
      writeOnce,
      keepWriting,
      queueMails,
      requireAll,
      requireSentOnce
    }
  }
)
