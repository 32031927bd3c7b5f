/** The crowd of the demo with cells. Its accounts follow each other, and all follow one author, who is therefore pulled. */
import type { OnStep } from "../../admin/ProgressBar.ts"
import type { Call } from "../Client.ts"
import { type Name, owner, people, spammer } from "../Community.ts"
import type { Town } from "../Town.ts"

/** Followers in one cell from which an author is pulled. The sample people alone stay below it, also in two cells. */
export const threshold = 12

const readersPerCell = 20
/** In each cell, a reader has this many followers, so that their posts are pushed. */
const followersPerCell = 4

/** A sign-up and its follows wait for other cells several times. */
const signUpsAtOnce = 4

export const pulledAuthor: Name = "ada"

export interface Reader {
  readonly id: string
  readonly token: string
  /** The address of their cell's fronts. */
  readonly url: string
}

const pushedAuthors = (Object.keys(people) as Array<Name>).filter((name) => name !== pulledAuthor && name !== spammer)

/** Signs readers up until each cell has enough. `cellOf` returns the address of an account's cell. */
export const join = async (
  town: Town,
  call: Call,
  cells: number,
  cellOf: (account: string) => string,
  onStep: OnStep
): Promise<ReadonlyArray<Reader>> => {
  // The readers would count as a surge of sign-ups, and wait for approval.
  await town.as(owner, "PATCH", "/api/x/admin/settings", { spam_protection: false })
  const readers: Array<Reader> = []
  const wanted = cells * readersPerCell
  const placed = (): number =>
    [...Map.groupBy(readers, ({ url }) => url).values()].reduce(
      (sum, own) => sum + Math.min(own.length, readersPerCell),
      0
    )
  const signUp = async (n: number): Promise<Reader> => {
    const token = await town.register(`reader${n}`)
    const profile = { display_name: `Reader ${n}`, note: "Sample data: one of the crowd." }
    const { id } = await call("PATCH", "/api/v1/accounts/update_credentials", token, profile)
    for (const name of [pulledAuthor, pushedAuthors[n % pushedAuthors.length]!]) {
      await call("POST", `/api/v1/accounts/${town.idOf(name)}/follow`, token)
    }
    return { id, token, url: cellOf(id) }
  }
  while (placed() < wanted) {
    if (readers.length >= 3 * wanted) throw new Error("a cell gets no new accounts")
    onStep("readers", placed() / wanted)
    const length = Math.min(signUpsAtOnce, wanted - placed())
    readers.push(...await Promise.all(Array.from({ length }, (_, i) => signUp(readers.length + i + 1))))
  }
  const byCell = [...Map.groupBy(readers, ({ url }) => url).values()]
  for (const [n, author] of readers.entries()) {
    onStep("follows", n / readers.length)
    const followers = byCell.flatMap((own) =>
      Array.from({ length: followersPerCell }, (_, i) => own[(n + i) % own.length]!)
    ).filter((one) => one !== author)
    await Promise.all(followers.map(({ token }) => call("POST", `/api/v1/accounts/${author.id}/follow`, token)))
  }
  return readers
}
