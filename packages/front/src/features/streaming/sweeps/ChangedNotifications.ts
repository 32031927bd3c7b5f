/**
 * Sends `notifications_changed` to the people whom the change log names. A front reads the log once a second, so a burst
 * of changes causes one event in each second.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Jobs from "@rookery/observe/Jobs"
import { Effect, Iterable, Latch, type Scope } from "effect"
import type { NotificationChanges } from "../../../cache/Invalidations.ts"
import * as Client from "../Client.ts"
import * as Frames from "../Frames.ts"
import * as NotificationEvents from "../NotificationEvents.ts"
import * as People from "../People.ts"

type Needs = Pick<NotificationEvents.Needs, "bufferMax" | "people" | "unreadCounts">

/**
 * Each event makes an app read again, so events are paced. These are the people in one round: those whom the log has
 * named, and the others when anybody's notifications may have changed.
 */
const namedMax = 50
const unnamedMax = 2
const roundMillis = 100

const take = <A>(from: Set<A>, count: number): Array<A> => {
  const taken = Array.from(Iterable.take(from, count))
  for (const one of taken) from.delete(one)
  return taken
}

const clientsOf = ({ people }: Needs, account: bigint): ReadonlyArray<readonly [Client.Client, stream: string]> => {
  const person = people.byId.get(account)
  return (person === undefined ? [] : People.clientsOf(person)).flatMap((client) => {
    const stream = NotificationEvents.streamOf(client)
    return stream === undefined ? [] : [[client, stream] as const]
  })
}

/** Returns the function that takes the changes. */
export const start = Effect.fnUntraced(function*(
  deps: Needs
): Effect.fn.Return<(changes: NotificationChanges) => void, never, Scope.Scope> {
  const [named, unnamed] = [new Set<AccountId>(), new Set<AccountId>()]
  const due = Latch.makeUnsafe(false)

  const round = Effect.gen(function*() {
    const accounts = [...new Set([...take(named, namedMax), ...take(unnamed, unnamedMax)])]
      .filter((account) => clientsOf(deps, account).length > 0)
    if (accounts.length > 0) yield* deps.unreadCounts.outdate(accounts)
    for (const [client, stream] of accounts.flatMap((account) => clientsOf(deps, account))) {
      Client.send(client, Frames.notificationsChanged, stream, deps.bufferMax)
    }
    return named.size + unnamed.size > 0 ? Jobs.after(roundMillis) : undefined
  })
  yield* Jobs.start({ name: "changed-notifications", everyMillis: Infinity, isDelayed: true, due }, round)

  return ({ changed, isEverybody }) => {
    for (const id of changed) {
      const person = deps.people.byId.get(BigInt(id))
      if (person !== undefined) named.add(person.account.id)
    }
    if (isEverybody) { for (const { account } of deps.people.byId.values()) unnamed.add(account.id) }
    if (named.size + unnamed.size > 0) due.openUnsafe()
  }
})
