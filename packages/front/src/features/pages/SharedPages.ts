/**
 * Lets a crowd share the rendering of a large page. Every visitor still reads the API, which costs far less, and gets
 * a rendering of the same answers. So a deletion, an edit or a sanction needs no invalidation: it shows as soon as it
 * does in the API. Only counters may be older.
 */
import * as ClockCache from "@rookery/domain/structures/ClockCache"
import type { PublicAnswer, ReadPublic } from "./WebApp.ts"

const sharedMillis = 5_000
/** So many visits, each within `sharedMillis` of the last, are no crowd yet. */
export const loneVisitsMax = 4
/** A page is large if it reads so much from the API. */
const largeBytes = 32 * 1024
const bytesMax = 16 * 1024 * 1024
/** Memory of a rendering, its key and its compressed copy, for each byte that it has read. */
const growth = 10

/** It cannot match in a JSON string, whose quotation marks are escaped. */
const counter = /count":\d+/g

type Answers = ReadonlyMap<string, PublicAnswer>

export interface Rendered<Page> {
  readonly page: Page
  /** Of the API. */
  readonly addresses: ReadonlyArray<string>
  readonly bytesRead: number
  /** Whether it was rendered for somebody else. */
  readonly isShared: boolean
}

interface Demand extends Pick<Rendered<unknown>, "addresses"> {
  readonly visits: number
}

type Render<Page> = (read: ReadPublic) => Promise<Page>

const bytesOf = (answers: Answers): number => [...answers.values()].reduce((sum, { body }) => sum + body.length, 0)

/** The whole text without its counters: comparing it costs far less than hashing it. */
const keyOf = (name: string, answers: Answers): string =>
  [...answers].reduce((key, [address, { body, ...rest }]) => {
    const content = body.replace(counter, "")
    return key + JSON.stringify([address, rest, content.length]) + content
  }, name)

const renderWith = async <Page>(render: Render<Page>, read: ReadPublic, known?: Answers): Promise<Rendered<Page>> => {
  const used = new Map<string, PublicAnswer>()
  const page = await render(async (address) => {
    const answer = known?.get(address) ?? await read(address)
    used.set(address, answer)
    return answer
  })
  return { page, addresses: [...used.keys()].sort(), bytesRead: bytesOf(used), isShared: false }
}

/** `name` must have all that `render` depends on, other than what it reads. */
type Pages<Page> = (name: string, read: ReadPublic, render: Render<Page>) => Promise<Rendered<Page>>

export const make = <Page>(): Pages<Page> => {
  /** Of large pages, by name. */
  const demands = ClockCache.make<string, Demand>(bytesMax / 16)
  const renderings = ClockCache.make<string, Promise<Rendered<Page>>>(bytesMax)

  const share = async (name: string, addresses: ReadonlyArray<string>, read: ReadPublic, render: Render<Page>) => {
    const answers = new Map(
      await Promise.all(addresses.map(async (address) => [address, await read(address)] as const))
    )
    const key = keyOf(name, answers)
    const slot = renderings.find(key, performance.now())
    if (slot === -1) {
      const rendering = renderWith(render, read, answers)
      renderings.set(
        key,
        rendering,
        growth * Math.max(largeBytes, bytesOf(answers)),
        performance.now() + sharedMillis
      )
      rendering.catch(() => renderings.delete(key))
      return rendering
    }
    const found = await renderings.valueAt(slot)
    // New answers can make a page read more, which the key does not cover.
    const isCovered = found.addresses.every((address) => answers.has(address))
    return isCovered ? { ...found, isShared: true } : renderWith(render, read, answers)
  }

  const demandFor = (name: string): Demand => {
    const slot = demands.find(name, performance.now())
    return slot === -1 ? { addresses: [], visits: 0 } : demands.valueAt(slot)
  }

  const noteVisit = (name: string, { addresses, bytesRead }: Rendered<Page>): void => {
    if (bytesRead < largeBytes) return
    const bytes = 2 * (name.length + addresses.join().length)
    demands.set(name, { addresses, visits: demandFor(name).visits + 1 }, bytes, performance.now() + sharedMillis)
  }

  return async (name, read, render) => {
    const { addresses, visits } = demandFor(name)
    const rendered = await (visits < loneVisitsMax ? renderWith(render, read) : share(name, addresses, read, render))
    noteVisit(name, rendered)
    return rendered
  }
}
