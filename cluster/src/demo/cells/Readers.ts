/** The crowd of the demo with cells. Its accounts follow each other, and all follow one author, who is therefore pulled. */
import type { Call } from "../Client.ts"
import { type Name, people, spammer } from "../Community.ts"
import type { Town } from "../Town.ts"

/** Followers in one cell from which an author is pulled. The sample people alone stay below it, also in two cells. */
export const threshold = 12

const readersPerCell = 20
/** In each cell, a reader has this many followers, so that their posts are pushed. */
const followersPerCell = 4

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
  cellOf: (account: string) => string
): Promise<ReadonlyArray<Reader>> => {
  const readers: Array<Reader> = []
  const fullCells = () =>
    [...Map.groupBy(readers, ({ url }) => url).values()].filter(({ length }) => length >= readersPerCell)
  while (fullCells().length < cells) {
    const n = readers.length + 1
    if (n > 3 * cells * readersPerCell) throw new Error("a cell gets no new accounts")
    const token = await town.register(`reader${n}`)
    const profile = { display_name: `Reader ${n}`, note: "Sample data: one of the crowd." }
    const { id } = await call("PATCH", "/api/v1/accounts/update_credentials", token, profile)
    for (const name of [pulledAuthor, pushedAuthors[n % pushedAuthors.length]!]) {
      await call("POST", `/api/v1/accounts/${town.idOf(name)}/follow`, token)
    }
    readers.push({ id, token, url: cellOf(id) })
  }
  const byCell = [...Map.groupBy(readers, ({ url }) => url).values()]
  for (const [n, author] of readers.entries()) {
    const followers = byCell.flatMap((own) =>
      Array.from({ length: followersPerCell }, (_, i) => own[(n + i) % own.length]!)
    ).filter((one) => one !== author)
    await Promise.all(followers.map(({ token }) => call("POST", `/api/v1/accounts/${author.id}/follow`, token)))
  }
  return readers
}
